package io.ngrid.runtime.worker.core;

import static io.ngrid.runtime.worker.core.ScriptedWorker.MILLI;
import static io.ngrid.runtime.worker.core.ScriptedWorker.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeliveryId;
import io.ngrid.runtime.LeaseTimer;
import io.ngrid.runtime.LimitedPrefetch;
import io.ngrid.runtime.QueueTraits;
import io.ngrid.runtime.Standing;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No element overtakes a buffered or released one, or the hold of its key. */
class ReceivesTest {
    private static final QueueTraits BACKLOG =
            new QueueTraits(LimitedPrefetch.Limit.NONE, true, false, false, true, true, false);

    private final ScriptedWorker worker = new ScriptedWorker(ConsumerSettings.DEFAULT.withPrefetch(5));

    @Test
    void overdueElementsAreReleasedWithTheReceiveThatBeganBefore() {
        ScriptedWorker auto = new ScriptedWorker(ConsumerSettings.DEFAULT.withAutoPrefetch());
        for (int i = 1; i <= 10; i++) { // fast calls raise the prefetch
            auto.prefetch(i);
            auto.start(auto.handler, "" + i);
            auto.finish(Verdict.SETTLED);
            auto.expect(auto.handler, "wait");
        }
        auto.prefetch(11, 12, 13);
        auto.start(auto.handler, "11");
        assertThat(auto.next(auto.receiver)).startsWith("receive");
        assertThat(auto.timerAt(100 * MILLI)).startsWith("wait");
        assertThat(auto.timerAt(200 * MILLI)).startsWith("wait");
        assertThat(auto.timerAt(300 * MILLI)).isEqualTo("release 12 13");
        auto.deliver(auto.receiver, 14);
        auto.expect(auto.receiver, "release 14");

        auto.traits = BACKLOG;
        auto.finish(Verdict.DONE);
        auto.expect(auto.handler, "ack 11");
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSED", "LEASE_ENDED"})
    void anElementThatCannotStartIsReleasedWithAllLaterOnes(Standing standing) {
        worker.prefetch(1, 2);
        worker.expect(worker.receiver, "receive 4 for 30000");
        worker.expect(worker.handler, "check 1");
        assertThat(worker.core.checked(worker.handler, List.of(standing), 0))
                .isEqualTo(standing == Standing.PAUSED ? 0 : 2);
        worker.expect(worker.handler, "release 1 2");
        worker.deliver(worker.receiver, 3);
        worker.expect(worker.receiver, "release 3");
        worker.expect(worker.receiver, "wait 100");

        worker.now = 100 * MILLI;
        worker.confirm(1, 3);
        worker.expect(worker.receiver, "confirm 2");
        worker.confirm(2);
        assertThat(worker.next(worker.receiver)).startsWith("receive");
    }

    @Test
    void aHandlerWithoutPrefetchReceivesWithItsAcknowledgement() {
        ScriptedWorker plain = new ScriptedWorker(ConsumerSettings.DEFAULT);
        plain.traits = BACKLOG;
        plain.prefetch(1);
        plain.start(plain.handler, "1");
        plain.finish(Verdict.DONE);
        plain.expect(plain.handler, "ack 1 with next");
        plain.core.sent(plain.handler);
        plain.expect(plain.handler, "receive 1 for 0");
        plain.deliver(plain.handler, 2);
        plain.expect(plain.handler, "await 1");
        plain.core.settled(plain.handler, Outcome.DONE, 0);
        plain.start(plain.handler, "2");
        plain.expect(plain.receiver, "wait");
    }

    @Test
    void aStrictQueueLeavesOneElementOfAReceive() {
        worker.expect(worker.receiver, "receive 6 for 30000");
        worker.core.received(worker.receiver, List.of(element(1), element(2)), QueueTraits.UNKNOWN, false, 0);
        worker.expect(worker.receiver, "read order");
        worker.core.orderRead(worker.receiver, true, 0);
        worker.expect(worker.receiver, "release 2");
        worker.start(worker.handler, "1");
    }

    private static Element element(int sequence) {
        return new Element(new DeliveryId(1, sequence, 1), 1, null, false, 0, new LeaseTimer(30 * SECOND, 0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHoldReleasesTheElementsOfItsKeyThatWereReceivedBeforeIt(boolean answeredFirst) {
        worker.traits = BACKLOG;
        worker.key = "a";
        worker.prefetch(1, 2);
        worker.key = "b";
        worker.prefetch(3);
        worker.start(worker.handler, "1");
        assertThat(worker.next(worker.receiver)).startsWith("receive");

        KeyHold hold = new KeyHold("a", SECOND);
        worker.core.holdRequested(hold);
        if (answeredFirst) {
            worker.core.holdAnswered(hold);
        }
        worker.key = "a";
        worker.deliver(worker.receiver, 4);
        worker.expect(worker.receiver, "release 2 4");
        worker.finish(Verdict.SETTLED);
        worker.start(worker.handler, "3");
    }

    @Test
    void aReceiveThatOutlastsAHoldKeepsItsElements() {
        worker.expect(worker.receiver, "receive 6 for 30000");
        KeyHold hold = new KeyHold("a", SECOND);
        worker.core.holdRequested(hold);
        worker.core.holdAnswered(hold);
        worker.now = SECOND;
        worker.key = "a";
        worker.deliver(worker.receiver, 1);
        worker.start(worker.handler, "1");
    }
}
