package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.FailureText;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.ReplayLevels;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The TTL of a subscription counts from the due time of a publication [Q11]. Here the TTL is 10 minutes, and the delay is 30. */
class DelayedPublicationsTest {
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();
    private static final long DELAY = 30 * MINUTE;
    private static final String TOPIC = "topic:t";
    private static final DeliverySettings SOURCE =
            DeliverySettings.UNSET.withTopic("t").withElementTtl(Duration.ofMinutes(10));

    private final TestGrid grid = TestGrid.withSession();

    @BeforeEach
    void subscribe() {
        grid.upgradeTo(ReplayLevels.TTL_FROM_DUE_TIME);
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of(TOPIC, "bytes")));
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of("s", "bytes").with(SOURCE)));
    }

    @AfterEach
    void onlyReferencedBodiesRemain() {
        assertThat(grid.bodies.matches(grid.state)).isTrue();
    }

    private static Action delayed(OfferOptions options) {
        return new QueueAction.OfferWith(TOPIC, Envelope.wrap(new byte[1], options), null, DELAY);
    }

    static Stream<Action> publications() {
        return Stream.of(
                new QueueAction.OfferDelayed(TOPIC, List.of(new byte[1]), DELAY),
                delayed(OfferOptions.NONE),
                delayed(OfferOptions.NONE.withPriority(9)),
                delayed(OfferOptions.NONE.withOrderingKey("key")),
                delayed(OfferOptions.NONE.withTimeToLive(Duration.ofDays(1))));
    }

    @ParameterizedTest
    @MethodSource("publications")
    void livesForTheTtlAfterItIsDue(Action publication) throws IOException {
        grid.run(publication);

        pass(39);
        assertThat(ready("s")).containsExactly(1L);
        pass(2);
        assertThat(queue("s").totalSize()).isZero();
        assertThat(grid.state.counts(queue("s")).expired()).isOne();
    }

    @Test
    void doesNotPostponeTheExpiryOfLaterElements() throws IOException {
        grid.run(delayed(OfferOptions.NONE));
        pass(25);
        grid.run(TestGrid.offer(TOPIC, "a", "b"));

        pass(9);
        assertThat(ready("s")).containsExactly(1L, 2L, 3L);
        pass(2);
        assertThat(ready("s")).containsExactly(1L);
    }

    @Test
    void itsOwnTimeToLiveStillCountsFromTheOffer() throws IOException {
        grid.run(delayed(OfferOptions.NONE.withTimeToLive(Duration.ofMinutes(32))));

        pass(33);

        assertThat(queue("s").totalSize()).isZero();
    }

    @Test
    void waitsBehindItsOrderingKey() throws IOException {
        Action publication = delayed(OfferOptions.NONE.withOrderingKey("key"));
        grid.run(publication);
        grid.run(publication);

        pass(35);

        assertThat(grid.run(TestGrid.poll("s")).elements()).containsExactly(1L);
        assertThat(ready("s")).containsExactly(2L);
    }

    @Test
    void aChangedTtlAppliesFromTheDueTime() throws IOException {
        grid.run(delayed(OfferOptions.NONE));
        setTtl(SOURCE.withElementTtl(null));
        pass(50);
        setTtl(SOURCE.withElementTtl(Duration.ofMinutes(25)));

        pass(4);
        assertThat(ready("s")).containsExactly(1L);
        pass(2);
        assertThat(queue("s").totalSize()).isZero();
    }

    @Test
    void endingTheDelayStartsTheTtl() throws IOException {
        grid.run(delayed(OfferOptions.NONE));
        pass(15);
        grid.run(new ElementAction.DeliverNow("s", 1));

        pass(9);
        assertThat(ready("s")).containsExactly(1L);
        pass(2);
        assertThat(queue("s").totalSize()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 6})
    void anElementInFlightExpiresOnlyWhenItIsReturned(int minutes) throws IOException {
        grid.run(delayed(OfferOptions.NONE));
        pass(35);
        Result.Received received = (Result.Received) grid.run(new DeliveryAction.Receive("s", 1, DELAY));
        pass(minutes);
        assertThat(queue("s").totalSize()).isOne();

        grid.run(new DeliveryAction.Nack(new DeliveryRef("s", received.queue(), 1, received.receipt()), 0, true, ""));

        pass(0);
        assertThat(ready(minutes < 5 ? "s" : "s.dlq")).containsExactly(1L);
    }

    @Test
    void aReturnedPollKeepsTheDueTime() throws IOException {
        grid.run(delayed(OfferOptions.NONE));
        pass(35);
        grid.run(TestGrid.poll("s"));
        long poll = grid.state.firstUnsettled(TestGrid.SESSION) - 1;
        pass(0);

        grid.execute(poll, poll, new ElementAction.ReturnPolled("s"));

        pass(4);
        assertThat(ready("s")).containsExactly(1L);
        pass(2);
        assertThat(queue("s").totalSize()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestoredPublicationKeepsItsLife(boolean stillSubscribes) throws IOException {
        OfferOptions options = OfferOptions.NONE.withTimeToLive(Duration.ofDays(1));
        grid.run(delayed(options));
        pass(10);
        SavedElement saved = SavedItems.element(
                grid.state, queue("s"), 1, Envelope.wrap(new byte[1], options), number -> FailureText.NONE);
        grid.run(new CatalogAction.CreateQueue(
                QueueSettings.of("copy", "bytes").with(stillSubscribes ? SOURCE : SOURCE.withTopic(null))));

        grid.run(new RestoreAction.AddElements("copy", List.of(saved)));

        pass(29);
        assertThat(ready("copy")).containsExactly(1L);
        pass(2);
        assertThat(queue("copy").totalSize()).isZero();
    }

    private void setTtl(DeliverySettings settings) {
        assertThat(grid.run(new CatalogAction.DefineQueue(queue("s").settings().with(settings), true)))
                .isEqualTo(new Result.Done());
    }

    /** Also restarts from a checkpoint. */
    private void pass(int minutes) throws IOException {
        grid.advance(minutes * MINUTE);
        grid.apply(EntryKind.TICK, new byte[0]);
        grid.tick();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        StateCodec.write(grid.state, new DataOutputStream(bytes));
        GridState read = StateCodec.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
        assertThat(read).isEqualTo(grid.state);
        grid.state = read;
    }

    private List<Long> ready(String name) {
        return queue(name).readyFrom(0, 9);
    }

    private ReadOnlyQueue queue(String name) {
        return grid.state.queues().get(name).get();
    }
}
