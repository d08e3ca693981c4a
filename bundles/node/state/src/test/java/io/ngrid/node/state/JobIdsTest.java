package io.ngrid.node.state;

import static io.ngrid.api.CancelResult.CANCELLED;
import static io.ngrid.api.CancelResult.MAYBE_STARTED;
import static io.ngrid.api.CancelResult.NOT_FOUND;
import static io.ngrid.node.state.FairGrid.FAIR;
import static io.ngrid.node.state.FairGrid.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.CancelResult;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.JobId;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.QueueCounts;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.Result.Verdict;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.state.checkpoint.StateCodecTest;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.view.ElementStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Job IDs [Q62]. Each element is named by one character. */
class JobIdsTest {
    private static final JobId JOB = JobId.of("tenant", "hook-17");
    private static final OfferOptions REPLACE = OfferOptions.NONE.replacing(JOB);
    private static final OfferOptions KEEP = OfferOptions.NONE.keeping(JOB);
    private static final OfferOptions SAME_KEY = OfferOptions.NONE.withOrderingKey("tenant");
    private static final QueueSettings PLAIN = QueueSettings.of("q", "bytes");

    private FairGrid grid = new FairGrid(PLAIN);

    enum Waiting {
        READY,
        DELAYED,
        BLOCKED,
        RETRYING
    }

    enum End {
        NACK,
        RELEASE,
        REJECT,
        LEASE_EXPIRY,
        LOST_CLIENT,
        EXPIRED_AT_CLIENT
    }

    @AfterEach
    void checkStored() throws IOException {
        grid.checkStored();
    }

    private Result.Offered offer(String name, OfferOptions options) {
        return (Result.Offered) grid.offerAs(name, options, 0);
    }

    private CancelResult cancel() {
        return CancelResult.values()[(int) ((Result.Count) grid.run(cancellation())).value()];
    }

    private static Action cancellation() {
        return new ElementAction.CancelJob("q", Envelope.digest(JOB));
    }

    private long current() {
        List<Answer.Item> items = ((Answer.Listing) grid.grid.query(new Query.Job("q", Envelope.digest(JOB)))).items();
        return items.isEmpty() ? 0 : items.getFirst().sequence();
    }

    private QueueCounts counts() {
        return grid.grid.state.counts(grid.queue());
    }

    /** Returns the sequence of the element, whose name is "1". An element that blocks it has the name "b". */
    private long offerWaiting(Waiting state) {
        if (state == Waiting.BLOCKED) {
            offer("b", SAME_KEY);
        }
        grid.offerAs("1", KEEP, state == Waiting.DELAYED ? 5 * SECOND : 0);
        if (state == Waiting.RETRYING) {
            grid.run(new DeliveryAction.Nack(grid.receive(1).getFirst(), 5 * SECOND, true, "failed"));
        }
        return current();
    }

    private String consumeLater() {
        grid.pass(10 * SECOND);
        return grid.consume(9).replace("b", "");
    }

    private DeliveryRef offerAndReceive(String name) {
        offer(name, KEEP);
        return grid.receive(1).getFirst();
    }

    private void makeDeadLetter(String name) {
        grid.run(new DeliveryAction.Reject(offerAndReceive(name), "failed"));
    }

    @ParameterizedTest
    @EnumSource
    void keepsAWaitingElementEvenWhenFull(Waiting state) {
        grid = new FairGrid(PLAIN.withCapacity(state == Waiting.BLOCKED ? 2 : 1));
        long sequence = offerWaiting(state);

        assertThat(offer("2", KEEP)).isEqualTo(new Result.Offered(Verdict.KEPT, sequence));
        assertThat(consumeLater()).isEqualTo("1");
    }

    @ParameterizedTest
    @EnumSource
    void replacesAWaitingElementEvenWhenFull(Waiting state) {
        grid = new FairGrid(PLAIN.withCapacity(state == Waiting.BLOCKED ? 2 : 1));
        long sequence = offerWaiting(state);

        assertThat(offer("2", REPLACE)).isEqualTo(new Result.Offered(Verdict.DONE, sequence + 1));

        assertThat(Objects.requireNonNull(grid.queue().record(current())).attempts())
                .isZero();
        assertThat(grid.consume(9)).isEqualTo(state == Waiting.BLOCKED ? "b2" : "2");
        assertThat(consumeLater()).isEmpty();
        assertThat(counts().dropped()).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource
    void cancelsAWaitingElement(Waiting state) {
        offerWaiting(state);

        assertThat(cancel()).isEqualTo(state == Waiting.RETRYING ? MAYBE_STARTED : CANCELLED);
        assertThat(cancel()).isEqualTo(NOT_FOUND);
        assertThat(consumeLater()).isEmpty();
    }

    @Test
    void theOrderingKeyIsPartOfTheId() {
        offer("1", KEEP);
        offer("2", OfferOptions.NONE.replacing(JobId.of("other", JOB.id())));
        offer("3", OfferOptions.NONE.replacing(JobId.of(JOB.id())));
        offer("4", OfferOptions.NONE.replacing(JobId.of("tenanth", "ook-17")));

        assertThat(grid.consume(9)).isEqualTo("1234");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTriggerDuringARunIsDeliveredAfterIt(boolean replaces) {
        DeliveryRef running = offerAndReceive("1");

        assertThat(offer("2", replaces ? REPLACE : KEEP).verdict()).isEqualTo(Verdict.DONE);

        assertThat(grid.receive(9)).isEmpty();
        assertThat(DeliveryStanding.isSuperseded(grid.grid.state, running)).isTrue();
        assertThat(grid.run(new DeliveryAction.Extend(running, SECOND))).isEqualTo(new Result.Flag(true));
        assertThat(grid.run(new DeliveryAction.Ack(running))).isEqualTo(new Result.Flag(true));
        assertThat(current()).isEqualTo(2);
        assertThat(grid.consume(9)).isEqualTo("2");
    }

    @ParameterizedTest
    @EnumSource
    void aSupersededLeaseEndsWithoutRetryOrDeadLetter(End end) throws IOException {
        grid = new FairGrid(DeliverySettings.UNSET.withMaxDeliveries(2).withDeadLetterExpired(true));
        grid.run(new DeliveryAction.Nack(offerAndReceive("1"), 0, true, "the first error"));
        DeliveryRef running = grid.receive(1).getFirst();
        assertThat(cancel()).isEqualTo(MAYBE_STARTED);
        assertThat(cancel()).isEqualTo(MAYBE_STARTED);
        grid.checkStored();

        switch (end) {
            case NACK -> grid.run(new DeliveryAction.Nack(running, 0, true, "failed"));
            case RELEASE -> grid.run(new DeliveryAction.Release(running, SECOND));
            case REJECT -> grid.run(new DeliveryAction.Reject(running, "failed"));
            case LEASE_EXPIRY -> grid.pass(2 * FairGrid.LEASE);
            case LOST_CLIENT -> grid.run(new DeliveryAction.Abandon(running, DeliveryAction.Abandon.Cause.LOST, 0));
            case EXPIRED_AT_CLIENT ->
                grid.run(new DeliveryAction.Abandon(running, DeliveryAction.Abandon.Cause.EXPIRED, 0));
        }

        assertThat(grid.queue().totalSize() + counts().dead()).isZero();
        assertThat(counts().dropped()).isEqualTo(1);
        assertThat(cancel()).isEqualTo(NOT_FOUND);
    }

    @Test
    void aSupersededFollowerLeavesWithTheLeaseBeforeIt() {
        offer("b", SAME_KEY);
        offer("1", KEEP);
        DeliveryRef first = grid.receive(1).getFirst();
        grid.run(new DeliveryAction.Nack(grid.following(first, 1).getFirst(), 0, true, "a stored error"));
        assertThat(grid.following(first, 1)).hasSize(1);
        offer("2", KEEP);

        grid.run(new DeliveryAction.Nack(first, 0, true, "failed"));

        assertThat(grid.consume(9)).isEqualTo("b2");
    }

    @Test
    void aSuccessorIsNotCancelledForCertainWhileItsPredecessorRuns() {
        offerAndReceive("1");
        offer("2", REPLACE);

        assertThat(cancel()).isEqualTo(MAYBE_STARTED);
        assertThat(grid.queue().totalSize()).isEqualTo(1);
    }

    @Test
    void aReleaseOfASupersededLeaseStillHoldsItsKey() {
        grid = new FairGrid(FAIR);
        DeliveryRef running = offerAndReceive("1");
        offer("2", REPLACE);

        grid.run(new DeliveryAction.Release(running, 5 * SECOND));

        assertThat(grid.consume(9)).isEmpty();
        assertThat(consumeLater()).isEqualTo("2");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, SECOND})
    void aReplacementKeepsTheHoldOfItsKey(long delay) {
        grid = new FairGrid(FAIR);
        grid.run(new DeliveryAction.Release(offerAndReceive("1"), 5 * SECOND));

        grid.offerAs("2", REPLACE, delay);

        grid.pass(2 * SECOND);
        assertThat(grid.consume(9)).isEmpty();
        assertThat(consumeLater()).isEqualTo("2");
    }

    @Test
    void aReplacementKeepsTheTurnOfItsKey() {
        grid = new FairGrid(FAIR);
        offer("1", KEEP);
        grid.offer("x");

        offer("2", REPLACE);

        assertThat(grid.consume(9)).isEqualTo("2x");
    }

    @Test
    void everyOtherRemovalFreesTheId() {
        grid = new FairGrid(PLAIN.withCapacity(1).withFullPolicy(FullPolicy.DROP_OLDEST));
        List<Runnable> removals = List.of(
                () -> grid.run(new DeliveryAction.Reject(grid.receive(1).getFirst(), "failed")),
                () -> grid.run(new QueueAction.Poll("q", 1)),
                () -> grid.pass(10 * SECOND),
                () -> grid.offer("x"),
                () -> grid.run(new QueueAction.Clear("q")));
        for (Runnable removal : removals) {
            assertThat(offer("1", KEEP.withTimeToLive(Duration.ofSeconds(5))).verdict())
                    .isEqualTo(Verdict.DONE);

            removal.run();

            assertThat(current()).isZero();
            assertThat(cancel()).isEqualTo(NOT_FOUND);
        }
        assertThat(counts().dead()).isEqualTo(1);
    }

    @Test
    void aRedriveTakesAFreeIdForTheLowestSequence() {
        makeDeadLetter("1");
        makeDeadLetter("2");
        grid.offer("x");
        grid.run(new DeliveryAction.Reject(grid.receive(1).getFirst(), "failed"));

        assertThat(grid.run(new DeliveryAction.Redrive("q", 9))).isEqualTo(new Result.Count(2));

        assertThat(current()).isEqualTo(1);
        assertThat(((Result.Failed) grid.run(new ElementAction.Retry("q", 2))).message())
                .contains("has the job ID of element 1");
        assertThat(cancel()).isEqualTo(MAYBE_STARTED);
        assertThat(grid.run(new ElementAction.Retry("q", 2))).isEqualTo(new Result.Done());
        assertThat(grid.consume(9)).isEqualTo("2x");
    }

    @Test
    void aBulkRetrySkipsATakenId() {
        makeDeadLetter("1");
        makeDeadLetter("2");
        ReadOnlyQueue letters = grid.grid.state.deadLettersOf(grid.queue());
        List<ElementStore.Stamped> both = Stream.of(1L, 2L)
                .map(sequence -> new ElementStore.Stamped(sequence, ElementStamps.of(letters.record(sequence))))
                .toList();

        Result result = grid.run(
                new ElementAction.Bulk("q", letters.created(), ElementStore.Change.RETRY, "", both, List.of()));

        assertThat(result).isEqualTo(new Result.Count(1));
        assertThat(grid.consume(9)).isEqualTo("1");
    }

    @Test
    void aMoveTakesOnlyAFreeIdAndNoSupersededLease() {
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of("other", "bytes")));
        offerAndReceive("1");
        offer("2", KEEP);

        assertThat(((Result.Failed) move(1, "other")).message()).contains("replaced or cancelled");
        assertThat(move(2, "q")).isEqualTo(new Result.Count(3));
        assertThat(move(3, "other")).isEqualTo(new Result.Count(1));
        offer("4", KEEP);
        assertThat(((Result.Failed) move(4, "other")).message()).contains("has the job ID of element 1 of queue other");
        assertThat(current()).isEqualTo(4);
    }

    private Result move(long sequence, String target) {
        return grid.run(new ElementAction.Move(
                "q",
                grid.queue().created(),
                sequence,
                target,
                FairGrid.offerOf(KEEP, 0).body()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReturnedPollTakesOnlyAFreeId(boolean isTaken) throws IOException {
        offer("1", KEEP);
        grid.run(new QueueAction.Poll("q", 1));
        long poll = grid.grid.state.firstUnsettled(TestGrid.SESSION) - 1;
        if (isTaken) {
            grid.grid.execute(poll + 1, poll, FairGrid.offerOf(KEEP, 0));
        }
        grid.grid.state = StateCodecTest.read(StateCodecTest.write(grid.grid.state));

        grid.grid.execute(poll, poll, new ElementAction.ReturnPolled("q"));

        assertThat(current()).isEqualTo(isTaken ? 2 : 1);
        assertThat(grid.queue().totalSize()).isEqualTo(1);
        assertThat(counts().dropped()).isEqualTo(isTaken ? 1 : 0);
    }

    @Test
    void aRestoredElementBecomesADeadLetterIfItsIdIsTaken() {
        SavedElement saved = new SavedElement(
                FairGrid.offerOf(KEEP, 0).body(), 0, SECOND, false, RestoreAction.DEFAULT_TTL, null, null);

        assertThat(grid.run(new RestoreAction.AddElements("q", List.of(saved, saved, saved))))
                .isEqualTo(new Result.Count(2));

        assertThat(current()).isEqualTo(1);
        assertThat(counts().dead()).isEqualTo(2);
    }

    @Test
    void aDuplicateChangesNothingAndOnlyAnAdditionRemembersItsKey() {
        offer("1", REPLACE.withDeduplicationKey("first"));

        assertThat(offer("2", REPLACE.withDeduplicationKey("first")).verdict()).isEqualTo(Verdict.DUPLICATE);
        assertThat(offer("2", KEEP.withDeduplicationKey("second")).verdict()).isEqualTo(Verdict.KEPT);
        assertThat(grid.consume(9)).isEqualTo("1");
        assertThat(offer("3", KEEP.withDeduplicationKey("second")).verdict()).isEqualTo(Verdict.DONE);
    }

    @ParameterizedTest
    @EnumSource
    void aRefusedOfferChangesNothing(FullPolicy policy) {
        int size = FairGrid.offerOf(KEEP, 0).element().length();
        grid = new FairGrid(PLAIN.withFullPolicy(policy).with(DeliverySettings.UNSET.withCapacityBytes((long) size)));
        offer("1", KEEP);

        assertThat(offer("2", REPLACE.withHeader("too", "large")).verdict()).isEqualTo(Verdict.FULL);
        DeliveryRef running = grid.receive(1).getFirst();
        assertThat(offer("2", REPLACE).verdict()).isEqualTo(Verdict.FULL);

        grid.run(new DeliveryAction.Nack(running, 0, true, ""));
        assertThat(grid.consume(9)).isEqualTo("1");
    }

    @Test
    void thePartsOfAStepApplyInOrderAfterItsAcks() {
        DeliveryRef running = offerAndReceive("1");
        Action keep = FairGrid.offerOf(KEEP, 0);

        Result result = grid.run(new CompositeAction.Atomically(
                List.of(), List.of(cancellation(), keep, keep, cancellation(), keep, new DeliveryAction.Ack(running))));

        assertThat(result).isEqualTo(new Result.Step(Verdict.DONE, 0));
        assertThat(current()).isEqualTo(3);
        assertThat(grid.queue().totalSize()).isEqualTo(1);
    }

    @Test
    void aFailedStepCancelsNothing() {
        grid = new FairGrid(PLAIN.withCapacity(1));
        offer("1", KEEP);
        Action other = FairGrid.offerOf(SAME_KEY, 0);

        assertThat(grid.run(new CompositeAction.Atomically(List.of(), List.of(cancellation(), other, other))))
                .isEqualTo(new Result.Step(Verdict.FULL, 2));
        assertThat(grid.consume(9)).isEqualTo("1");
    }

    @Test
    void aBatchMayReplaceItsOwnElements() {
        Result result = grid.run(new CompositeAction.OfferEach(
                List.of(FairGrid.offerOf(KEEP, 0), FairGrid.offerOf(REPLACE, 0), FairGrid.offerOf(KEEP, 0))));

        assertThat(((Result.OfferedEach) result).offers())
                .containsExactly(
                        new Result.Offered(Verdict.DONE, 1),
                        new Result.Offered(Verdict.DONE, 2),
                        new Result.Offered(Verdict.KEPT, 2));
    }

    /** An entry with many offers changes its queue in place. */
    @Test
    void oneEntryWithManyOffersLeavesTheEarlierStateIntact() throws IOException {
        grid = new FairGrid(PLAIN.withCapacity(40).with(FAIR.withOption("key.capacity", "15")));
        Random random = new Random(1);
        for (int round = 0; round < 5; round++) {
            List<Action> calls = new ArrayList<>();
            for (int call = 0; call < 100; call++) {
                JobId job = JobId.of("key" + random.nextInt(3), "job" + random.nextInt(20));
                calls.add(
                        random.nextInt(20) == 0
                                ? new ElementAction.CancelJob("q", Envelope.digest(job))
                                : FairGrid.offerOf(OfferOptions.NONE.replacing(job), random.nextInt(2) * SECOND));
            }
            GridState before = grid.grid.state;
            GridState copy = StateCodecTest.read(StateCodecTest.write(before));
            long first = 1 + 100L * (round + 1);

            grid.grid.apply(
                    new Command.Batch(TestGrid.SESSION, first, first, List.of(), List.of(), Command.steps(calls)));

            assertThat(before.queues()).isEqualTo(copy.queues());
            grid.checkStored();
        }
        assertThat(grid.queue().totalSize()).isBetween(35L, 40L);
    }

    @Test
    void packedRecordsKeepTheirIds() {
        for (int i = 0; i < 3_000; i++) {
            offer("x", OfferOptions.NONE.keeping(JobId.of("job-" + i)));
        }
        for (int i = 0; i < 3_000; i += 7) {
            assertThat(offer("x", OfferOptions.NONE.keeping(JobId.of("job-" + i))))
                    .isEqualTo(new Result.Offered(Verdict.KEPT, i + 1));
        }
    }

    @Test
    void aTopicRefusesAJobId() {
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of(Names.ofTopic("news"), "bytes")));

        Result result = grid.run(new QueueAction.OfferWith(
                Names.ofTopic("news"), FairGrid.offerOf(KEEP, 0).body(), null, 0));

        assertThat(((Result.Failed) result).message()).contains("cannot have a job ID");
    }

    @Test
    void everyUseOfAnIdNeedsItsFeatureLevel() {
        QueueAction.OfferWith offer = FairGrid.offerOf(KEEP.withDeduplicationKey("key"), 0);
        SavedElement failed =
                new SavedElement(offer.body(), 1, 0, false, RestoreAction.DEFAULT_TTL, null, null, "an error");

        assertThat(List.<Action>of(
                        offer,
                        offer.withDuplicateOmitted(),
                        cancellation(),
                        new CompositeAction.OfferEach(List.of(offer)),
                        new CompositeAction.Atomically(List.of(), List.of(offer)),
                        new RestoreAction.AddElements("q", List.of(failed))))
                .allMatch(action -> action.level() == FeatureLevel.JOBS);
    }
}
