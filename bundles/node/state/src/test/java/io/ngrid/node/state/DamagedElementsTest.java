package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.ElementState;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.spi.ReplayLevels;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Setting elements aside, and reinstating them [D7]. */
class DamagedElementsTest {

    private static final long SECOND = 1_000_000_000L;

    private final TestGrid grid = TestGrid.withSession();

    private void create(DeliverySettings settings) {
        grid.upgradeTo(ReplayLevels.DAMAGED_ELEMENTS);
        grid.run(new CatalogAction.CreateQueue(
                new QueueSettings("q", "bytes", List.of(), 3, FullPolicy.REJECT).with(settings)));
    }

    private void fill(DeliverySettings settings) {
        create(settings);
        grid.run(TestGrid.offer("q", "a", "b", "c"));
    }

    private void fillWithKeys() {
        create(DeliverySettings.UNSET);
        for (String key : List.of("x", "x", "y")) {
            grid.run(new QueueAction.OfferWith("q", Envelope.wrap(new byte[1], key, Map.of()), null, 0));
        }
    }

    private void mark(String queue, long sequence, boolean damaged) {
        grid.apply(new Command.MarkDamaged(queue, grid.state.queue(queue).created(), List.of(sequence), damaged));
        restart();
    }

    private void restart() {
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            StateCodec.write(grid.state, new DataOutputStream(bytes));
            GridState read = StateCodec.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
            assertThat(read).isEqualTo(grid.state);
            grid.state = read;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Long> poll() {
        return grid.run(new QueueAction.Poll("q", 10)).elements();
    }

    /** Amends the last operation twice, as a retry would. */
    private List<Long> giveBack(String queue, long element) {
        restart();
        long sequence = grid.state.firstUnsettled(TestGrid.SESSION) - 1;
        Action action = new ElementAction.ReturnDamaged(queue, List.of(element));
        Outcome outcome = grid.execute(sequence, sequence, action);
        restart();
        assertThat(grid.execute(sequence, sequence, action)).isEqualTo(outcome);
        return ((Outcome.Executed) outcome).result().elements();
    }

    @Test
    void othersAreServedUntilTheElementReturns() {
        fill(DeliverySettings.UNSET);
        mark("q", 2, true);
        assertThat(poll()).containsExactly(1L, 3L);
        assertThat(grid.run(new ElementAction.DeliverNow("q", 2))).isInstanceOf(Result.Failed.class);
        assertThat(grid.query(new Query.Listing("q", null, 2, 1))).isInstanceOf(Answer.Failed.class);
        assertThat(((Answer.Listing) grid.query(new Query.Listing("q", ElementState.DELAYED, 0, 9))).items())
                .isEmpty();
        mark("q", 2, false);
        assertThat(poll()).containsExactly(2L);
    }

    @Test
    void strictQueueStopsAtTheElementUntilItIsDeleted() {
        fill(DeliverySettings.UNSET.withStrict(true));
        mark("q", 2, true);
        assertThat(poll()).containsExactly(1L);
        assertThat(grid.state.readyCount("q")).isZero();
        grid.run(new ElementAction.Delete("q", 2));
        assertThat(poll()).containsExactly(3L);
    }

    @Test
    void blockedElementDoesNotBecomeReady() {
        fillWithKeys();
        mark("q", 2, true);
        assertThat(poll()).containsExactly(1L, 3L);
        assertThat(poll()).isEmpty();
        mark("q", 2, false);
        assertThat(poll()).containsExactly(2L);
    }

    @Test
    void polledElementBlocksItsKeyAgain() {
        fillWithKeys();
        assertThat(poll()).containsExactly(1L, 3L);
        assertThat(giveBack("q", 1)).containsExactly(Result.Polled.RETURNED, 3L);
        assertThat(poll()).isEmpty();
        mark("q", 1, false);
        assertThat(poll()).containsExactly(1L);
        assertThat(poll()).containsExactly(2L);
    }

    @Test
    void strictQueueTakesBackTheRestOfAPollAlthoughItIsFull() {
        fill(DeliverySettings.UNSET.withStrict(true));
        assertThat(poll()).hasSize(3);
        UUID other = new UUID(0, 2);
        grid.open(other, TestGrid.NODE_2, 1);
        grid.apply(new Command.Execute(other, 1, 1, List.of(), List.of(), TestGrid.offer("q", "d", "e", "f")));
        assertThat(giveBack("q", 2)).containsExactly(1L, Result.Polled.RETURNED, Result.Polled.RETURNED);
        assertThat(grid.run(TestGrid.offer("q", "g")).isNoOp()).isTrue();
        mark("q", 2, false);
        assertThat(grid.elements(grid.run(new QueueAction.Poll("q", 10)))).containsExactly("b", "c", "d", "e", "f");
        assertThat(grid.state.queue("q").polled()).isEqualTo(6);
    }

    @Test
    void unreadableDeliveryCostsNoAttempt() {
        fill(DeliverySettings.UNSET.withMaxDeliveries(1));
        grid.run(new DeliveryAction.Receive("q", 3, SECOND));
        assertThat(giveBack("q", 2)).containsExactly(1L);
        mark("q", 2, false);
        assertThat(((Result.Received) grid.run(new DeliveryAction.Receive("q", 3, SECOND))).attempts())
                .containsExactly(1L, 1L);
    }

    @Test
    void consumerThatHasTheElementKeepsItsLease() {
        fill(DeliverySettings.UNSET);
        Result.Received received = (Result.Received) grid.run(new DeliveryAction.Receive("q", 2, SECOND));
        mark("q", 1, true);
        mark("q", 2, true);
        assertThat(grid.run(new DeliveryAction.Ack(new DeliveryRef("q", received.queue(), 1, received.receipt())))
                        .isNoOp())
                .isFalse();
        grid.run(new DeliveryAction.Reject(new DeliveryRef("q", received.queue(), 2, received.receipt()), "no"));
        assertThat(grid.state.queue("q").damagedCount()).isZero();
        assertThat(grid.state.readyCount("q.dlq")).isZero();
        mark("q.dlq", 2, false);
        assertThat(grid.run(TestGrid.poll("q.dlq")).elements()).containsExactly(2L);
        assertThat(giveBack("q.dlq", 2)).containsExactly(Result.Polled.RETURNED);
        assertThat(grid.state.queue("q.dlq").damagedFrom(0)).isEqualTo(2);
    }

    @Test
    void elementThatHasExpiredMeanwhileIsNotDelivered() {
        fill(DeliverySettings.UNSET.withElementTtl(Duration.ofSeconds(10)));
        mark("q", 2, true);
        grid.advance(20 * SECOND);
        grid.tick();
        mark("q", 2, false);
        assertThat(grid.state.queue("q").totalSize()).isZero();
    }

    @Test
    void nothingIsSetAsideBelowTheLevel() {
        grid.upgradeTo(ReplayLevels.DAMAGED_ELEMENTS - 1);
        grid.createQueue("q", 3, FullPolicy.REJECT);
        grid.run(TestGrid.offer("q", "a"));
        mark("q", 1, true);
        assertThat(poll()).containsExactly(1L);
    }
}
