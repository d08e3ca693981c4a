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
import org.junit.jupiter.api.Test;

/** One node of three loses its power, while the only other one that has the last writes is away. */
class PowerCutTest {
    private static final long SECOND = SimulatedCluster.SECOND;

    private final SimulatedCluster cluster =
            new SimulatedCluster(3, 0, 7, Duration.ofSeconds(1), 32 << 20, Parts.real(), null);

    private SimulatedNode leader;
    private SimulatedNode late;
    private SimulatedNode cut;

    @Test
    void withDurabilityOsAcknowledgedWritesAreLost() {
        writeToTwo(Durability.OS);
        leader.crash(Loss.NONE);
        assertThat(goOnWithoutLeader(Loss.ALL).maps()).isEmpty();
        leader.start();
        assertAllAgree();
    }

    @Test
    void withDurabilityOsAKillLosesNothing() {
        writeToTwo(Durability.OS);
        leader.crash(Loss.NONE);
        assertThat(goOnWithoutLeader(Loss.NONE).maps()).isNotEmpty();
        leader.start();
        assertAllAgree();
    }

    @Test
    void withDurabilityFsyncAPowerCutLosesNothing() {
        writeToTwo(Durability.FSYNC);
        leader.crash(Loss.NONE);
        assertThat(goOnWithoutLeader(Loss.ALL).maps()).isNotEmpty();
        leader.start();
        assertAllAgree();
    }

    /** It runs all the time, cut off from the others; the cluster's operator starts it anew. */
    @Test
    void aNodeThatHasAppliedWhatIsLostSaysSoAndFollowsAfterARestart() {
        writeToTwo(Durability.OS);
        for (SimulatedNode other : List.of(late, cut)) {
            cluster.network().line(leader.id(), other.id()).cut();
            cluster.network().line(other.id(), leader.id()).cut();
        }
        assertThat(goOnWithoutLeader(Loss.ALL).maps()).isEmpty();
        for (SimulatedNode other : List.of(late, cut)) {
            cluster.network().line(leader.id(), other.id()).mend();
            cluster.network().line(other.id(), leader.id()).mend();
        }
        cluster.time().runUntil(() -> leader.is(NodeState.DEGRADED), 20 * SECOND);
        assertThat(leader.status().reason()).contains("a power cut has taken writes");
        assertAllAgree();
    }

    /** A value's version was told only by calls that count no more, and a call under way removed it by that. */
    @Test
    void whatIsLeftOfTheHistoryHoldsTogether() {
        Options os = new Options(0, -1, 0, 1, Durability.OS, false, Parts.real());
        for (long seed : new long[] {100715, 101114}) {
            assertThat(Simulation.run(seed, os, null).message()).isNull();
        }
    }

    /** A write is acknowledged by two nodes, while the third one is away. */
    private void writeToTwo(Durability durability) {
        cluster.template().durability(durability);
        for (int i = 0; i < 3; i++) {
            cluster.add(new SimulatedNode.Machine(), 50_000, 1_000_000);
        }
        cluster.startAll();
        leader = cluster.awaitLeader();
        cluster.time().runFor(2 * SECOND); // what came with the formation has its seal
        List<SimulatedNode> others =
                cluster.nodes().stream().filter(node -> node != leader).toList();
        late = others.get(0);
        cut = others.get(1);
        late.crash(Loss.NONE);
        cluster.await(
                leader.client().write(new CatalogAction.CreateMap(MapSettings.of("prices", "bytes", "bytes")), SECOND));
    }

    /** The second node with the write goes down and comes back, and so does the one that never had it. */
    private GridState goOnWithoutLeader(Loss loss) {
        cut.crash(loss);
        late.start();
        cut.start();
        cluster.time().runUntil(() -> late.leads() || cut.leads(), 20 * SECOND);
        cluster.time().runFor(SECOND);
        return (late.leads() ? late : cut).state();
    }

    private void assertAllAgree() {
        cluster.time().runUntil(() -> leader.is(NodeState.FOLLOWER), 20 * SECOND);
        cluster.time().runFor(SECOND);
        assertThat(cluster.nodes()).allMatch(node -> node.state().equals(late.state()));
        cluster.watch().check();
    }
}
