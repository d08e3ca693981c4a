package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Durability;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NodeState;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.state.GridState;
import io.ngrid.testkit.Loss;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One of three nodes loses power while the only other node with the latest writes is down. */
class PowerCutTest {
    private static final long SECOND = SimulatedCluster.SECOND;

    private final SimulatedCluster cluster =
            new SimulatedCluster(3, 0, 7, Duration.ofSeconds(1), 32 << 20, Components.real(), null);

    private SimulatedNode leader;
    private SimulatedNode late;
    private SimulatedNode cut;

    @Test
    void withDurabilityOsAcknowledgedWritesAreLost() {
        writeToTwo(Durability.OS);
        leader.crash(Loss.NONE);
        assertThat(continueWithoutLeader(Loss.ALL).maps()).isEmpty();
        leader.start();
        assertAllAgree();
    }

    @Test
    void withDurabilityOsAKillLosesNothing() {
        writeToTwo(Durability.OS);
        leader.crash(Loss.NONE);
        assertThat(continueWithoutLeader(Loss.NONE).maps()).isNotEmpty();
        leader.start();
        assertAllAgree();
    }

    @Test
    void withDurabilityFsyncAPowerCutLosesNothing() {
        writeToTwo(Durability.FSYNC);
        leader.crash(Loss.NONE);
        assertThat(continueWithoutLeader(Loss.ALL).maps()).isNotEmpty();
        leader.start();
        assertAllAgree();
    }

    /** The old leader keeps running, isolated from the others, until an operator restarts it. */
    @Test
    void strandedNodeDegradesAndFollowsAfterRestart() {
        writeToTwo(Durability.OS);
        for (SimulatedNode other : List.of(late, cut)) {
            cluster.network().link(leader.id(), other.id()).cut();
            cluster.network().link(other.id(), leader.id()).cut();
        }
        assertThat(continueWithoutLeader(Loss.ALL).maps()).isEmpty();
        for (SimulatedNode other : List.of(late, cut)) {
            cluster.network().link(leader.id(), other.id()).heal();
            cluster.network().link(other.id(), leader.id()).heal();
        }
        cluster.time().runUntil(() -> leader.is(NodeState.DEGRADED), 20 * SECOND);
        assertThat(leader.status().reason()).contains("a power failure made other nodes lose writes");
        assertAllAgree();
    }

    /** In these seeds, only discounted calls had returned the version that a pending conditional remove used. */
    @Test
    @Tag("slow")
    void survivingHistoryIsConsistent() {
        Options os = new Options(0, -1, 0, 1, Durability.OS, false, Components.real());
        for (long seed : new long[] {100715, 101114}) {
            assertThat(Simulation.run(seed, os, null).message()).isNull();
        }
    }

    /** Completes a write on two nodes while the third is down. */
    private void writeToTwo(Durability durability) {
        cluster.template().durability(durability);
        for (int i = 0; i < 3; i++) {
            cluster.add(new SimulatedNode.Machine(), 50_000, 1_000_000);
        }
        cluster.startAll();
        leader = cluster.awaitLeader();
        cluster.time().runFor(2 * SECOND); // let the formation's entries be sealed
        List<SimulatedNode> others =
                cluster.nodes().stream().filter(node -> node != leader).toList();
        late = others.get(0);
        cut = others.get(1);
        late.crash(Loss.NONE);
        cluster.await(
                leader.client().write(new CatalogAction.CreateMap(MapSettings.of("prices", "bytes", "bytes")), SECOND));
    }

    /** Crashes the second node that has the write, and restarts it together with the node that never had it. */
    private GridState continueWithoutLeader(Loss loss) {
        cut.crash(loss);
        late.start();
        cut.start();
        cluster.time().runUntil(() -> late.isLeader() || cut.isLeader(), 20 * SECOND);
        cluster.time().runFor(SECOND);
        return (late.isLeader() ? late : cut).state();
    }

    private void assertAllAgree() {
        cluster.time().runUntil(() -> leader.is(NodeState.FOLLOWER), 20 * SECOND);
        cluster.time().runFor(SECOND);
        assertThat(cluster.nodes()).allMatch(node -> node.state().equals(late.state()));
        cluster.monitor().check();
    }
}
