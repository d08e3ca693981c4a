package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeState;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.spi.view.HealthCheck;
import io.ngrid.testkit.Loss;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Adding peers to a single-voter cluster that already holds data [M2]. */
class FirstPeersTest extends ThreeNodeFixture {
    private final SimulatedNode first = cluster.node(1);
    private final SimulatedNode second = cluster.node(2);
    private final SimulatedNode third = cluster.node(3);

    private void startAloneWithData() {
        first.start(cluster.template(first).peers().build());
        cluster.await(
                first.client().write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), 20 * SECOND));
        offer(first, 20);
    }

    private void restart(NGridConfig.Builder config) {
        first.crash(Loss.NONE);
        first.start(config.build());
    }

    private static String quorumCheck(SimulatedNode node) {
        return HealthCheck.of(Objects.requireNonNull(node.status())).stream()
                .filter(check -> check.name().equals("quorum"))
                .findFirst()
                .orElseThrow()
                .toString();
    }

    private void awaitThreeVoters() {
        cluster.time()
                .runUntil(
                        () -> !configuration().isJoint()
                                && configuration().voters().size() == 3,
                        20 * SECOND);
    }

    private void assertOneVoter() {
        cluster.time().runFor(20 * SECOND);
        assertThat(configuration().allVoters()).containsExactly(voter(1));
    }

    @Test
    void singleNodeWithoutDataAdmitsANodeThatListsOnlyIt() {
        second.start(cluster.template(second).peers(first.address()).build());
        cluster.time().runFor(SECOND);
        first.start(cluster.template(first).peers().build());

        cluster.await(
                second.client().write(new CatalogAction.CreateQueue(QueueSettings.of("orders", "bytes")), 20 * SECOND));
        assertThat(Objects.requireNonNull(first.state()).isProvisional()).isFalse();
        assertOneVoter();
    }

    @Test
    void nodeThatListsSeveralPeersWaitsForASingleNodeWithoutData() {
        first.start(cluster.template(first).peers().build());
        second.start();
        cluster.time().runFor(5 * SECOND);

        assertThat(second.is(NodeState.FORMING)).isTrue();
        assertThat(Objects.requireNonNull(first.state()).isProvisional()).isTrue();
    }

    @Test
    void promotesListedNodesInOneChange() {
        startAloneWithData();
        restart(cluster.template(first));
        cluster.startAll();
        awaitThreeVoters();
        assertThat(first.isLeader())
                .as("the promotion does not depose the leader")
                .isTrue();
        assertThat(cluster.monitor().members.changes()).isEqualTo(1);
        assertThat(configuration().quorums().replication()).isEqualTo(2);
        assertThat(cluster.await(first.change(operations -> operations.promote(second.id()))))
                .as("for scripts that promote the nodes themselves")
                .isEqualTo("node-2 is a voter now; voters: node-1, node-2, node-3");
        new StatusCheck(cluster, SECOND).check();
        assertThat(cluster.nodes())
                .allMatch(node -> quorumCheck(node).equals("OK   quorum 3 of 3 voters heard, 1 more may fail"));

        first.crash(Loss.ALL);
        offer(second, 1);
    }

    @Test
    void appliesConfiguredQuorumWhenPeersStartFirst() {
        startAloneWithData();
        first.crash(Loss.NONE);
        second.start();
        third.start();
        cluster.time().runFor(5 * SECOND);
        first.start(cluster.template(first).replicationQuorum(3).build());
        awaitThreeVoters();
        assertThat(configuration().quorums().replication()).isEqualTo(3);
    }

    @Test
    void promotesNodeThatJoinedThroughLearner() {
        startAloneWithData();
        cluster.network().link(first.id(), third.id()).cut();
        cluster.network().link(third.id(), first.id()).cut();
        restart(cluster.template(first));
        cluster.startAll();
        cluster.time().runFor(5 * SECOND);
        assertThat(Objects.requireNonNull(third.status()).clusterId()).isNotEmpty();
        cluster.network().links().forEach(Link::healAll);
        cluster.network().healed(first.id(), third.id());
        awaitThreeVoters();
    }

    @Test
    void reportsSingleVoterUntilAllListedNodesJoin() {
        startAloneWithData();
        restart(cluster.template(first));
        second.start();
        assertOneVoter();
        for (SimulatedNode node : new SimulatedNode[] {first, second}) {
            assertThat(quorumCheck(node))
                    .startsWith("FAIL quorum 1 of 1 voters heard, 0 more may fail; node-1 is the only voter")
                    .contains("127.0.0.1:7403", "run on node-1: ngrid:node-promote node-2");
        }

        second.crash(Loss.NONE);
        second.start();
        third.start();
        awaitThreeVoters();
    }

    @Test
    void existingLearnersStayLearnersEvenWithNewDisk() {
        startAloneWithData();
        second.start();
        third.start();
        assertOneVoter();
        restart(cluster.template(first));
        assertOneVoter();
        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(quorumCheck(node))
                        .startsWith("FAIL")
                        .contains("run on node-1: ngrid:node-promote node-2; ngrid:node-promote node-3"));

        for (SimulatedNode learner : new SimulatedNode[] {second, third}) {
            learner.crash(Loss.NONE);
            learner.replaceDisk();
            learner.start();
        }
        assertOneVoter();

        cluster.await(first.change(operations -> operations.promote(second.id())));
        cluster.await(first.change(operations -> operations.promote(third.id())));
        cluster.time().runFor(2 * SECOND);
        assertThat(cluster.nodes()).allMatch(node -> quorumCheck(node).startsWith("OK"));
    }

    @Test
    void neitherPromotesNorSuggestsUnlistedNode() {
        startAloneWithData();
        restart(cluster.template(first));
        SimulatedNode stray = cluster.addUnlisted("z-stray", 50_000, SECOND / 1_000);
        stray.start();
        second.start();
        assertOneVoter();
        assertThat(stray.is(NodeState.FOLLOWER)).isTrue();
        assertThat(quorumCheck(first)).doesNotContain("z-stray");
        third.start();
        awaitThreeVoters();
        assertThat(configuration().voter(stray.id())).isNull();
    }

    @Test
    void quorumOfOneKeepsSingleVoterWithoutWarning() {
        startAloneWithData();
        restart(cluster.template(first).replicationQuorum(1));
        second.start(cluster.template(second).replicationQuorum(1).build());
        third.start(cluster.template(third).replicationQuorum(1).build());
        assertOneVoter();
        assertThat(cluster.nodes())
                .allMatch(node -> quorumCheck(node).equals("OK   quorum 1 of 1 voters heard, 0 more may fail"));
    }

    @Test
    void rejoinedNodesStayLearners() {
        SimulatedNode leader = start();
        for (SimulatedNode node : new SimulatedNode[] {first, second}) {
            cluster.await(leader.change(operations -> operations.remove(node.id())));
            node.crash(Loss.NONE);
            node.replaceDisk();
        }
        leader.crash(Loss.NONE);
        cluster.startAll();
        cluster.time().runFor(20 * SECOND);
        assertThat(configuration().allVoters()).containsExactly(voter(3));
        assertThat(quorumCheck(leader)).startsWith("FAIL").contains("ngrid:node-promote node-1");
    }
}
