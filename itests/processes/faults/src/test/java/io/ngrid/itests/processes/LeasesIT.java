package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.demo.Ledger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Consumers and their nodes get SIGKILL between receiving an element and acknowledging it. */
@Tag("faults")
class LeasesIT {
    /** Longer than a restart plus the five seconds after an election in which no lease expires [Q8]. */
    private static final int LEASE_MILLIS = 12_000;

    private static final Duration DOWNTIME = Duration.ofSeconds(2);
    private static final int THREADS = 2;

    @RegisterExtension
    final PlainCluster cluster = PlainCluster.withFastElections();

    private final List<String> fast = new ArrayList<>();
    private final List<String> slow = new ArrayList<>();

    /** A delivery and its time. */
    private record TimedReceipt(long millis, AckingConsumer.Receipt receipt) {
        static TimedReceipt of(Ledger.Line line) {
            return new TimedReceipt(line.millis(), AckingConsumer.Receipt.of(line.element()));
        }
    }

    /**
     * Consumers run on all nodes. A follower is killed, then the leader, then all nodes together. Leases are paused
     * while no node runs. All processes share one monotonic clock.
     */
    @Test
    void H29_eachElementIsAcknowledgedOnceDespiteKilledConsumers() {
        cluster.set("handback.delay=600000"); // every leader change adds a period in which no lease expires
        cluster.startAll();
        PlainProcess leader = cluster.awaitLeader(LONG);
        cluster.nodes().forEach(this::startConsumers);
        PlainProcess producer = cluster.others(leader).get(0);
        producer.send("produce " + cluster.path("offered") + " " + THREADS + " 1000000 2 0");
        awaitWork();
        restart(cluster.others(leader).get(1));
        awaitWork();
        restart(leader);
        awaitWork();
        Signal.KILL.send(cluster.nodes().stream().mapToLong(PlainProcess::pid).toArray());
        cluster.nodes().forEach(PlainProcess::kill);
        long stopped = Workload.millis();
        List<String> acknowledged = cluster.ledger("offered").elements("ok");
        await().pollDelay(DOWNTIME).until(() -> true);
        cluster.startAll();
        cluster.nodes().forEach(this::startFastConsumer);
        long[] counts = awaitAllHandled();
        long restarted = cluster.nodes().stream()
                .mapToLong(node -> Long.parseLong(node.last("begins ").split(" ")[1]))
                .min()
                .orElseThrow();

        System.out.println("consumers killed: offered=" + counts[0] + " again="
                + receipts(all()).stream()
                        .filter(one -> one.receipt().attempt() > 1)
                        .count()
                + " took=" + (Workload.millis() - restarted) + " ms after a downtime of "
                + (restarted - stopped));
        assertThat(slow).allSatisfy(this::assertRedelivered);
        assertThat(counts[0]).isBetween((long) acknowledged.size(), (long) acknowledged.size() + THREADS);
        assertThat(counts[1]).isEqualTo(counts[0]);
        assertAcknowledgedOnce(acknowledged);
        assertNoRedeliveryWithinLease(stopped, restarted);
        all().forEach(this::assertFirstDeliveriesInOrder);
    }

    /** Starts a fast consumer, and a slow one that is still working when its node is killed. */
    private void startConsumers(PlainProcess node) {
        startFastConsumer(node);
        handle(node, slow, "slow", 1, 3_600_000);
    }

    private void startFastConsumer(PlainProcess node) {
        handle(node, fast, "quick", 100, 20);
    }

    private void handle(PlainProcess node, List<String> files, String kind, int batchSize, int workMillis) {
        String file = kind + "-" + node.id() + "-" + files.size();
        files.add(file);
        node.send("handle " + cluster.path(file) + " " + batchSize + " " + workMillis + " " + LEASE_MILLIS);
    }

    private void restart(PlainProcess node) {
        node.kill();
        startConsumers(cluster.start(cluster.number(node)));
    }

    /** Waits until every consumer has received an element. */
    private void awaitWork() {
        await().atMost(LONG)
                .until(() -> all().stream()
                        .noneMatch(file -> cluster.ledger(file).elements("got").isEmpty()));
    }

    /** Waits until the queue is empty, and returns the numbers of offered and acknowledged elements. */
    private long[] awaitAllHandled() {
        long[][] counts = new long[1][];
        await().atMost(LONG).pollInterval(Duration.ofMillis(200)).until(() -> {
            counts[0] = Arrays.stream(cluster.node(1).query("counts").split(" "))
                    .mapToLong(Long::parseLong)
                    .toArray();
            return counts[0][0] > 0 && counts[0][2] == 0;
        });
        return counts[0];
    }

    private List<String> all() {
        List<String> all = new ArrayList<>(fast);
        all.addAll(slow);
        return all;
    }

    private List<TimedReceipt> receipts(List<String> files) {
        return cluster.ledger(files.toArray(String[]::new)).lines().stream()
                .filter(line -> line.event().equals("got"))
                .map(TimedReceipt::of)
                .toList();
    }

    /** Asserts that the element held by a killed consumer was redelivered. */
    private void assertRedelivered(String file) {
        List<TimedReceipt> got = receipts(List.of(file));
        String last = got.get(got.size() - 1).receipt().element();
        assertThat(cluster.ledger(file).elements("acking")).doesNotContain(last);
        assertThat(receipts(all()))
                .filteredOn(one -> one.receipt().element().equals(last))
                .hasSizeGreaterThan(1);
    }

    /** Checks the results that the consumers saw. A consumer that was killed during an acknowledgement saw none. */
    private void assertAcknowledgedOnce(List<String> offered) {
        Ledger ledger = cluster.ledger(all().toArray(String[]::new));
        List<String> acked = ledger.elements("acked");
        List<String> acking = new ArrayList<>(ledger.elements("acking"));
        assertThat(acked).doesNotHaveDuplicates();
        assertThat(acking).containsAll(offered);
        acking.removeAll(acked);
        ledger.elements("stale").forEach(acking::remove); // a lease can expire on a busy machine
        for (String file : all()) { // two kills can each interrupt an acknowledgement of the same element
            cluster.ledger(file).lines().stream()
                    .reduce((earlier, last) -> last)
                    .filter(last -> last.event().equals("acking"))
                    .ifPresent(last -> acking.remove(last.element()));
        }
        assertThat(acking).doesNotHaveDuplicates();
    }

    private void assertNoRedeliveryWithinLease(long stopped, long restarted) {
        Map<String, List<TimedReceipt>> byElement = receipts(all()).stream()
                .sorted(Comparator.comparingLong(TimedReceipt::millis))
                .collect(Collectors.groupingBy(one -> one.receipt().element()));
        byElement.values().forEach(times -> {
            for (int i = 1; i < times.size(); i++) {
                long asked = times.get(i - 1).receipt().requestedMillis();
                long again = times.get(i).millis();
                long downtime = asked < stopped && again > restarted ? restarted - stopped : 0;
                assertThat(again - asked - downtime)
                        .as("milliseconds between %s and %s", times.get(i - 1), times.get(i))
                        .isGreaterThanOrEqualTo(LEASE_MILLIS);
            }
        });
    }

    private void assertFirstDeliveriesInOrder(String file) {
        Map<String, List<Long>> byProducer = receipts(List.of(file)).stream()
                .filter(one -> one.receipt().attempt() == 1)
                .map(one -> one.receipt().element())
                .collect(Collectors.groupingBy(
                        element -> element.substring(0, element.lastIndexOf('-')),
                        Collectors.mapping(
                                element -> Long.parseLong(element.substring(element.lastIndexOf('-') + 1)),
                                Collectors.toList())));
        assertThat(byProducer.values())
                .allSatisfy(numbers -> assertThat(numbers).isSorted());
    }
}
