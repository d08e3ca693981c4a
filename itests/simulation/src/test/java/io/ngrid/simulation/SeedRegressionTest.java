package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapSettings;
import io.ngrid.api.NodeState;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.testkit.Loss;
import java.util.EnumSet;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Regression tests for bugs that the simulator found. The invariants are checked after every event. */
class SeedRegressionTest {
    /**
     * [E1] A vote write failed. When asked again in the same turn, the node granted the vote that it had not persisted.
     */
    @Test
    void doesNotGrantVoteThatFailedToPersist() {
        for (long seed = 1; seed <= 40; seed++) {
            SimulatedCluster cluster = new SimulatedCluster(3, 0, seed);
            SimulatedNode voter = cluster.node(1);
            voter.machine().maxWakeNanos = 300_000_000; // the candidate retries before the voter's next turn
            cluster.startAll();
            SimulatedNode leader = cluster.awaitLeader();
            if (leader != voter) {
                voter.diskFault(true);
                voter.disk().failWrite(path -> path.contains("vote"), 1);
                leader.crash(Loss.NONE);
                cluster.time().runFor(5 * SimulatedCluster.SECOND);
            }
        }
    }

    /**
     * A slow disk failed just before the faults ended. The node was notified only afterwards, and was left degraded.
     */
    @Test
    void endOfFaultsRestartsNodeWithUnreportedFailure() {
        SimulatedCluster cluster = new SimulatedCluster(3, 0, 5);
        cluster.startAll();
        SimulatedNode leader = cluster.awaitLeader();
        SimulatedNode broken = leader == cluster.node(1) ? cluster.node(2) : cluster.node(1);
        cluster.time().runFor(SimulatedCluster.SECOND);
        broken.machine().maxForceNanos = SimulatedCluster.SECOND / 2;
        broken.diskFault(true);
        broken.disk().failForce(path -> true, 1);
        leader.client()
                .write(
                        new CatalogAction.CreateMap(MapSettings.of("prices", "bytes", "bytes")),
                        SimulatedCluster.SECOND);
        cluster.time().runUntil(broken::hasFailed, SimulatedCluster.SECOND);
        assertThat(broken.is(NodeState.DEGRADED)).isFalse();
        new FaultInjector(cluster, Plan.of(1, Options.any())).stop();
        cluster.time().runFor(3 * SimulatedCluster.SECOND);
        assertThat(broken.is(NodeState.FOLLOWER)).isTrue();
    }

    /** [M1] A voter that had missed the formation was sent the current configuration instead of the formation entry. */
    @Test
    void lateVoterReceivesOriginalFormationEntry() {
        SimulatedCluster cluster = new SimulatedCluster(3, 0, 930873);
        cluster.vary(EnumSet.of(Variation.CONFIGURATIONS), new SplittableRandom(1));
        SimulatedNode late = cluster.node(1);
        late.diskFault(true);
        late.disk().failWrite(path -> path.contains("vote"), 1);
        cluster.startAll();
        SimulatedNode leader = cluster.awaitLeader();
        Action write = new CatalogAction.CreateMap(MapSettings.of("prices", "bytes", "bytes"));
        while (Objects.equals(leader.state().configuration(), leader.state().formation())) {
            cluster.await(leader.client().write(write, SimulatedCluster.SECOND));
        }
        cluster.nodes().stream().filter(node -> node != late).forEach(node -> {
            node.crash(Loss.NONE);
            node.start(); // the formation entry is no longer in memory
        });
        late.crash(Loss.NONE);
        late.start();
        cluster.time().runUntil(() -> late.is(NodeState.FOLLOWER), 20 * SimulatedCluster.SECOND);
        cluster.time().runFor(SimulatedCluster.SECOND);
        assertThat(late.state()).isEqualTo(cluster.monitor().states.latest());
    }

    /**
     * [M8] A node rolled back to a time when it was the only voter became leader immediately. A node rejected a
     * snapshot that contained every entry it was protecting. An offer that waited for more than the queue's capacity
     * wrote a million entries.
     */
    @ParameterizedTest
    @ValueSource(longs = {507_677, 508_028, 500_098})
    @Tag("slow")
    void formerlyFailingSeedsPass(long seed) {
        Simulation.Outcome outcome = Simulation.run(seed, Options.any().withoutKeysAndLocks(), null);
        assertThat(outcome.rule()).as(outcome.message()).isNull();
    }

    /**
     * [S5] Calls wait for their turns on a node with a long backlog, which exceeded the time that the simulator allowed.
     * [Q6] A redriven element blocks a retry in a strict queue.
     * [S1] Late reports of one gap made a proxy resend its whole window every 25 ms.
     * [M9] The simulator compared the status while a node was installing a snapshot.
     * [S5] A call was never woken, because an earlier one had not fitted and had then left.
     * [R7] The leader stopped counting the results below the floor of a write that it did not propose.
     * [M9] A degraded voter was also reported as behind.
     * [R8] The simulator did not allow for followers that send their large elements at the same time.
     */
    @ParameterizedTest
    @ValueSource(longs = {660_204, 660_235, 807_198, 811_268, 813_568, 814_090, 2_300_069, 12_500_688, 12_500_952})
    @Tag("proof")
    void formerlyFailingSeedsWithAllWorkloadsPass(long seed) {
        Simulation.Outcome outcome = Simulation.run(seed, Options.any(), null);
        assertThat(outcome.rule()).as(outcome.message()).isNull();
    }
}
