package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.ElementState;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.checkpoint.StateCodecTest;
import io.ngrid.node.state.queue.Backlog;
import io.ngrid.node.state.queue.LastError;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.StoredReasons;
import io.ngrid.spi.ReplayLevels;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Last errors [Q32], and the ages and blockers that monitoring shows [Q20]. */
class DiagnosisTest {
    private static final long HOUR = 3_600_000_000_000L;
    private static final int OLD_LEVEL = ReplayLevels.DIAGNOSIS - 1;

    private final TestGrid grid = TestGrid.withSession();

    private void create(int level, DeliverySettings settings) {
        grid.upgradeTo(level);
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of("q", "bytes").with(settings)));
    }

    private void create() {
        create(ReplayLevels.DIAGNOSIS, DeliverySettings.UNSET);
    }

    @AfterEach
    void theStateSurvivesACheckpointAndRefersToExactlyTheStoredBodies() throws IOException {
        assertThat(StateCodecTest.read(StateCodecTest.write(grid.state))).isEqualTo(grid.state);
        assertThat(grid.bodies.references()).isEqualTo(LiveBodies.referencesOf(grid.state));
        assertThat(grid.bodies.matches(grid.state)).isTrue();
    }

    private ReadOnlyQueue queue() {
        return Objects.requireNonNull(grid.state.queue("q"));
    }

    private void offer(String key, long delay) {
        grid.run(new QueueAction.OfferWith("q", Envelope.wrap(new byte[1], key, Map.of()), null, delay));
    }

    private void schedule(int count, long delay) {
        grid.run(new QueueAction.OfferDelayed("q", Collections.nCopies(count, new byte[1]), delay));
    }

    private DeliveryRef receive() {
        return delivery(new DeliveryAction.Receive("q", 1, HOUR));
    }

    private DeliveryRef receive(long sequence) {
        return delivery(new DeliveryAction.ReceiveChosen("q", List.of(sequence), HOUR));
    }

    private DeliveryRef delivery(Action receive) {
        Result.Received received = (Result.Received) grid.run(receive);
        return new DeliveryRef("q", received.queue(), received.sequences().get(0), received.receipt());
    }

    private void fail(String reason, long delay) {
        grid.run(new DeliveryAction.Nack(receive(), delay, true, reason));
    }

    private void pass(int hours) {
        grid.advance(hours * HOUR + HOUR / 100);
        grid.tick();
        grid.run(new ElementAction.Pause("q", false)); // an entry carries the time
    }

    private Answer.Item item(long sequence) {
        return ((Answer.Listing) grid.query(new Query.Listing("q", null, sequence, 1)))
                .items()
                .get(0);
    }

    private List<Long> delayed(boolean blocked) {
        return ((Answer.Listing) grid.query(new Query.Delayed("q", blocked, 0, 9))).sequences();
    }

    private Backlog backlog() {
        return new Backlog(queue(), grid.state.time());
    }

    private long oldestHours() {
        return grid.state.oldestNanos(queue()) / HOUR;
    }

    @Test
    void theLatestReasonIsKeptInEveryState() {
        create();
        grid.run(TestGrid.offer("q", "a"));
        fail("first", 0);
        assertThat(item(1).lastError()).isEqualTo("first");
        fail("Grüße", HOUR);
        assertThat(item(1).lastError()).isEqualTo("Grüße");
        assertThat(item(1).reason()).isNull();
        pass(1);
        fail("", 0);
        receive();
        assertThat(item(1).lastError()).isEqualTo("Grüße");
        pass(1);
        assertThat(item(1).lastError()).isEqualTo(LastError.LEASE_ENDED + "; earlier error: Grüße");
        fail("x".repeat(300), 0);
        assertThat(item(1).lastError()).isEqualTo("x".repeat(DeliveryAction.MAX_REASON));
    }

    @Test
    void anUncountedAttemptKeepsItsError() {
        create();
        grid.run(TestGrid.offer("q", "a"));
        grid.run(new DeliveryAction.Nack(receive(), 0, false, "cannot be decoded"));
        assertThat(item(1).lastError()).isEqualTo("cannot be decoded");
    }

    @ParameterizedTest
    @ValueSource(ints = {OLD_LEVEL, ReplayLevels.DIAGNOSIS})
    void aDeadLetterWhoseLeaseExpiredTakesOverTheLastError(int level) {
        create(level, DeliverySettings.UNSET.withMaxDeliveries(2));
        grid.run(TestGrid.offer("q", "a"));
        fail("no customer", 0);
        assertThat(item(1).lastError()).isEqualTo(level == OLD_LEVEL ? "" : "no customer");
        receive();
        pass(1);
        assertThat(item(1).state()).isEqualTo(ElementState.DEAD);
        assertThat(item(1).reason())
                .isEqualTo(LastError.LEASE_ENDED + (level == OLD_LEVEL ? "" : "; earlier error: no customer"));
        assertThat(((Answer.DeadLetters) grid.query(new Query.DeadLetters("q.dlq", 0, 1))).letters())
                .extracting(Answer.DeadLetter::reason)
                .containsExactly(item(1).reason());

        grid.run(new ElementAction.Retry("q", 1));
        assertThat(item(1).lastError()).isEmpty();
    }

    @Test
    void aDeadLetterWhoseTimeToLiveExpiredTakesOverTheLastError() {
        create(ReplayLevels.DIAGNOSIS, DeliverySettings.UNSET.withElementTtl(Duration.ofHours(2)));
        grid.run(TestGrid.offer("q", "waiting", "ready"));
        fail("x".repeat(DeliveryAction.MAX_REASON), 3 * HOUR);
        fail("timeout", 0);
        pass(3);
        assertThat(item(1).reason())
                .startsWith("element.ttl expired before the next attempt: xx")
                .hasSize(DeliveryAction.MAX_REASON);
        assertThat(item(2).reason()).isEqualTo("element.ttl expired before the next attempt: timeout");
    }

    static Stream<Action> removals() {
        return Stream.of(
                new QueueAction.Clear("q"),
                new ElementAction.Delete("q", 1),
                new ElementAction.Move("q", 3, 1, "q", new byte[1]),
                new CatalogAction.DeleteQueue("q", "q.dlq", true));
    }

    @ParameterizedTest
    @MethodSource("removals")
    void removalReleasesTheError(Action removal) {
        create();
        schedule(1, HOUR);
        pass(1);
        fail("error", HOUR);
        String error = StoredReasons.key(queue()) + "/1";
        assertThat(grid.bodies.references()).contains(error);
        grid.run(removal);
        assertThat(grid.bodies.references()).doesNotContain(error);
    }

    @Test
    void aScheduledElementAgesFromItsDueTime() {
        create();
        schedule(2, 24 * HOUR);
        pass(10);
        assertThat(backlog().oldest()).isEqualTo(Backlog.NONE);
        pass(16);
        assertThat(oldestHours()).isEqualTo(2);
        grid.run(new DeliveryAction.Ack(receive()));
        fail("error", 10 * HOUR);
        pass(3);
        assertThat(oldestHours()).as("waiting for a retry").isEqualTo(5);
        grid.run(new ElementAction.Delete("q", 2));
        assertThat(oldestHours()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {OLD_LEVEL, ReplayLevels.DIAGNOSIS})
    void scheduledElementsDoNotHideOneThatWaitsForARetry(int level) {
        create(level, DeliverySettings.UNSET);
        schedule(2_000, 24 * HOUR);
        pass(5);
        grid.run(TestGrid.offer("q", "failing"));
        fail("error", 10 * HOUR);
        pass(3);
        assertThat(backlog().oldest()).isEqualTo(2_001);
        assertThat(oldestHours()).isEqualTo(3);
    }

    @Test
    void elementsThatBecomeDueDoNotHideABacklog() {
        create();
        schedule(1_000, 24 * HOUR);
        pass(4);
        grid.run(new QueueAction.Offer("q", Collections.nCopies(1_000, new byte[1])));
        pass(21);
        assertThat(oldestHours()).isEqualTo(21);
    }

    @Test
    void theBlockerIsTheStuckHeadAmongManyKeys() {
        create();
        offer("reminder", 24 * HOUR);
        offer("reminder", 0);
        assertThat(backlog().blocker()).isEqualTo(1);
        assertThat(backlog().ageNanos(1)).isZero();
        for (int i = 0; i < 3_000; i++) {
            offer("key " + i % 1_000, 0);
        }
        pass(1);
        assertThat(backlog().blocker()).as("the oldest due head").isEqualTo(3);

        grid.run(new DeliveryAction.Nack(receive(500), 0, true, "error"));
        grid.run(new DeliveryAction.Nack(receive(500), HOUR, true, "error"));
        for (int i = 0; i < 100; i++) {
            grid.run(new DeliveryAction.Ack(receive()));
            assertThat(backlog().blocker()).isEqualTo(500);
        }
        assertThat(item(2_500).blockedBy()).as("not its predecessor").isEqualTo(500);

        grid.run(new QueueAction.Clear("q"));
        assertThat(backlog().blocker()).isEqualTo(Backlog.NONE);
    }

    @Test
    void blockedElementsAreListedApartAndNameTheirBlockerFromTheLevelOn() {
        create(OLD_LEVEL, DeliverySettings.UNSET);
        offer("a", 0);
        offer("a", 0);
        offer("b", HOUR);
        offer("a", HOUR);
        fail("error", HOUR);
        assertThat(item(4).isBlocked()).isTrue();
        assertThat(item(4).blockedBy()).isZero();

        grid.upgradeTo(ReplayLevels.DIAGNOSIS);
        assertThat(delayed(true)).containsExactly(2L, 4L);
        assertThat(delayed(false)).containsExactly(1L, 3L);
        assertThat(item(4).blockedBy()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {OLD_LEVEL, ReplayLevels.DIAGNOSIS})
    void rejectionsKeepTheirOldTextBelowTheLevel(int level) {
        create(level, DeliverySettings.UNSET);
        grid.run(TestGrid.offer("q", "a"));
        Result conflict = grid.run(
                new CatalogAction.CreateQueue(QueueSettings.of("q", "bytes").withCapacity(5)));
        assertThat(((Result.Failed) conflict).message())
                .contains(level == OLD_LEVEL ? "= 9223372036854775807," : "= none,");
        Result notEmpty = grid.run(new CatalogAction.DeleteQueue("q", "q.dlq", false));
        assertThat(((Result.Failed) notEmpty).message()).contains(level == OLD_LEVEL ? "1 elements:" : "1 element:");
    }
}
