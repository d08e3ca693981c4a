package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Durability;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Below the fixed limits, asynchronous calls return during an outage, and complete after it. */
@Tag("slow")
class CallsDuringOutageTest {
    private static final int CALLS = 500;

    @ParameterizedTest(name = "replication.quorum {0}, stopped nodes {1}, caller on node {2}, queue exists: {3}")
    @CsvSource({"2, 2, 3, true", "2, 2, 3, false", "3, 1, 3, true", "3, 1, 2, true", "3, 1, 2, false"})
    void asynchronousCallsDoNotBlock(int quorum, int stopped, int caller, boolean exists, @TempDir Path directory)
            throws Exception {
        try (TestCluster cluster = new TestCluster(directory, 3, NGridNodes::start)
                .with(config -> config.durability(Durability.OS)
                        .replicationQuorum(quorum)
                        .electionTimeout(Timeouts.SHORT_ELECTION)
                        .operationTimeout(Duration.ofHours(1)))
                .start()
                .awaitReady()) {
            DistributedQueue<byte[]> events = cluster.node(caller).queue("events", Codecs.bytes());
            if (exists) {
                assertThat(events.size()).isZero();
            }
            IntStream.rangeClosed(1, stopped).forEach(cluster::stop);

            List<CompletableFuture<Boolean>> offers = CompletableFuture.supplyAsync(
                            () -> Stream.generate(() -> events.offerAsync(new byte[32 << 10]))
                                    .limit(CALLS)
                                    .toList(),
                            task -> new Thread(task).start())
                    .get(Timeouts.HANG.toSeconds(), TimeUnit.SECONDS);

            assertThat(offers).noneMatch(CompletableFuture::isDone);
            cluster.start(1);
            assertThat(offers).allMatch(CompletableFuture::join);
            assertThat(events.size()).isEqualTo(CALLS);
        }
    }
}
