package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.collect.ScatteredSequences;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.Footprint;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Verdict;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.command.SavedKey;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.node.state.checkpoint.StateCodecTest;
import io.ngrid.node.state.checkpoint.StateSummary;
import io.ngrid.node.state.queue.OldestHolder;
import io.ngrid.node.state.queue.QueueInternals;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.ReplayLevels;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits, times and costs of deduplication keys [Q26] and ordering keys [Q27]. */
class KeyedOffersTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long LEASE = 60 * SECOND;
    private static final int LIMIT = 2_000_000;

    private final TestGrid grid = TestGrid.withSession();

    @BeforeEach
    void createQueue() {
        grid.upgradeTo(ReplayLevels.OFFER_OPTIONS);
        grid.run(new CatalogAction.CreateQueue(
                QueueSettings.of("q", "bytes").with(DeliverySettings.UNSET.withDedupWindow(Duration.ofSeconds(60)))));
    }

    @Test
    void atTheLimitOfDeduplicationKeysOnlyNewKeysAreRejected() {
        grid.setKeyCounters(0, LIMIT - 1);
        assertThat(grid.run(deduplicated(1))).isEqualTo(new Result.Offered(Verdict.DONE, 1));
        for (Action action :
                List.of(deduplicated(2), atomically(TestGrid.offer("q", "x"), deduplicated(2)), restoreKey(2))) {
            assertTooMany(action, "remembers 2000000 deduplication keys, and the limit is 2000000");
        }
        assertThat(grid.run(deduplicated(1))).isEqualTo(new Result.Offered(Verdict.DUPLICATE, 1));
        assertThat(grid.run(restoreKey(1))).isEqualTo(new Result.Done());
        assertThat(grid.run(ordered("a"))).isEqualTo(new Result.Offered(Verdict.DONE, 2));
        pass(62);
        assertThat(grid.run(deduplicated(2))).isEqualTo(new Result.Offered(Verdict.DONE, 3));
    }

    @Test
    void atTheLimitOfOrderedElementsConsumersAndRedrivesProceed() {
        grid.setKeyCounters(LIMIT - 2, 0);
        grid.run(ordered("a"));
        assertThat(grid.run(ordered("a"))).isEqualTo(new Result.Offered(Verdict.DONE, 2));
        Action restore = new RestoreAction.AddElements("q", List.of(SavedElement.plain(body("b"))));
        for (Action action : List.of(ordered("b"), atomically(TestGrid.offer("q", "x"), ordered("b")), restore)) {
            assertTooMany(action, "2000000 elements have an ordering key, and the limit is 2000000");
        }
        assertThat(grid.run(deduplicated(1))).isEqualTo(new Result.Offered(Verdict.DONE, 3));

        grid.run(new DeliveryAction.Reject(receive(), "why"));
        assertThat(grid.run(ordered("b")))
                .as("a dead letter does not count")
                .isEqualTo(new Result.Offered(Verdict.DONE, 4));
        assertThat(grid.run(new DeliveryAction.Redrive("q", 1))).isEqualTo(new Result.Count(1));
        assertThat(grid.state.expiry().ordered()).isEqualTo(LIMIT + 1);
    }

    @Test
    void numberOfKeysIsNotLimitedOnceTheLeaderChecksTheBudget() {
        grid.upgradeTo(ReplayLevels.MEMORY_BUDGET);
        grid.setKeyCounters(LIMIT, LIMIT);
        assertThat(grid.run(deduplicated(1))).isEqualTo(new Result.Offered(Verdict.DONE, 1));
        assertThat(grid.run(ordered("a"))).isEqualTo(new Result.Offered(Verdict.DONE, 2));
        assertThat(grid.run(restoreKey(2))).isEqualTo(new Result.Done());
    }

    @Test
    void delayedDuplicateDoesNotCountAsAHeldElement() {
        Action delayed = new QueueAction.OfferWith("q", body(null), new UUID(1, 1), SECOND);
        assertThat(delayed.footprint(grid.state).count(Footprint.Kind.DELAY)).isEqualTo(1);
        grid.run(delayed);
        assertThat(delayed.footprint(grid.state).count(Footprint.Kind.DELAY)).isZero();
    }

    @Test
    void holderIsFoundBehindManyBlockedElements() {
        for (int i = 0; i < 1_500; i++) {
            grid.run(ordered("a"));
        }
        grid.run(ordered("b"));
        DeliveryRef failing = receive();
        receive();
        grid.run(new DeliveryAction.Nack(failing, LEASE, true, ""));
        assertThat(OldestHolder.of(queue())).isNotEmpty();
        assertThat(((Answer.Deliveries) grid.state.query(new Query.Deliveries("q"))).leases())
                .extracting(Answer.Lease::sequence)
                .containsExactly(1_501L);
    }

    @Test
    void keysSpanningSeveralBlocksRoundTrip() throws IOException {
        for (int key = 0; key < 2_049; key++) {
            grid.run(deduplicated(key));
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        StateCodec.write(grid.state, new DataOutputStream(bytes));
        assertThat(StateCodec.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())))
                        .queue("q"))
                .isEqualTo(queue());
        assertThat(StateSummary.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())))
                        .queues())
                .extracting(StateSummary.Part::size)
                .containsExactly(2_049L, 0L);
    }

    @Test
    void rejectedOfferDropsNoElement() {
        grid.createQueue("ring", 1, FullPolicy.DROP_OLDEST);
        grid.run(TestGrid.offer("ring", "kept"));
        grid.setKeyCounters(LIMIT, LIMIT);
        assertTooMany(new QueueAction.OfferWith("ring", body("a"), null, 0), "ordering key");
        assertTooMany(new QueueAction.OfferWith("ring", body(null), new UUID(0, 1), 0), "deduplication keys");
        assertThat(grid.elements(grid.run(TestGrid.poll("ring")))).containsExactly("kept");
    }

    @Test
    void purgeKeepsDeduplicationKeysAndDeletionReleasesThem() {
        grid.run(new QueueAction.OfferWith("q", body("a"), new UUID(0, 1), 0));
        grid.run(new QueueAction.Clear("q"));
        assertThat(grid.state.expiry().ordered()).isZero();
        assertThat(grid.run(deduplicated(1))).isEqualTo(new Result.Offered(Verdict.DUPLICATE, 1));
        grid.run(ordered("a"));
        grid.run(new CatalogAction.DeleteQueue("q", "q.dlq", true));
        assertThat(grid.state.expiry()).isEqualTo(ExpiryIndex.EMPTY);
    }

    @Test
    void downtimeDoesNotCountTowardsTheWindow() {
        grid.run(deduplicated(1));
        pass(20);
        grid.bridge(Duration.ofDays(10).toNanos());
        grid.run(deduplicated(2));
        pass(39);
        assertThat(grid.run(deduplicated(1))).isEqualTo(new Result.Offered(Verdict.DUPLICATE, 1));
        pass(3);
        assertThat(grid.run(deduplicated(1))).isEqualTo(new Result.Offered(Verdict.DONE, 3));
        pass(17);
        assertThat(grid.run(deduplicated(2))).isEqualTo(new Result.Offered(Verdict.DUPLICATE, 2));
        pass(3);
        assertThat(grid.run(deduplicated(2))).isEqualTo(new Result.Offered(Verdict.DONE, 4));
    }

    /** Searches use only the ready runs and the aggregate of the deadlines, and an update copies only paths of a tree. */
    @ParameterizedTest
    @ValueSource(ints = {10, 10_000})
    void blockedElementsAreNeitherSearchedNorCopied(int blocked) {
        grid.run(ordered("stuck"));
        for (int i = 0; i < blocked; i++) {
            grid.run(new QueueAction.OfferWith("q", body("stuck"), null, i % 2 * SECOND));
        }
        pass(2);
        assertThat(queue().readyFrom(0, 10)).containsExactly(1L);
        assertThat(QueueInternals.earlyRuns(queue())).isEqualTo(1);
        assertThat(grid.state.nextDeadline()).as("no blocked element is due").isEqualTo(Long.MAX_VALUE);
        assertThat(queue().held().timed()).isZero();

        DeliveryRef stuck = receive();
        ScatteredSequences waiting = blockedBehind("stuck");
        runOnFewNodes(ordered("other"));
        runOnFewNodes(ordered("other"));
        Result.Received other = (Result.Received) runOnFewNodes(new DeliveryAction.Receive("q", 100, LEASE));
        assertThat(other.sequences()).containsExactly(blocked + 2L);
        runOnFewNodes(new DeliveryAction.Ack(new DeliveryRef("q", other.queue(), blocked + 2L, other.receipt())));
        assertThat(((Result.Polled) runOnFewNodes(new QueueAction.Poll("q", 100))).sequences())
                .containsExactly(blocked + 3L);
        assertThat(blockedBehind("stuck")).isSameAs(waiting);

        runOnFewNodes(ordered("stuck"));
        runOnFewNodes(new ElementAction.Cancel("q", blocked / 2));
        runOnFewNodes(new DeliveryAction.Ack(stuck));
        assertThat(queue().readyFrom(0, 10)).containsExactly(2L);
        assertThat(queue().held().blocked()).isEqualTo(blocked - 1);
    }

    /** A checkpoint omits the index of ordering keys and the counters, so this also checks them against the records. */
    @Test
    void everyStateOfARandomHistoryRoundTrips() throws IOException {
        Random random = new Random(8);
        for (int i = 0; i < 1_000; i++) {
            switch (random.nextInt(12)) {
                case 0 -> pass(random.nextInt(30));
                case 1 -> grid.bridge(random.nextInt(100) * SECOND);
                case 2 -> grid.run(new QueueAction.Poll("q", 3));
                case 3 -> grid.run(new ElementAction.Cancel("q", queue().tail() - random.nextInt(2)));
                case 4 -> grid.run(new DeliveryAction.Redrive("q", 2));
                case 5 -> grid.run(new ElementAction.Pause("q", random.nextInt(5) == 0));
                case 6, 7 -> {
                    if (queue().available() > 0) {
                        DeliveryRef delivery = receive();
                        grid.run(List.<Action>of(
                                        new DeliveryAction.Ack(delivery),
                                        new DeliveryAction.Reject(delivery, "why"),
                                        new DeliveryAction.Nack(delivery, SECOND, true, "why"),
                                        new DeliveryAction.Extend(delivery, LEASE))
                                .get(random.nextInt(4)));
                    }
                }
                default ->
                    grid.run(new QueueAction.OfferWith(
                            "q",
                            body(random.nextInt(5) == 0 ? null : "k" + random.nextInt(4)),
                            random.nextBoolean() ? new UUID(0, random.nextInt(20)) : null,
                            random.nextInt(3) * SECOND));
            }
            assertThat(StateCodecTest.read(StateCodecTest.write(grid.state)))
                    .as("step %d", i)
                    .isEqualTo(grid.state);
        }
        assertThat(grid.bodies.matches(grid.state)).isTrue();
    }

    private Result runOnFewNodes(Action action) {
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        new DryRun(grid.state).execute(action); // loads the classes
        long before = thread.getCurrentThreadAllocatedBytes();
        new DryRun(grid.state).execute(action);
        assertThat(thread.getCurrentThreadAllocatedBytes() - before)
                .as("a copy of 10,000 references has 40,000 bytes")
                .isLessThan(20_000);
        Result result = grid.run(action);
        assertThat(QueueInternals.earlyRuns(queue())).isLessThanOrEqualTo(2);
        return result;
    }

    private ScatteredSequences blockedBehind(String key) {
        return QueueInternals.blocked(queue(), Envelope.of(body(key)).orderingHash());
    }

    private void assertTooMany(Action action, String message) {
        GridState before = grid.state;
        assertThat(grid.run(action)).isInstanceOfSatisfying(Result.Failed.class, failed -> {
            assertThat(failed.reason()).isEqualTo(Result.Reason.TOO_MANY);
            assertThat(failed.message()).contains(message);
        });
        assertThat(grid.state.queues()).isEqualTo(before.queues());
        assertThat(grid.state.expiry()).isEqualTo(before.expiry());
        assertThat(grid.bodies.matches(grid.state)).isTrue();
    }

    private void pass(int seconds) {
        grid.advance(seconds * SECOND);
        grid.tick();
    }

    private ReadOnlyQueue queue() {
        return grid.state.queues().get("q").get();
    }

    private DeliveryRef receive() {
        Result.Received received = (Result.Received) grid.run(new DeliveryAction.Receive("q", 1, LEASE));
        return new DeliveryRef("q", received.queue(), received.sequences().get(0), received.receipt());
    }

    private static byte[] body(@Nullable String orderingKey) {
        return Envelope.wrap(new byte[] {42}, orderingKey, Map.of());
    }

    private static Action ordered(String key) {
        return new QueueAction.OfferWith("q", body(key), null, 0);
    }

    private static Action deduplicated(int key) {
        return new QueueAction.OfferWith("q", body(null), new UUID(0, key), 0);
    }

    private static Action restoreKey(int key) {
        return new RestoreAction.AddKeys("q", List.of(new SavedKey(new UUID(0, key), 0)));
    }

    private static Action atomically(Action... steps) {
        return new CompositeAction.Atomically(List.of(), List.of(steps));
    }
}
