package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.demo.Comparison;
import io.ngrid.demo.Ledger;
import io.ngrid.testkit.Timeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A leader is suspended with SIGSTOP, as if its machine froze, and later resumed. */
@Tag("faults")
class StoppedLeaderIT {
    private static final long ELECTION_TIMEOUT_MILLIS = Timeouts.SHORT_ELECTION.toMillis();
    private static final double[] TIMEOUTS = {0.5, 1, 2, 5};

    @RegisterExtension
    final PlainCluster cluster = PlainCluster.withFastElections();

    /**
     * Every node offers and reads continuously, including the resumed leader, which does not yet know that it was
     * deposed. One node puts increasing numbers into a map. A read is stale if it returns less than the number
     * acknowledged before the read started. All processes share one monotonic clock.
     */
    @Test
    void H30_leaderStoppedAndContinuedUnderLoad() {
        cluster.startAll();
        cluster.awaitLeader(LONG);
        for (int number = 1; number <= PlainCluster.NODES; number++) {
            PlainProcess node = cluster.node(number);
            node.send("produce " + cluster.path("offered-" + number) + " 2 1000000 2 0");
            node.send("get " + cluster.path("read-" + number));
        }
        cluster.node(1).send("put " + cluster.path("put"));
        cluster.node(2).send("consume " + cluster.path("taken"));
        for (double timeouts : TIMEOUTS) {
            awaitProgress(Workload.millis());
            stopLeaderFor(timeouts);
        }
        await().atMost(LONG)
                .until(() -> cluster.ledger("put").elements("ok").size() > 100
                        && cluster.ledger("read-1").lines().size() > 100);
        cluster.nodes().forEach(node -> node.send("stop"));
        String[] ledgers = {"offered-1", "offered-2", "offered-3"};
        await().atMost(LONG)
                .until(() -> cluster.ledger(ledgers).elements("end").size() == 2 * PlainCluster.NODES
                        && !cluster.ledger("taken").elements("end").isEmpty());
        PlainProcess consumer = restarted(2);
        consumer.send("consume " + cluster.path("rest"));
        cluster.awaitDrained(consumer, "rest");

        Comparison comparison = Comparison.of(cluster.ledger(ledgers), cluster.ledger("taken", "rest"));
        List<String> stale = staleReads();
        System.out.println("leader stopped: " + comparison + " unknown offers=" + comparison.unknownOffers()
                + " unknown polls=" + comparison.unknownPolls() + " stale reads=" + stale.size());
        assertThat(stale).isEmpty();
        assertThat(comparison.duplicated()).isZero();
        assertThat(comparison.reordered()).isZero();
        assertThat(comparison.lost()).isLessThanOrEqualTo(comparison.unknownPolls());
        assertThat(comparison.delivered()).isPositive();
    }

    private void stopLeaderFor(double timeouts) {
        PlainProcess leader = cluster.awaitLeader(LONG);
        long millis = Math.round(timeouts * ELECTION_TIMEOUT_MILLIS);
        Signal.STOP.send(leader.pid());
        long stopped = Workload.millis();
        await().pollDelay(Duration.ofMillis(millis)).atMost(LONG).until(() -> true);
        if (timeouts >= 2) { // another node must be elected and serve requests
            await().atMost(LONG)
                    .until(() -> cluster.others(leader).stream()
                            .anyMatch(node -> node.state().isLeader()));
            long elected = Workload.millis();
            await().atMost(LONG)
                    .until(() -> cluster.ledger("offered-1", "offered-2", "offered-3").lines().stream()
                            .anyMatch(line -> line.event().equals("ok") && line.millis() > elected));
        }
        Signal.CONT.send(leader.pid());
        long continued = Workload.millis();
        awaitProgress(continued);
        cluster.awaitLeader(LONG);
        System.out.println("leader " + leader.id() + " stopped for " + (continued - stopped) + " ms, all are back "
                + (Workload.millis() - continued) + " ms after it was resumed");
    }

    /**
     * Waits until every node has had a write acknowledged and has started and completed a read since the given time.
     */
    private void awaitProgress(long sinceMillis) {
        await().atMost(LONG).pollInterval(Duration.ofMillis(50)).until(() -> {
            for (int number = 1; number <= PlainCluster.NODES; number++) {
                List<Ledger.Line> offered = cluster.ledger("offered-" + number).lines();
                List<Ledger.Line> read = cluster.ledger("read-" + number).lines();
                if (read.isEmpty()
                        || Read.of(read.get(read.size() - 1)).began() < sinceMillis
                        || offered.stream()
                                .noneMatch(line -> line.event().equals("ok") && line.millis() > sinceMillis)) {
                    return false;
                }
            }
            return true;
        });
    }

    private record Read(long began, long number) {
        static Read of(Ledger.Line line) {
            String[] parts = line.element().split("-", 2);
            return line.event().equals("ok")
                    ? new Read(Long.parseLong(parts[0]), Long.parseLong(parts[1]))
                    : new Read(0, Long.MAX_VALUE);
        }
    }

    private List<String> staleReads() {
        List<Ledger.Line> puts = cluster.ledger("put").lines().stream()
                .filter(line -> line.event().equals("ok"))
                .toList();
        assertThat(puts).hasSizeGreaterThan(100);
        List<String> stale = new ArrayList<>();
        long reads = 0;
        for (int number = 1; number <= PlainCluster.NODES; number++) {
            int next = 0;
            long acknowledged = 0;
            // in the order in which the reads started
            for (Ledger.Line line : cluster.ledger("read-" + number).lines()) {
                Read read = Read.of(line);
                while (next < puts.size() && puts.get(next).millis() < read.began()) {
                    acknowledged = Long.parseLong(puts.get(next++).element());
                }
                if (read.number() < acknowledged) {
                    stale.add("node-" + number + " read " + read + ", acknowledged " + acknowledged);
                }
                reads++;
            }
        }
        assertThat(reads).isGreaterThan(100);
        return stale;
    }

    /** A stopped workload cannot be resumed, so a new process consumes the rest. */
    private PlainProcess restarted(int number) {
        cluster.node(number).kill();
        return cluster.start(number);
    }
}
