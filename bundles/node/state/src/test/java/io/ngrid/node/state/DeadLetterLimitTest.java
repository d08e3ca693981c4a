package io.ngrid.node.state;

import static io.ngrid.node.state.TestGrid.offer;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.QueueCounts;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.checkpoint.StateCodecTest;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.ReplayLevels;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** [Q50] */
class DeadLetterLimitTest {
    private static final long SECOND = 1_000_000_000L;

    private final TestGrid grid = TestGrid.withSession();

    private static QueueSettings limited(String max) {
        return QueueSettings.of("q", "bytes")
                .with(DeliverySettings.UNSET
                        .withOption("dead.letters.max", max)
                        .withMaxDeliveries(1)
                        .withElementTtl(Duration.ofSeconds(100))
                        .withDeadLetterExpired(true));
    }

    @BeforeEach
    void create() {
        grid.upgradeTo(ReplayLevels.QUEUE_OPTIONS);
        grid.run(new CatalogAction.CreateQueue(limited("2")));
    }

    @AfterEach
    void droppedBodiesAndReasonsAreReleased() {
        assertThat(grid.bodies.references()).isEqualTo(LiveBodies.referencesOf(grid.state));
    }

    private ReadOnlyQueue queue(String name) {
        return Objects.requireNonNull(grid.state.queue(name));
    }

    private void pass(long seconds) {
        grid.advance(seconds * SECOND);
        grid.tick();
    }

    private DeliveryRef lease(String name) {
        Result.Received received = (Result.Received) grid.run(new DeliveryAction.Receive(name, 1, 10 * SECOND));
        return new DeliveryRef(name, received.queue(), received.sequences().get(0), received.receipt());
    }

    private void addDeadLetters(int count) {
        grid.run(new DeliveryAction.AddDeadLetters("q", Collections.nCopies(count, new byte[1]), "added"));
    }

    private List<Long> ready() {
        return queue("q.dlq").readyFrom(0, 10);
    }

    @Test
    void everyKindOfDeadLetterDisplacesTheOldest() {
        addDeadLetters(3);
        assertThat(ready()).containsExactly(2L, 3L);
        grid.run(offer("q", "rejected", "failed", "lost", "expired"));

        grid.run(new DeliveryAction.Reject(lease("q"), "bad"));
        assertThat(ready()).containsExactly(3L, 4L);
        grid.run(new DeliveryAction.Nack(lease("q"), 0, true, "failed"));
        assertThat(ready()).containsExactly(4L, 5L);
        lease("q");
        pass(20);
        assertThat(ready()).containsExactly(5L, 6L);
        pass(200);

        assertThat(grid.state.counts(queue("q"))).isEqualTo(new QueueCounts(7, 0, 0, 0, 2, 0, 0, 0, 5, 0));
        assertThat(grid.state.counts(queue("q.dlq"))).isEqualTo(new QueueCounts(0, 2, 0, 0, 0, 0, 0, 0, 5, 0));
        assertThat(grid.elements(grid.run(new QueueAction.Poll("q.dlq", 3)))).containsExactly("lost", "expired");
    }

    @Test
    void aDeadLetterInFlightCountsOnlyOnceItReturns() {
        addDeadLetters(2);
        DeliveryRef handled = lease("q.dlq");
        DeliveryRef returned = lease("q.dlq");

        addDeadLetters(3);
        assertThat(ready()).containsExactly(4L, 5L);
        assertThat(grid.run(new DeliveryAction.Ack(handled))).isEqualTo(new Result.Flag(true));
        grid.run(new DeliveryAction.Nack(returned, 60 * SECOND, true, ""));

        assertThat(ready()).containsExactly(4L, 5L);
        assertThat(queue("q.dlq").totalSize()).isEqualTo(2);
        assertThat(queue("q.dlq").droppedDeadLetters()).isEqualTo(2);
    }

    @Test
    void aLowerLimitIsReachedInBoundedSteps() throws Exception {
        grid.run(new CatalogAction.DefineQueue(limited("none"), true));
        addDeadLetters(4_500);
        assertThat(queue("q.dlq").size()).isEqualTo(4_500);

        grid.run(new CatalogAction.DefineQueue(limited("1"), true));
        assertThat(queue("q.dlq").droppedDeadLetters()).isEqualTo(Execution.MAX_TRANSITIONS);
        grid.state = StateCodecTest.read(StateCodecTest.write(grid.state));
        pass(1);

        assertThat(ready()).containsExactly(4_500L);
        assertThat(queue("q.dlq").droppedDeadLetters()).isEqualTo(4_499);
        assertThat(grid.state.nextDeadline()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void everyActionThatCarriesTheLimitNeedsItsLevel() {
        QueueSettings queue = limited("1");

        assertThat(List.<Action>of(
                        new CatalogAction.CreateQueue(queue),
                        new CatalogAction.DefineQueue(queue, true),
                        new CatalogAction.CreateSubscription(queue, null),
                        new CatalogAction.CreateQueue(
                                QueueSettings.of("topic:t", "bytes").with(queue.deliveries())),
                        new CatalogAction.CreateTemporary(
                                QueueSettings.of("temporary:1", "bytes").with(queue.deliveries()), SECOND)))
                .map(Action::level)
                .containsOnly(ReplayLevels.QUEUE_OPTIONS);
    }
}
