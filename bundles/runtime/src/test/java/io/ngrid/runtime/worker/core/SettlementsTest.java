package io.ngrid.runtime.worker.core;

import static io.ngrid.runtime.worker.core.ScriptedWorker.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.runtime.LimitedPrefetch;
import io.ngrid.runtime.QueueTraits;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SettlementsTest {
    private void acknowledge(ScriptedWorker worker, Agent agent, String elements, Outcome outcome) {
        worker.expect(agent, "ack " + elements);
        worker.core.sent(agent);
        worker.expect(agent, "await " + elements);
        worker.core.settled(agent, outcome, worker.now);
    }

    @Test
    void acknowledgementsAreCollectedWhileOneIsInFlight() {
        ScriptedWorker worker = new ScriptedWorker(ConsumerSettings.DEFAULT.withPrefetch(3));
        worker.traits = new QueueTraits(LimitedPrefetch.Limit.NONE, false, false, false, false, false, true);
        worker.prefetch(1, 2, 3, 4);
        worker.start(worker.handler, "1");
        worker.finish(Verdict.DONE);
        worker.expect(worker.acknowledger, "ack 1");
        worker.core.sent(worker.acknowledger);
        worker.expect(worker.acknowledger, "await 1");
        for (String element : List.of("2", "3")) {
            worker.start(worker.handler, element);
            worker.finish(Verdict.DONE);
        }
        worker.start(worker.handler, "4");
        worker.core.settled(worker.acknowledger, Outcome.DONE, 0);

        worker.core.close();
        acknowledge(worker, worker.acknowledger, "2 3", Outcome.DONE);
        worker.expect(worker.acknowledger, "stop");
        worker.finish(Verdict.DONE);
        acknowledge(worker, worker.handler, "4", Outcome.DONE);
        worker.expect(worker.handler, "stop");
    }

    @Test
    void aFailedGroupIsSeparatedAndEachRepeatedUntilTheWorkerGivesUp() {
        ScriptedWorker worker = new ScriptedWorker(ConsumerSettings.DEFAULT, 2, 0);
        worker.prefetch(1, 2);
        worker.start(worker.handler, "1 2");
        worker.finish(Verdict.DONE, Verdict.DONE);
        acknowledge(worker, worker.handler, "1 2", Outcome.STALE);
        worker.expect(worker.handler, "ack 1 with next");
        worker.core.sent(worker.handler);
        worker.expect(worker.handler, "ack 2");
        worker.core.sent(worker.handler);
        worker.expect(worker.handler, "await 1");
        worker.core.settled(worker.handler, Outcome.STALE, 0);
        worker.expect(worker.handler, "await 2");
        worker.core.settled(worker.handler, Outcome.UNKNOWN, 0);
        worker.expect(worker.handler, "wait 100");
        worker.now = 100 * MILLI;
        acknowledge(worker, worker.handler, "2", Outcome.NOT_EXECUTED);
        worker.expect(worker.handler, "wait 200");
        assertThat(worker.core.isSettled(null)).isFalse();

        worker.core.giveUp();
        worker.expect(worker.handler, "give up 2");
        assertThat(worker.core.isSettled(null)).isTrue();
    }

    @Test
    void onlyConsecutiveFirstRefusalsPauseTheWorker() {
        ScriptedWorker worker = new ScriptedWorker(ConsumerSettings.DEFAULT);
        assertThat(IntStream.rangeClosed(1, 9).mapToLong(element -> pauseAfter(worker, element, Verdict.REFUSED)))
                .containsExactly(0L, 0L, 0L, 100L, 200L, 400L, 800L, 1_000L, 1_000L);
        assertThat(pauseAfter(worker, 1, Verdict.REFUSED)).isZero();
        assertThat(pauseAfter(worker, 10, Verdict.UNFINISHED)).isZero();
        assertThat(pauseAfter(worker, 11, Verdict.SETTLED)).isZero();
        assertThat(pauseAfter(worker, 12, Verdict.REFUSED)).isZero();
    }

    private static long pauseAfter(ScriptedWorker worker, int element, Verdict verdict) {
        worker.prefetch(element);
        worker.start(worker.handler, "" + element);
        worker.finish(verdict);
        if (verdict != Verdict.SETTLED) {
            worker.expect(worker.handler, "back off " + element);
            worker.core.settled(worker.handler, Outcome.DONE, worker.now);
        }
        String wait = worker.next(worker.handler);
        long millis = wait.equals("wait") ? 0 : Long.parseLong(wait.substring("wait ".length()));
        worker.now += millis * MILLI;
        worker.expect(worker.handler, "wait");
        return millis;
    }
}
