package io.ngrid.runtime.worker.core;

import static io.ngrid.runtime.worker.core.ScriptedWorker.MILLI;
import static io.ngrid.runtime.worker.core.ScriptedWorker.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.runtime.Growth;
import io.ngrid.runtime.LimitedPrefetch;
import io.ngrid.runtime.QueueTraits;
import io.ngrid.runtime.Standing;
import io.ngrid.runtime.worker.core.Agent.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A worker for batches of three, which wait for a minute. */
class BatchesTest {
    private final ScriptedWorker worker = new ScriptedWorker(ConsumerSettings.DEFAULT, 3, 60 * SECOND);

    private void inspect(String elements, Standing first, Growth growth) {
        worker.expect(worker.receiver, "inspect " + elements);
        worker.core.inspected(worker.receiver, first, growth, worker.now);
    }

    @Test
    void aFailedReceiveDoesNotEndTheWait() {
        worker.prefetch(1);
        inspect("1", Standing.HELD, Growth.POSSIBLE);
        worker.expect(worker.receiver, "receive 2 for 10");
        worker.core.receiveFailed(worker.receiver, 0);
        worker.expect(worker.receiver, "wait 100");
        worker.expect(worker.handler, "wait");
        worker.now = 100 * MILLI;
        worker.prefetch(2, 3);
        worker.start(worker.handler, "1 2 3");
    }

    @ParameterizedTest
    @EnumSource(names = {"REMOVED", "EXPIRED"})
    void theLossOfAnElementDoesNotEndTheWait(Standing standing) {
        worker.prefetch(1, 2);
        inspect("1 2", standing, Growth.POSSIBLE);
        if (standing == Standing.EXPIRED) {
            worker.expect(worker.receiver, "release 1");
            worker.confirm(1);
        }
        inspect("2", Standing.HELD, Growth.POSSIBLE);
        worker.prefetch(3, 4);
        worker.start(worker.handler, "2 3 4");
    }

    @Test
    void aBacklogOfKeysEndsEveryWaitUntilItIsGone() {
        List<Integer> thresholds = new ArrayList<>();
        int element = 0;
        for (Growth growth :
                List.of(Growth.KEY_BACKLOG, Growth.KEY_BACKLOG, Growth.AFTER_THIS_BATCH, Growth.KEY_BACKLOG)) {
            worker.prefetch(++element);
            thresholds.add(((Effect.Inspect) worker.core.next(worker.receiver, 0)).keyBacklog());
            worker.core.inspected(worker.receiver, Standing.HELD, growth, 0);
            worker.expect(worker.receiver, "wait");
            worker.start(worker.handler, "" + element);
            worker.finish(Verdict.SETTLED);
            worker.expect(worker.handler, "wait");
        }
        assertThat(thresholds).containsExactly(3, 1, 1, 3);
    }

    @Test
    void theBatchOfAReceiverWhoseCodecHangsIsReleased() {
        worker.prefetch(1, 2);
        inspect("1 2", Standing.HELD, Growth.POSSIBLE);
        worker.expect(worker.receiver, "receive 1 for 10");
        worker.core.retire(worker.receiver);
        worker.expect(worker.timer, "release 1 2");
    }

    @Test
    void aBatchThatOutlastsACloseIsNotRenewedButReleasedWhenItReturns() {
        worker.prefetch(1, 2, 3);
        worker.start(worker.handler, "1 2 3");
        worker.core.close();
        worker.core.stopRenewing(worker.handler);
        assertThat(worker.timerAt(10 * SECOND)).startsWith("wait");
        worker.core.batchFailed(worker.handler, List.of(worker.element(1), worker.element(2), worker.element(3)), 0);
        worker.expect(worker.handler, "release 1 2 3");
    }

    @Test
    void aBatchThatCannotGrowStarts() {
        worker.prefetch(1);
        inspect("1", Standing.HELD, Growth.AFTER_THIS_BATCH);
        worker.expect(worker.receiver, "wait");
        worker.start(worker.handler, "1");
    }

    @Test
    void aBatchWaitsForOtherDeliveriesOnlyBriefly() {
        worker.prefetch(1);
        inspect("1", Standing.HELD, Growth.AFTER_OTHER_DELIVERIES);
        worker.now = Batches.MAX_STALL_NANOS;
        worker.prefetch();
        inspect("1", Standing.HELD, Growth.AFTER_OTHER_DELIVERIES);
        worker.expect(worker.receiver, "wait");
        worker.start(worker.handler, "1");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 6})
    void afterAFailureASlowWorkerHoldsOneElementUntilItMeetsAnother(int prefetch) {
        ScriptedWorker sick = new ScriptedWorker(ConsumerSettings.DEFAULT.withPrefetch(prefetch), 3, 0);
        sick.prefetch(IntStream.rangeClosed(1, 3 + prefetch).toArray());
        sick.start(sick.handler, "1 2 3");
        sick.core.batchFailed(sick.handler, List.of(sick.element(1), sick.element(3)), 0);
        sick.expect(sick.handler, prefetch == 0 ? "release 1 3" : "release 1 3 4 5 6 7 8 9");
        sick.confirm(IntStream.rangeClosed(1, 3 + prefetch).toArray());
        for (int suspect : List.of(1, 3)) {
            sick.expect(sick.handler, "wait");
            sick.expect(sick.receiver, "receive 1 for 30000");
            sick.deliver(sick.receiver, suspect);
            sick.start(sick.handler, "" + suspect);
            sick.expect(sick.receiver, "wait");
            sick.now += SECOND;
            sick.finish(Verdict.SETTLED);
        }
        sick.expect(sick.handler, "wait");
        sick.prefetch(4);
        sick.expect(sick.receiver, "receive 2 for 0");
        sick.deliver(sick.receiver, 5, 6);
        sick.start(sick.handler, "4 5 6");
    }

    @Test
    void afterAFailureAFastWorkerPrefetchesTheElementsUntilACallHangs() {
        ScriptedWorker fast = new ScriptedWorker(ConsumerSettings.DEFAULT.withPrefetch(6), 6, 0);
        fast.prefetch(1, 2, 3, 4, 5, 6);
        fast.start(fast.handler, "1 2 3 4 5 6");
        fast.core.batchFailed(
                fast.handler,
                IntStream.rangeClosed(1, 6).mapToObj(fast::element).toList(),
                0);
        fast.expect(fast.handler, "release 1 2 3 4 5 6");
        fast.confirm(1, 2, 3, 4, 5, 6);
        for (int suspect = 1; suspect <= 3; suspect++) {
            fast.expect(fast.handler, "wait");
            fast.prefetch(suspect);
            fast.start(fast.handler, "" + suspect);
            fast.finish(Verdict.SETTLED);
        }
        fast.expect(fast.handler, "wait");
        fast.expect(fast.receiver, "receive 3 for 30000");
        fast.deliver(fast.receiver, 4, 5, 6);
        fast.start(fast.handler, "4");

        assertThat(fast.timerAt(500 * MILLI)).startsWith("wait");
        assertThat(fast.timerAt(1_000 * MILLI)).startsWith("wait");
        assertThat(fast.timerAt(1_500 * MILLI)).isEqualTo("release 5 6");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSecondElementOfAKeyReplacesTheFirstUnlessTheDeliveryIsWrapped(boolean isWrapped) {
        worker.key = "a";
        worker.isWrapped = isWrapped;
        worker.prefetch(1);
        inspect("1", Standing.HELD, Growth.UNKNOWN);
        worker.prefetch(2);
        worker.expect(worker.receiver, isWrapped ? "release 2" : "release 1");
        worker.expect(worker.handler, isWrapped ? "check 1" : "wait");
    }

    @Test
    void nothingIsPrefetchedWhileAHandlerFillsItsOwnBatch() {
        ScriptedWorker one = new ScriptedWorker(ConsumerSettings.DEFAULT.withPrefetch(4), 2, 60 * SECOND);
        one.traits = new QueueTraits(LimitedPrefetch.Limit.NONE, false, false, false, true, true, false);
        one.prefetch(1, 2);
        one.start(one.handler, "1 2");
        one.core.batchFailed(one.handler, List.of(one.element(1)), 0);
        one.expect(one.handler, "release 1");
        one.confirm(1);
        one.expect(one.handler, "wait");
        one.prefetch(1);
        one.start(one.handler, "1");
        one.finish(Verdict.DONE);
        one.expect(one.handler, "ack 1 with next");
        one.core.sent(one.handler);
        one.expect(one.handler, "receive 1 for 0");
        one.deliver(one.handler, 3);
        one.expect(one.handler, "await 1");
        one.core.settled(one.handler, Outcome.DONE, 0);
        one.expect(one.receiver, "wait");

        one.expect(one.handler, "inspect 3");
        one.core.inspected(one.handler, Standing.HELD, Growth.POSSIBLE, 0);
        one.expect(one.handler, "receive 1 for 10");
        one.deliver(one.handler, 4);
        one.start(one.handler, "3 4");
        one.expect(one.receiver, "receive 4 for 30000");
    }

    @Test
    void aLargeReceiveLeavesOneSuspectPerIdleHandler() {
        Agent second = new Agent(Role.HANDLER);
        worker.prefetch(1, 2, 3);
        worker.start(worker.handler, "1 2 3");
        worker.expect(second, "wait");
        worker.expect(worker.receiver, "receive 3 for 30000");
        worker.core.batchFailed(worker.handler, List.of(worker.element(1), worker.element(2), worker.element(3)), 0);
        worker.expect(worker.handler, "release 1 2 3");
        worker.expect(worker.handler, "wait");
        worker.confirm(1, 2, 3);

        worker.deliver(worker.receiver, 1, 2, 3);
        worker.expect(worker.receiver, "release 3");
        worker.start(second, "1");
        worker.start(worker.handler, "2");
        assertThat(worker.next(worker.receiver)).isEqualTo("wait");
    }
}
