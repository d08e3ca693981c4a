package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.message.LearnerNotice;
import io.ngrid.spi.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** No node misses a learner that has closed normally [M13]. */
class ClosedLearnerTest extends ThreeNodeFixture {
    private final SimulatedNode learner = cluster.addUnlisted("a-learner", 50_000, SECOND / 1_000);

    private void join() {
        learner.start();
        offer(learner, 1);
        cluster.time().runFor(2 * SECOND);
    }

    private void close(SimulatedNode node) {
        node.retire();
        cluster.time().runFor(SECOND);
        kill(node);
    }

    private void kill(SimulatedNode node) {
        node.crash();
        cluster.time().runFor(10 * SECOND);
    }

    private static boolean misses(SimulatedNode node, SimulatedNode peer) {
        return Objects.requireNonNull(node.status()).peers().stream()
                .anyMatch(view -> view.node().equals(peer.id()) && !view.connected());
    }

    @Test
    void learnerIsMissedOnlyAfterARunThatDidNotClose() {
        start();
        join();
        close(learner);
        assertThat(cluster.nodes()).noneMatch(node -> misses(node, learner));

        join();
        kill(learner);
        assertThat(cluster.nodes()).allMatch(node -> misses(node, learner));
    }

    @Test
    void killedLearnerIsMissedUntilItIsForgotten() {
        SimulatedNode voter = cluster.node(1);
        voter.start(cluster.template(voter).option("forget.after", "30s").build());
        start();
        join();
        kill(learner);
        assertThat(misses(voter, learner)).isTrue();

        cluster.time().runFor(30 * SECOND);
        assertThat(misses(voter, learner)).isFalse();
    }

    @Test
    void voterThatClosesIsMissed() {
        SimulatedNode leader = start();
        close(cluster.node(1));
        assertThat(misses(leader, cluster.node(1))).isTrue();
    }

    @Test
    void nodesWithoutAConnectionHearOfTheCloseFromTheirPeers() {
        SimulatedNode leader = start();
        join();
        cluster.network().link(learner.id(), cluster.node(1).id()).cut();
        close(learner);
        assertThat(misses(cluster.node(1), learner)).isFalse();

        kill(leader);
        leader.start();
        cluster.time().runFor(5 * SECOND);
        assertThat(cluster.nodes()).noneMatch(node -> misses(node, learner));
    }

    @Test
    void lateNoticeOfAnEarlierRunHidesNoFailure() {
        SimulatedNode leader = start();
        join();
        close(learner);
        cluster.node(1).pause();
        cluster.time().runFor(10 * SECOND);
        join();
        kill(learner);

        cluster.node(1).resume();
        cluster.time().runFor(10 * SECOND);
        assertThat(misses(leader, learner)).isTrue();
    }

    @Test
    void previousReleaseReceivesNoNotice() {
        List<Message> sent = new ArrayList<>();
        cluster.nodes().forEach(node -> node.version(FeatureLevel.OLDEST_SERVED));
        start();
        cluster.network().dropped = message -> !sent.add(message);
        join();
        close(learner);
        assertThat(sent).isNotEmpty().noneMatch(LearnerNotice.class::isInstance);
    }
}
