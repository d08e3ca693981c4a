package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.demo.Comparison;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three plain-Java nodes in separate processes, killed with SIGKILL under load. */
@Tag("hosts")
class PlainNodesIT {
    private static final int THREADS = 4;

    @RegisterExtension
    final PlainCluster cluster = PlainCluster.withFastElections();

    /** [H31] A follower offers while the leader is killed and restarted. */
    @Test
    void H31_leaderKilledUnderLoadAndRestarted() {
        int each = 600;
        cluster.startAll();
        PlainProcess leader = cluster.awaitLeader(LONG);
        PlainProcess consumer = cluster.others(leader).get(0);
        PlainProcess producer = cluster.others(leader).get(1);
        consumer.send("consume " + cluster.path("taken"));
        producer.send("produce " + cluster.path("offered") + " " + THREADS + " " + each + " 0 0");
        cluster.awaitWhileGrowing(
                "offered", () -> cluster.ledger("offered").lines().size() > THREADS * each / 3);
        leader.kill();
        cluster.start(cluster.number(leader));
        cluster.awaitWhileGrowing(
                "offered", () -> cluster.ledger("offered").elements("end").size() == THREADS);
        cluster.awaitDrained(consumer, "taken");

        Comparison comparison = Comparison.of(cluster.ledger("offered"), cluster.ledger("taken"));
        System.out.println("leader killed: " + comparison + " unknown offers=" + comparison.unknownOffers()
                + " unknown polls=" + comparison.unknownPolls());
        assertThat(comparison.duplicated()).isZero();
        assertThat(comparison.reordered()).isZero();
        assertThat(comparison.lost()).isLessThanOrEqualTo(comparison.unknownPolls());
        assertThat(comparison.delivered()).isPositive();
    }
}
