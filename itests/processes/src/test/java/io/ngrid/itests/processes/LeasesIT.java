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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Consumers that are killed with -9 between receiving an element and acknowledging it, together with the nodes that they run on. */
class LeasesIT {
    /** Longer than the nodes need to come back, and the five seconds after that in which nothing ends [Q8]. */
    private static final int LEASE_MILLIS = 12_000;

    private static final Duration STANDSTILL = Duration.ofSeconds(2);
    private static final int THREADS = 2;

    @RegisterExtension
    final PlainCluster cluster = PlainCluster.withFastElections();

    private final List<String> quick = new ArrayList<>();
    private final List<String> slow = new ArrayList<>();

    /** An element that was handed out at a time. */
    private record HandedOut(long millis, Handling.Receipt receipt) {
        static HandedOut of(Ledger.Line line) {
            return new HandedOut(line.millis(), Handling.Receipt.of(line.element()));
        }
    }

    /**
     * Consumers on all nodes, of which a follower, the leader, and then all at once are killed. Leases stand still while no node runs;
     * all processes share one monotonic clock.
     */
    @Test
    void H29_eachElementIsAcknowledgedOnceThoughItsConsumersAreKilled() {
        cluster.set("handback.delay=600000"); // each change of the leader is one more period in which no lease ends
        cluster.startAll();
        PlainProcess leader = cluster.awaitLeader(LONG);
        cluster.nodes().forEach(this::work);
        PlainProcess producer = cluster.others(leader).get(0);
        producer.tell("produce " + cluster.path("offered") + " " + THREADS + " 1000000 2 0");
        awaitWork();
        restart(cluster.others(leader).get(1));
        awaitWork();
        restart(leader);
        awaitWork();
        Signal.KILL.send(cluster.nodes().stream().mapToLong(PlainProcess::pid).toArray());
        cluster.nodes().forEach(PlainProcess::kill);
        long stopped = Work.millis();
        List<String> acknowledged = cluster.ledger("offered").elements("ok");
        await().pollDelay(STANDSTILL).until(() -> true);
        cluster.startAll();
        cluster.nodes().forEach(this::handleAtOnce);
        long[] counts = awaitAllHandled();
        long begun = cluster.nodes().stream()
                .mapToLong(node -> Long.parseLong(node.last("begins ").split(" ")[1]))
                .min()
                .orElseThrow();

        System.out.println("consumers killed: offered=" + counts[0] + " again="
                + handedOut(all()).stream()
                        .filter(one -> one.receipt().attempt() > 1)
                        .count()
                + " took=" + (Work.millis() - begun) + " ms after a standstill of "
                + (begun - stopped));
        assertThat(slow).allSatisfy(this::assertInterrupted);
        assertThat(counts[0]).isBetween((long) acknowledged.size(), (long) acknowledged.size() + THREADS);
        assertThat(counts[1]).isEqualTo(counts[0]);
        assertEachOnce(acknowledged);
        assertNoneWithinLease(stopped, begun);
        all().forEach(this::assertFirstOnesInOrder);
    }

    /** Begins with a consumer that works for a moment, and with one that is in the middle of its work when it is killed. */
    private void work(PlainProcess node) {
        handleAtOnce(node);
        handle(node, slow, "slow", 1, 3_600_000);
    }

    private void handleAtOnce(PlainProcess node) {
        handle(node, quick, "quick", 100, 20);
    }

    private void handle(PlainProcess node, List<String> files, String kind, int most, int workMillis) {
        String file = kind + "-" + node.id() + "-" + files.size();
        files.add(file);
        node.tell("handle " + cluster.path(file) + " " + most + " " + workMillis + " " + LEASE_MILLIS);
    }

    private void restart(PlainProcess node) {
        node.kill();
        work(cluster.start(cluster.number(node)));
    }

    /** Waits until each consumer has begun with an element. */
    private void awaitWork() {
        await().atMost(LONG)
                .until(() -> all().stream()
                        .noneMatch(file -> cluster.ledger(file).elements("got").isEmpty()));
    }

    /** Waits until nothing is left in the queue, and returns how many elements were offered and acknowledged. */
    private long[] awaitAllHandled() {
        long[][] counts = new long[1][];
        await().atMost(LONG).pollInterval(Duration.ofMillis(200)).until(() -> {
            counts[0] = Arrays.stream(cluster.node(1).ask("counts").split(" "))
                    .mapToLong(Long::parseLong)
                    .toArray();
            return counts[0][0] > 0 && counts[0][2] == 0;
        });
        return counts[0];
    }

    private List<String> all() {
        List<String> all = new ArrayList<>(quick);
        all.addAll(slow);
        return all;
    }

    private List<HandedOut> handedOut(List<String> files) {
        return cluster.ledger(files.toArray(String[]::new)).lines().stream()
                .filter(line -> line.event().equals("got"))
                .map(HandedOut::of)
                .toList();
    }

    /** A consumer died with an element, and another one got that again. */
    private void assertInterrupted(String file) {
        List<HandedOut> got = handedOut(List.of(file));
        String last = got.get(got.size() - 1).receipt().element();
        assertThat(cluster.ledger(file).elements("acking")).doesNotContain(last);
        assertThat(handedOut(all()))
                .filteredOn(one -> one.receipt().element().equals(last))
                .hasSizeGreaterThan(1);
    }

    /** By what the consumers were told; one that was killed in the middle of an acknowledgement was told nothing. */
    private void assertEachOnce(List<String> offered) {
        Ledger ledger = cluster.ledger(all().toArray(String[]::new));
        List<String> acked = ledger.elements("acked");
        List<String> acking = new ArrayList<>(ledger.elements("acking"));
        assertThat(acked).doesNotHaveDuplicates();
        assertThat(acking).containsAll(offered);
        acking.removeAll(acked);
        ledger.elements("stale").forEach(acking::remove); // a lease can end on a busy machine
        assertThat(acking).doesNotHaveDuplicates();
    }

    private void assertNoneWithinLease(long stopped, long begun) {
        Map<String, List<HandedOut>> byElement = handedOut(all()).stream()
                .sorted(Comparator.comparingLong(HandedOut::millis))
                .collect(Collectors.groupingBy(one -> one.receipt().element()));
        byElement.values().forEach(times -> {
            for (int i = 1; i < times.size(); i++) {
                long asked = times.get(i - 1).receipt().asked();
                long again = times.get(i).millis();
                long standstill = asked < stopped && again > begun ? begun - stopped : 0;
                assertThat(again - asked - standstill)
                        .as("milliseconds between %s and %s", times.get(i - 1), times.get(i))
                        .isGreaterThanOrEqualTo(LEASE_MILLIS);
            }
        });
    }

    private void assertFirstOnesInOrder(String file) {
        Map<String, List<Long>> byProducer = handedOut(List.of(file)).stream()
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
