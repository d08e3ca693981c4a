package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.Expiry;
import io.ngrid.api.NGridNode;
import io.ngrid.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's request counter under a burst on three real nodes. */
class ContendedCounterTest {
    private static final int THREADS = 96;
    private static final int CALLS = 3;

    @Test
    @Tag("slow")
    void needsFewAttemptsPerIncrement(@TempDir Path directory) throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try (TestCluster cluster = new TestCluster(directory, 3, NGridNodes::start).start()) {
            counters(cluster.node(1)).put("client", "");
            List<Callable<String>> calls = new ArrayList<>();
            for (int i = 0; i < THREADS * CALLS; i++) {
                NGridNode node = cluster.node(1 + i % 3);
                calls.add(() -> counters(node)
                        .merge(
                                "client",
                                "+",
                                (count, one) -> {
                                    attempts.incrementAndGet();
                                    return count + one;
                                },
                                Expiry.keepOrAfter(Duration.ofHours(1))));
            }

            for (Future<String> call : threads.invokeAll(calls)) {
                call.get();
            }

            assertThat(counters(cluster.node(1)).get("client")).hasSize(THREADS * CALLS);
            assertThat(attempts).hasValueLessThan(5 * THREADS * CALLS);
        } finally {
            threads.shutdownNow();
        }
    }

    private static DistributedMap<String, String> counters(NGridNode node) {
        return node.map("requests", Codecs.string(), Codecs.string());
    }
}
