package io.ngrid.amqp.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.VirtualLoop;
import io.ngrid.amqp.consume.Settler.Result;
import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.OverloadedException;
import io.ngrid.spi.gateway.Settlement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettlerTest {
    private static final long RETRY_MILLIS = 250;
    private static final Settlement.Result OVERLOADED = new Settlement.Result(false, new OverloadedException("busy"));
    private static final Settlement.Result UNANSWERED =
            new Settlement.Result(false, new OutcomeUnknownException("no answer"));

    private final ScriptedClient client = new ScriptedClient();
    private final VirtualLoop loop = client.loop;
    private final ScriptedNode node = new ScriptedNode();
    private final Leases leases = new Leases(client.connection(), node, node.feed(), () -> {});
    private final RefusedElements refused = new RefusedElements();
    private final Settler settler = new Settler(client.connection(), node, node.feed(), leases, refused);

    @Test
    void decisionsThatArriveTogetherShareABatchInTheirOrder() {
        var results = List.of(
                settler.ack(lease(7)),
                settler.reject(lease(6), "invalid"),
                settler.expire(lease(5)),
                settler.release(lease(4)),
                settler.lose(lease(3), "gone"),
                settler.interrupt(lease(2), Duration.ZERO, "closed"),
                settler.fail(lease(1), Duration.ZERO, "failed"));
        loop.advance(0);
        assertThat(node.lastCall().content())
                .containsExactly("ACK 7", "REJECT 6", "EXPIRE 5", "RELEASE 4", "LOSE 3", "INTERRUPT 2", "FAIL 1");
        assertThat(leases.size()).as("leases that are still renewed").isEqualTo(7);
        assertThat(leases.unfinished()).isZero();

        answer(ScriptedNode.APPLIED);
        assertThat(results).allMatch(result -> result.getNow(Result.UNKNOWN) == Result.APPLIED);
        assertThat(leases.size()).isZero();
    }

    @Test
    void failureCarriesItsBackoffAndNamesTheHolder() {
        var _ = settler.fail(lease(1), Duration.ofSeconds(4), "failed");
        loop.advance(0);
        Settlement sent = node.lastCall().settlements().get(0);
        assertThat(sent.delay()).hasSeconds(4);
        assertThat(sent.reason()).isEqualTo("failed [AMQP client shop (user shop, connection amqp-1@a)]");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, NGridNode.MAX_PARTS, NGridNode.MAX_PARTS + 1, 2 * NGridNode.MAX_PARTS + 1})
    void batchHasALimit(int count) {
        IntStream.range(0, count).forEach(i -> settler.ackWithNext(lease(i)));
        var all = settler.all();
        for (int left = count; left > 0; left -= NGridNode.MAX_PARTS) {
            loop.advance(0);
            assertThat(all).isNotDone();
            assertThat(node.lastCall().settlements()).hasSize(Math.min(left, NGridNode.MAX_PARTS));
            assertThat(node.lastCall().mayWait()).isFalse();
            answer(ScriptedNode.APPLIED);
        }
        assertThat(all).isCompleted();
    }

    @Test
    void urgentDecisionsFlushAHeldBatchOnce() {
        holdBatch();
        settler.ackWithNext(lease(2));
        assertThat(node.flushes).isZero();

        var _ = List.of(settler.ack(lease(3)), settler.ack(lease(4)));
        assertThat(node.flushes).isOne();
        answer(ScriptedNode.APPLIED);
        assertThat(node.lastCall().mayWait()).isFalse();
    }

    @Test
    void manyWaitingAcknowledgementsFlushAHeldBatch() {
        holdBatch();
        IntStream.range(0, Grid.MAX_QUICK).forEach(i -> settler.ackWithNext(lease(2 + i)));
        assertThat(node.flushes).isZero();
        settler.ackWithNext(lease(1_000));
        assertThat(node.flushes).isOne();
        answer(ScriptedNode.APPLIED);
        assertThat(node.lastCall().mayWait()).isTrue();
    }

    @Test
    void waitingCallerPreventsHoldingUntilAllIsSettled() {
        holdBatch();
        settler.ackWithNext(lease(2));
        var all = settler.all();
        assertThat(node.flushes).isOne();
        answer(ScriptedNode.APPLIED);
        assertThat(node.lastCall().mayWait()).isFalse();
        answer(ScriptedNode.APPLIED);
        assertThat(all).isCompleted();

        assertThat(settler.all()).isCompleted();
        holdBatch();
    }

    @Test
    void failedBatchIsNotFlushedWhileItWaitsForItsRetry() {
        holdBatch();
        answer(OVERLOADED);
        assertThat(settler.all()).isNotDone();
        loop.advance(RETRY_MILLIS);
        assertThat(node.flushes).isZero();
        assertThat(node.lastCall().mayWait()).isFalse();
    }

    @Test
    void acknowledgementInATemporaryQueueIsAwaitedOnlyForAGroup() {
        node.queueName = "temporary:replies";
        settler.ackWithNext(lease(1));
        assertThat(settler.all()).isCompleted();
        settler.ackWithNext(leaseInGroup(2));
        assertThat(settler.all()).isNotDone();
    }

    @Test
    void onlyFailedDecisionsAreRepeatedAndLaterOnesWait() {
        var first = List.of(settler.ack(lease(1)), settler.ack(lease(2)));
        loop.advance(0);
        node.lastCall().results().complete(List.of(ScriptedNode.APPLIED, OVERLOADED));
        var later = settler.release(lease(3));
        loop.advance(RETRY_MILLIS - 1);
        assertThat(node.calls).hasSize(1);

        loop.advance(1);
        answer(ScriptedNode.APPLIED);
        assertThat(node.settlements()).containsExactly("ACK 1", "ACK 2", "ACK 2", "RELEASE 3");
        assertThat(first).allMatch(CompletableFuture::isDone);
        assertThat(later).isNotDone();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void endedLeaseIsUnknownOnlyIfAnEarlierAttemptMayHaveEndedIt(boolean unanswered) {
        var ack = settler.ack(lease(1));
        var release = settler.release(lease(2));
        failAndRetry(unanswered ? UNANSWERED : OVERLOADED);
        failAndRetry(OVERLOADED);
        answer(ScriptedNode.LEASE_ENDED);
        assertThat(ack).isCompletedWithValue(unanswered ? Result.UNKNOWN : Result.STALE);
        assertThat(release).isCompletedWithValue(Result.APPLIED);
    }

    @Test
    void retriesLastForTheConnectionAndOneMoreLease() {
        long retriesPerLease = ScriptedClient.CONFIG.get(AmqpSettings.LEASE).toMillis() / RETRY_MILLIS;
        var ack = settler.ack(lease(1));
        LongStream.range(0, 3 * retriesPerLease).forEach(i -> failAndRetry(UNANSWERED));
        client.open = false;
        LongStream.range(1, retriesPerLease).forEach(i -> failAndRetry(UNANSWERED));
        assertThat(ack).isNotDone();

        answer(UNANSWERED);
        assertThat(ack).isCompletedWithValue(Result.UNKNOWN);
        assertThat(leases.close()).isCompleted();
    }

    @Test
    void closedNodeIsRetriedUntilTheServerCloses() {
        var closed = new Settlement.Result(false, new NodeClosedException("closed"));
        var ack = settler.ack(lease(1));
        failAndRetry(closed);
        client.serverClosing = true;
        answer(closed);
        assertThat(ack).isCompletedWithValue(Result.UNKNOWN);
    }

    @Test
    void permanentFailureDoesNotBlockLaterDecisions() {
        var first = settler.ack(lease(1));
        loop.advance(0);
        var second = settler.ack(lease(2));
        node.lastCall().results().completeExceptionally(new IllegalStateException("broken"));
        answer(ScriptedNode.APPLIED);
        assertThat(first).isCompletedWithValue(Result.UNKNOWN);
        assertThat(second).isCompletedWithValue(Result.APPLIED);
    }

    @Test
    void returnedMessageTakesTheLaterOnesOfItsGroupAlong() {
        List<Lease> group = LongStream.range(0, 6).mapToObj(this::leaseInGroup).toList();
        var _ = settler.release(group.get(1));
        var later = List.of(settler.ack(group.get(2)), settler.reject(group.get(3), ""), settler.expire(group.get(4)));
        settler.ackWithNext(group.get(5));
        settler.ackWithNext(group.get(0));
        answer(ScriptedNode.APPLIED);
        assertThat(node.settlements())
                .containsExactly("RELEASE 1", "RELEASE 2", "RELEASE 3", "RELEASE 4", "RELEASE 5", "ACK 0");
        assertThat(later).allMatch(result -> result.getNow(Result.UNKNOWN) == Result.STALE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyARejectedDeadLetterIsKeptFromItsLink(boolean deadLetter) {
        node.holdsDeadLetters = deadLetter;
        var _ = settler.reject(lease(1), "invalid");
        assertThat(refused.contains(1)).isEqualTo(deadLetter);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void eachDecisionIsAppliedOnceAndReportedInOrder(int seed) {
        Random random = new Random(seed);
        List<Long> applied = new ArrayList<>();
        List<Long> reported = new ArrayList<>();
        long decided = 0;
        for (int step = 0; step < 1_000; step++) {
            if (step < 500 && random.nextBoolean()) {
                long sequence = decided++;
                var result = random.nextBoolean() ? settler.ack(lease(sequence)) : settler.release(lease(sequence));
                var _ = result.thenRun(() -> reported.add(sequence));
            } else if (node.isSettling()) {
                List<Settlement.Result> results = new ArrayList<>();
                for (Settlement settlement : node.lastCall().settlements()) {
                    boolean succeeds = random.nextInt(4) > 0;
                    results.add(succeeds ? ScriptedNode.APPLIED : UNANSWERED);
                    if (succeeds) {
                        applied.add(settlement.delivery().sequence());
                    }
                }
                node.lastCall().results().complete(results);
            }
            if (random.nextBoolean()) {
                loop.advance(random.nextInt(300));
            }
        }
        assertThat(reported).isEqualTo(LongStream.range(0, decided).boxed().toList());
        assertThat(applied.stream().sorted().toList()).isEqualTo(reported);
        assertThat(leases.size()).isZero();
    }

    private Lease lease(long sequence) {
        return leases.add(Stubs.delivery(sequence, null), 1);
    }

    private Lease leaseInGroup(long sequence) {
        return leases.add(Stubs.delivery(sequence, "group"), 1);
    }

    private void holdBatch() {
        settler.ackWithNext(lease(1));
        loop.advance(0);
        assertThat(node.lastCall().mayWait()).isTrue();
    }

    private void answer(Settlement.Result result) {
        loop.advance(0);
        node.answer(result);
        loop.advance(0);
    }

    private void failAndRetry(Settlement.Result failure) {
        answer(failure);
        loop.advance(RETRY_MILLIS);
    }
}
