package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.NodeState;
import io.ngrid.api.NotExecutedException;
import io.ngrid.node.command.QueueAction;
import io.ngrid.testkit.Loss;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A removed node serves no calls and receives no entries [M5]. */
class RemovedNodeTest extends ThreeNodeFixture {
    private static long lastIndex(SimulatedNode node) {
        return Objects.requireNonNull(node.status()).log().lastIndex();
    }

    private void assertExcluded(SimulatedNode removed) {
        cluster.time().runUntil(() -> removed.is(NodeState.REFUSED), 20 * SECOND);
        new StatusCheck(cluster, SECOND).check();
        long last = lastIndex(removed);
        assertThatThrownBy(() -> offer(removed, 1))
                .hasCauseInstanceOf(NotExecutedException.class)
                .hasMessageContainingAll(removed.toString(), "removed");

        SimulatedNode leader = cluster.awaitLeader();
        offer(leader, 5);
        cluster.time().runFor(2 * SECOND);
        assertThat(lastIndex(removed)).isEqualTo(last);
        assertThat(cluster.nodes()).noneMatch(node -> cluster.network().areConnected(node.id(), removed.id()));
        assertThat(cluster.await(leader.change(operations -> operations.remove(removed.id()))))
                .as("a repeated removal")
                .isEqualTo(removed + " is removed");
        assertThatThrownBy(() -> cluster.await(leader.change(operations -> operations.promote(removed.id()))))
                .hasMessageContaining("data directory");
    }

    @ParameterizedTest(name = "node-{0}")
    @ValueSource(ints = {1, 3})
    void removedVoterStaysExcludedAfterRestart(int number) {
        SimulatedNode leader = start();
        SimulatedNode removed = cluster.node(number);
        cluster.await(leader.change(operations -> operations.remove(removed.id())));
        assertExcluded(removed);
        removed.crash(Loss.NONE);
        removed.start();
        assertExcluded(removed);
    }

    @Test
    void removedLearnerIsExcluded() {
        SimulatedNode leader = start();
        SimulatedNode learner = cluster.addUnlisted("a-learner", 50_000, SECOND / 1_000);
        learner.start();
        offer(learner, 1);
        cluster.await(leader.change(operations -> operations.remove(learner.id())));
        assertExcluded(learner);
    }

    @ParameterizedTest(name = "node-{0}")
    @ValueSource(ints = {1, 3})
    void writesRacingWithRemovalAreExecutedOnlyIfAcknowledged(int number) {
        SimulatedNode leader = start();
        SimulatedNode removed = cluster.node(number);
        offer(removed, 1);
        CompletableFuture<String> removal = leader.change(operations -> operations.remove(removed.id()));
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            writes.add(removed.client().write(new QueueAction.Offer("orders", List.of(new byte[1])), 5 * SECOND));
            cluster.time().runFor(SECOND / 5_000);
        }
        cluster.time().runFor(10 * SECOND);
        assertThat(removal).isCompleted();
        List<CompletableFuture<?>> failed = writes.stream()
                .filter(CompletableFuture::isCompletedExceptionally)
                .toList();
        assertThat(failed).isNotEmpty();
        assertThat(Objects.requireNonNull(cluster.awaitLeader().status()).queues())
                .filteredOn(queue -> queue.name().equals("orders"))
                .singleElement()
                .satisfies(queue -> assertThat(queue.size()).isEqualTo(21 + writes.size() - failed.size()));
    }
}
