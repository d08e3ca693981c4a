package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.demo.Comparison;
import io.ngrid.demo.KarafCluster;
import io.ngrid.demo.KarafInstance;
import io.ngrid.demo.Ledger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Three containers of the distribution, two of which run the example producer and consumer. All get SIGKILL simultaneously, with elements in
 * flight. {@link HotUpgradeIT} does the same to workers and JMS clients.
 */
@Tag("faults")
class KarafNodesIT {
    private static final String QUEUE = "orders";
    private static final String TARGET = "(ngrid.queue=" + QUEUE + ")";
    private static final int THREADS = 4;
    private static final int MESSAGES = 1_500;
    private static final Duration LONG = PlainCluster.LONG;

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private KarafCluster cluster;
    private KarafInstance producer;
    private KarafInstance consumer;

    @Test
    void allNodesKilledUnderLoad() throws IOException {
        cluster = karafs.assembly(QUEUE);
        cluster.start();
        cluster.awaitLeader(up -> {});
        KarafInstance leader = cluster.leader();
        List<KarafInstance> followers = cluster.instances().stream()
                .filter(instance -> instance != leader)
                .toList();
        producer = followers.get(0);
        consumer = followers.get(1);

        startLoad();
        await().atMost(LONG)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> read(offered()).elements("ok").size() > THREADS * MESSAGES / 3);
        Signal.KILL.send(
                cluster.instances().stream().mapToLong(KarafInstance::pid).toArray());
        cluster.instances().forEach(KarafInstance::kill);
        cluster.start();
        assertDelivered();
    }

    /**
     * Edits the examples' configuration files. The producer starts only after the consumer has opened its new ledger.
     */
    private void startLoad() throws IOException {
        consumer.edit("io.ngrid.example.consumer.cfg", Map.of("queue.target", TARGET, "ledger", taken().toString()));
        await().atMost(LONG).until(() -> Files.exists(taken()));
        producer.edit(
                "io.ngrid.example.producer.cfg",
                Map.of(
                        "queue.target",
                        TARGET,
                        "producer",
                        "first",
                        "threads",
                        "" + THREADS,
                        "messages",
                        "" + MESSAGES,
                        "pause",
                        "2",
                        "ledger",
                        offered().toString()));
    }

    /**
     * Asserts that each thread's elements arrived once and in order. One element may be lost per poll with unknown
     * outcome, and one by the poll that was in flight in the killed consumer.
     */
    private void assertDelivered() {
        await().atMost(LONG).until(() -> read(offered()).elements("end").size() == THREADS);
        cluster.awaitLeader(up -> {});
        for (KarafInstance instance : cluster.instances()) {
            await().atMost(LONG).until(() -> isDrained(instance));
        }
        // The consumer may not have recorded the last element yet.
        await().atMost(LONG).untilAsserted(() -> {
            Comparison soFar = Comparison.of(read(offered()), read(taken()));
            assertThat(soFar.lost()).isLessThanOrEqualTo(soFar.unknownPolls() + 1);
        });

        Comparison comparison = Comparison.of(read(offered()), read(taken()));
        System.out.println(comparison + " unknown offers=" + comparison.unknownOffers() + " unknown polls="
                + comparison.unknownPolls());
        assertThat(comparison.duplicated()).isZero();
        assertThat(comparison.reordered()).isZero();

        assertThat(comparison.delivered()).isPositive();
    }

    private boolean isDrained(KarafInstance instance) {
        Map<String, Object> queue = cluster.probe(instance).queue(QUEUE, "Size");
        return queue != null && Long.valueOf(0).equals(queue.get("Size"));
    }

    private Path offered() {
        return karafs.directory().resolve("offered");
    }

    private Path taken() {
        return karafs.directory().resolve("taken");
    }

    private static Ledger read(Path file) {
        try {
            return Ledger.read(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
