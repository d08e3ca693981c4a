package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.FailureText;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Verdict;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.state.checkpoint.StateCodecTest;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.DeliveryRecord.Status;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.RecordedElement;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Elements that wait for their ordering key, in a {@code drop-oldest} queue [Q3] and during a redrive [Q27]. */
class BlockedElementsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long LEASE = 60 * SECOND;
    private static final int BACKLOG = 1_000;

    private final TestGrid grid = TestGrid.withSession();

    @Test
    void dropsABlockedElementWhileTheFirstIsInFlight() {
        create(FeatureLevel.LATEST, 3, DeliverySettings.UNSET);
        offer("a", "a", "a");
        DeliveryRef first = receive();
        assertThat(grid.run(ordered("a", 0))).isEqualTo(new Result.Offered(Verdict.DONE, 4));
        assertThat(grid.run(new DeliveryAction.Ack(first))).isEqualTo(new Result.Flag(true));
        assertThat(pollAll()).containsExactly(3L, 4L);
        assertThat(grid.state.counts(queue()).dropped()).isEqualTo(1);
    }

    @Test
    void dropsSeveralElementsOfOneKeyForALargerOne() {
        int size = body("a").length;
        create(FeatureLevel.LATEST, Long.MAX_VALUE, DeliverySettings.UNSET.withCapacityBytes(4L * size));
        offer("a", "a", "a", "a");
        assertThat(grid.run(new QueueAction.Offer("q", List.of(new byte[3 * size]))))
                .isEqualTo(new Result.Flag(true));
        assertThat(pollAll()).containsExactly(4L, 5L);
    }

    @Test
    void dropsOldBlockedElementsBeforeNewReadyOnes() {
        create(FeatureLevel.LATEST, 5, DeliverySettings.UNSET);
        offer("a", "a", "a", "a");
        grid.run(new DeliveryAction.Nack(receive(), LEASE, true, ""));
        offer("b", "c", "d", "e");
        assertThat(present()).containsExactly(1L, 5L, 6L, 7L, 8L);
    }

    @Test
    void keepsABlockedElementUntilItsOwnDelayHasElapsed() {
        create(FeatureLevel.LATEST, 2, DeliverySettings.UNSET);
        offer("a");
        grid.run(ordered("a", 5 * SECOND));
        receive();
        assertThat(grid.run(ordered("b", 0))).isEqualTo(new Result.Offered(Verdict.FULL, 0));
        pass(6);
        offer("b");
        assertThat(present()).containsExactly(1L, 3L);
    }

    @Test
    void dropsNothingForAnOfferThatCannotFit() {
        create(FeatureLevel.LATEST, 3, DeliverySettings.UNSET);
        offer("a", "a", "a");
        receive();
        assertThat(grid.run(TestGrid.offer("q", "x", "y", "z"))).isEqualTo(new Result.Flag(false));
        assertThat(present()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void refusesTooManyElementsWithoutTryingToDropTheBacklog() {
        create(FeatureLevel.LATEST, BACKLOG + 1, DeliverySettings.UNSET);
        offer("a");
        receive();
        for (int i = 0; i < BACKLOG; i++) {
            offer("a");
        }
        assertRefusedCheaply(new QueueAction.Offer("q", Collections.nCopies(BACKLOG + 1, new byte[1])));
        assertThat(grid.run(new QueueAction.Offer("q", Collections.nCopies(BACKLOG, new byte[1]))))
                .isEqualTo(new Result.Flag(true));
        assertThat(present()).hasSize(BACKLOG + 1).startsWith(1L, BACKLOG + 2L);
    }

    @Test
    void refusesTooManyBytesWithoutTryingToDropTheBacklog() {
        create(FeatureLevel.LATEST, Long.MAX_VALUE, DeliverySettings.UNSET.withCapacityBytes(BACKLOG + 3L));
        grid.run(new QueueAction.OfferDelayed("q", List.of(new byte[2]), LEASE));
        grid.run(new QueueAction.Offer("q", Collections.nCopies(BACKLOG + 1, new byte[1])));
        receive();
        assertRefusedCheaply(new QueueAction.Offer("q", List.of(new byte[BACKLOG + 1])));
        assertThat(grid.run(new QueueAction.Offer("q", List.of(new byte[BACKLOG]))))
                .isEqualTo(new Result.Flag(true));
        assertThat(present()).containsExactly(1L, 2L, BACKLOG + 3L);
    }

    private void assertRefusedCheaply(Action offer) {
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        new DryRun(grid.state).execute(offer); // loads the classes
        long before = thread.getCurrentThreadAllocatedBytes();
        new DryRun(grid.state).execute(offer);
        assertThat(thread.getCurrentThreadAllocatedBytes() - before)
                .as("each drop allocates hundreds of bytes")
                .isLessThan(50L * BACKLOG);
        List<Long> elements = present();
        assertThat(grid.run(offer)).isEqualTo(new Result.Flag(false));
        assertThat(present()).isEqualTo(elements);
    }

    @Test
    void dropsOnlyReadyElementsBelowItsLevel() {
        create(ReplayLevels.BLOCKED_ELEMENTS - 1, 2, DeliverySettings.UNSET);
        offer("a", "a");
        receive();
        assertThat(grid.run(ordered("a", 0))).isEqualTo(new Result.Offered(Verdict.FULL, 0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deadLetterPrecedesItsReadySuccessor(boolean single) {
        create(FeatureLevel.LATEST, 10, DeliverySettings.UNSET);
        offer("a", "a", "a");
        reject();
        grid.run(single ? new ElementAction.Retry("q", 1) : new DeliveryAction.Redrive("q", 10));
        assertThat(pollAll()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void deadLettersThatAreRetriedInAnyOrderReturnToTheOrderOfTheirOffers() {
        create(FeatureLevel.LATEST, 10, DeliverySettings.UNSET);
        offer("a", "a", "a", "a");
        reject();
        reject();
        reject();
        for (long sequence : new long[] {2, 3, 1}) {
            grid.run(new ElementAction.Retry("q", sequence));
        }
        assertThat(pollAll()).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void deadLetterPrecedesADelayedSuccessorWhichKeepsItsDelay() {
        create(FeatureLevel.LATEST, 10, DeliverySettings.UNSET);
        offer("a");
        grid.run(ordered("a", 5 * SECOND));
        reject();
        redrive();
        assertThat(pollAll()).containsExactly(1L);
        pass(6);
        assertThat(pollAll()).containsExactly(2L);
    }

    /** A worker releases its prefetched elements when the queue is paused, possibly after the redrive. */
    @Test
    void deadLetterPrecedesASuccessorThatIsReleasedWithoutAnAttempt() {
        create(FeatureLevel.LATEST, 10, DeliverySettings.UNSET);
        offer("a", "a", "a");
        reject();
        DeliveryRef prefetched = receive();
        redrive();
        assertThat(pollAll()).isEmpty();
        grid.run(new DeliveryAction.Nack(prefetched, 0, false, ""));
        assertThat(pollAll()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void deadLetterWaitsForASuccessorThatWasAttempted() {
        create(FeatureLevel.LATEST, 10, DeliverySettings.UNSET);
        offer("a", "a", "a");
        reject();
        grid.run(new DeliveryAction.Nack(receive(), 0, true, ""));
        redrive();
        assertThat(pollAll()).containsExactly(2L, 1L, 3L);
    }

    @Test
    void retryThatYieldedToADeadLetterStillStopsAStrictQueue() throws IOException {
        displaceARetry(FeatureLevel.LATEST);
        grid.state = StateCodecTest.read(StateCodecTest.write(grid.state));
        assertThat(pollAll()).containsExactly(1L);
        pass(6);
        assertThat(pollAll()).containsExactly(2L, 3L);
    }

    @Test
    void retryThatYieldedToADeadLetterIsOnlyDelayedBelowItsLevel() {
        displaceARetry(ReplayLevels.STRICT_RETRIES - 1);
        assertThat(pollAll()).containsExactly(1L, 3L);
    }

    @Test
    void retryThatYieldedToADeadLetterStillStopsARestoredStrictQueue() {
        displaceARetry(FeatureLevel.LATEST);
        List<SavedElement> saved = present().stream()
                .map(sequence -> SavedItems.element(
                        grid.state, queue(), sequence, body(sequence < 3 ? "a" : "b"), number -> FailureText.NONE))
                .toList();

        BlockedElementsTest restored = new BlockedElementsTest();
        restored.create(FeatureLevel.LATEST, 10, DeliverySettings.UNSET.withStrict(true));
        restored.grid.run(new RestoreAction.AddElements("q", saved));

        assertThat(restored.pollAll()).containsExactly(1L);
        restored.pass(6);
        assertThat(restored.pollAll()).containsExactly(2L, 3L);
    }

    /** This is one of the manual's known limitations. */
    @Test
    void otherKeysOfAStrictQueueOvertakeTheKeyOfAPolledDeadLetter() {
        create(FeatureLevel.LATEST, 10, DeliverySettings.UNSET.withStrict(true));
        offer("a", "a", "b");
        grid.run(TestGrid.poll("q"));
        grid.run(new DeliveryAction.AddDeadLetters("q", List.of(body("a")), "undecodable"));
        redrive();
        assertThat(pollAll()).containsExactly(3L, 4L, 2L);
    }

    private void displaceARetry(int level) {
        create(level, 10, DeliverySettings.UNSET.withStrict(true));
        offer("a", "a", "b");
        reject();
        grid.run(new DeliveryAction.Nack(receive(), 5 * SECOND, false, ""));
        redrive();
    }

    @Test
    void activatedElementWithTheDelayOfItsOfferDoesNotStopAStrictQueue() {
        create(FeatureLevel.LATEST, 10, DeliverySettings.UNSET.withStrict(true));
        offer("a");
        grid.run(ordered("a", 5 * SECOND));
        offer("b");
        assertThat(pollAll()).containsExactly(1L, 3L);
    }

    /** A polled element becomes a dead letter under a new sequence [Q15]. */
    @Test
    void polledDeadLetterPrecedesElementsWithLowerSequences() {
        create(FeatureLevel.LATEST, 10, DeliverySettings.UNSET);
        offer("a", "a", "a");
        grid.run(TestGrid.poll("q"));
        grid.run(new DeliveryAction.AddDeadLetters("q", List.of(body("a")), "undecodable"));
        redrive();
        assertThat(pollAll()).containsExactly(4L, 2L, 3L);
    }

    @Test
    void successorStillExpiresAfterItHasYielded() {
        create(FeatureLevel.LATEST, 10, DeliverySettings.UNSET.withElementTtl(Duration.ofSeconds(10)));
        offer("a", "a");
        reject();
        redrive();
        pass(11);
        assertThat(pollAll()).containsExactly(1L);
        assertThat(present()).isEmpty();
        assertThat(grid.state.counts(queue()).expired()).isEqualTo(1);
    }

    @Test
    void deadLetterFollowsTheActiveElementBelowItsLevel() {
        create(ReplayLevels.BLOCKED_ELEMENTS - 1, 10, DeliverySettings.UNSET);
        offer("a", "a", "a");
        reject();
        grid.run(new DeliveryAction.AddDeadLetters("q", List.of(body("a")), "undecodable"));
        redrive();
        assertThat(pollAll()).containsExactly(2L, 1L, 3L, 4L);
    }

    @Property(tries = 40)
    @Tag("slow")
    void randomHistoriesFollowTheRules(@ForAll long seed) throws IOException {
        new BlockedElementsTest().run(new Random(seed));
    }

    private void run(Random random) throws IOException {
        int capacity = 4 + random.nextInt(60);
        create(FeatureLevel.LATEST, capacity, DeliverySettings.UNSET);
        List<DeliveryRef> held = new ArrayList<>();
        for (int step = 0; step < 300; step++) {
            int kind = random.nextInt(20);
            if (kind < 1) {
                pass(random.nextInt(4));
            } else if (kind < 3) {
                grid.run(new DeliveryAction.Redrive("q", 1 + random.nextInt(3)));
            } else if (kind < 7 && queue().available() > 0) {
                held.add(receive());
            } else if (kind < 11 && !held.isEmpty()) {
                DeliveryRef delivery = held.remove(random.nextInt(held.size()));
                grid.run(List.<Action>of(
                                new DeliveryAction.Reject(delivery, "why"),
                                new DeliveryAction.Nack(delivery, random.nextInt(2) * SECOND, random.nextBoolean(), ""),
                                new CompositeAction.Atomically(
                                        List.of(), List.of(new DeliveryAction.Ack(delivery), ordered("0", 0))))
                        .get(random.nextInt(3)));
            } else {
                String key = random.nextInt(6) == 0 ? null : "" + random.nextInt(3);
                checkOffer(ordered(key, random.nextInt(4) == 0 ? 2 * SECOND : 0), capacity);
            }
            checkActiveElements();
            GridState recovered = StateCodecTest.read(StateCodecTest.write(grid.state));
            assertThat(recovered).isEqualTo(grid.state);
            grid.state = random.nextInt(20) == 0 ? recovered : grid.state;
        }
    }

    private void checkOffer(Action offer, int capacity) {
        grid.tick();
        List<Long> expected = new ArrayList<>(present());
        if (expected.size() == capacity) {
            expected.stream().filter(this::isDroppable).findFirst().ifPresent(expected::remove);
        }
        if (expected.size() < capacity) {
            expected.add(queue().tail());
        }
        grid.run(offer);
        assertThat(present()).isEqualTo(expected);
    }

    private boolean isDroppable(long sequence) {
        DeliveryRecord record = queue().record(sequence);
        return record == null
                || record.status() == Status.READY
                || (record.status() == Status.BLOCKED
                        && (record.deadline() == DeliveryRecord.NO_DEADLINE || record.deadline() <= grid.now()));
    }

    /** Each key has one active element, and a redriven one waits only for an earlier one or for a delivered one. */
    private void checkActiveElements() {
        List<RecordedElement> records = new ArrayList<>();
        queue().recordsFrom(0).forEachRemaining(records::add);
        for (var blocked : records) {
            if (blocked.record().status() != Status.BLOCKED) {
                continue;
            }
            int active = 0;
            for (var other : records) {
                if (other.record().orderingKey() == blocked.record().orderingKey()
                        && other.record().status() != Status.BLOCKED) {
                    active++;
                    boolean earlier = other.record().ttlExempt() && other.sequence() < blocked.sequence();
                    assertThat(!blocked.record().ttlExempt() || other.record().attempts() > 0 || earlier)
                            .as("%d waits for %d", blocked.sequence(), other.sequence())
                            .isTrue();
                }
            }
            assertThat(active).isEqualTo(1);
        }
    }

    private void create(int level, long capacity, DeliverySettings deliveries) {
        grid.upgradeTo(level);
        grid.run(new CatalogAction.CreateQueue(
                new QueueSettings("q", "bytes", List.of(), capacity, FullPolicy.DROP_OLDEST).with(deliveries)));
    }

    private void offer(String... keys) {
        for (String key : keys) {
            assertThat(((Result.Offered) grid.run(ordered(key, 0))).verdict()).isEqualTo(Verdict.DONE);
        }
    }

    private DeliveryRef receive() {
        Result.Received received = (Result.Received) grid.run(new DeliveryAction.Receive("q", 1, LEASE));
        return new DeliveryRef("q", received.queue(), received.sequences().get(0), received.receipt());
    }

    private void reject() {
        grid.run(new DeliveryAction.Reject(receive(), "why"));
    }

    private void redrive() {
        grid.run(new DeliveryAction.Redrive("q", 10));
    }

    private List<Long> pollAll() {
        List<Long> all = new ArrayList<>();
        while (all.addAll(grid.run(TestGrid.poll("q")).elements())) {
            grid.tick();
        }
        return all;
    }

    /** The sequences of all elements. Also checks that exactly their bodies are stored. */
    private List<Long> present() {
        assertThat(grid.bodies.matches(grid.state)).isTrue();
        return LongStream.range(1, queue().tail())
                .filter(queue()::contains)
                .boxed()
                .toList();
    }

    private void pass(int seconds) {
        grid.advance(seconds * SECOND);
        grid.tick();
    }

    private ReadOnlyQueue queue() {
        return grid.state.queues().get("q").get();
    }

    private static byte[] body(@Nullable String orderingKey) {
        return Envelope.wrap(new byte[] {42}, orderingKey, Map.of());
    }

    private static Action ordered(@Nullable String key, long delayNanos) {
        return new QueueAction.OfferWith("q", body(key), null, delayNanos);
    }
}
