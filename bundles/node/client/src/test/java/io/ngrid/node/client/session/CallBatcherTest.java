package io.ngrid.node.client.session;

import static io.ngrid.node.client.session.ProxyScript.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which calls are held, so that they can be sent in one batch. */
class CallBatcherTest {
    private static final long LATENCY = MILLI / 2;
    private static final long PAUSE = MILLI / 20;

    private final ProxyScript script = new ProxyScript();
    private final Map<Integer, PendingWrite> last = new HashMap<>();
    private long sequence;

    @BeforeEach
    void threeThreadsAreBusy() {
        script.connected();
        makeBusy(3);
    }

    /** Lets threads 1 to n call in a tight loop. No call is pending afterwards. */
    private void makeBusy(int threads) {
        for (int i = 0; i < 100 || last.values().stream().anyMatch(call -> !call.isDone()); i++) {
            for (int thread = 1; thread <= threads; thread++) {
                if (i < 100 && (!last.containsKey(thread) || last.get(thread).isDone())) {
                    offer(thread);
                }
            }
            script.advanceNanos(LATENCY);
            answer(script.sent().size());
            script.advanceNanos(PAUSE);
        }
    }

    private void offer(int... threads) {
        for (int thread : threads) {
            last.put(thread, script.offerBy(thread));
        }
    }

    private void answer(int calls) {
        for (int i = 0; i < calls; i++) {
            script.executed(++sequence);
        }
    }

    private static String by(int thread) {
        return " offer by " + thread;
    }

    private List<String> sent() {
        return script.sent().stream()
                .map(request -> request.substring(request.indexOf(" offer")))
                .toList();
    }

    @Test
    void sendsBatchWhenLastExpectedThreadCalls() {
        offer(1, 2);
        assertThat(sent()).isEmpty();
        offer(3);
        assertThat(sent()).containsExactly(by(1), by(2), by(3));
    }

    @Test
    void callThatJoinsTheNextIsSentWithIt() {
        var _ = script.offerWithNextBy(9);
        script.advanceNanos(CallBatcher.GAP_NANOS);
        assertThat(sent()).isEmpty();
        offer(9);
        assertThat(sent()).containsExactly(by(9), by(9));
    }

    @Test
    void callThatJoinsTheNextIsSentAloneIfNoneFollows() {
        var _ = script.offerWithNextBy(9);
        script.advanceMillis(1);
        assertThat(sent()).containsExactly(by(9));
    }

    @Test
    void joinedCallsOfBusyThreadsShareOneBatch() {
        for (int round = 0; round < 20; round++) {
            for (int thread = 1; thread <= 3; thread++) {
                var _ = script.offerWithNextBy(thread);
                assertThat(sent()).isEmpty();
                offer(thread);
            }
            assertThat(sent()).containsExactly(by(1), by(1), by(2), by(2), by(3), by(3));
            script.advanceNanos(LATENCY);
            answer(6);
            script.advanceNanos(PAUSE);
        }
    }

    @Test
    void waitsBrieflyAndOnlyOnceForLateThread() {
        offer(1, 2);
        script.advanceNanos(CallBatcher.GAP_NANOS - 1);
        assertThat(sent()).isEmpty();
        script.advanceNanos(1);
        assertThat(sent()).containsExactly(by(1), by(2));
        script.advanceNanos(LATENCY);
        answer(2);
        offer(1, 2);
        assertThat(sent()).containsExactly(by(1), by(2));
    }

    @Test
    void callMadeWhileOthersAreInFlightJoinsTheirNextBatch() {
        offer(1, 2);
        script.advanceNanos(CallBatcher.GAP_NANOS);
        assertThat(sent()).hasSize(2);
        offer(3);
        script.advanceNanos(LATENCY / 2);
        assertThat(sent()).isEmpty();
        answer(2);
        assertThat(sent()).isEmpty();
        offer(2, 1);
        assertThat(sent()).containsExactly(by(3), by(2), by(1));
    }

    @Test
    void stopsWaitingForSlowResponse() {
        offer(1, 2);
        script.advanceNanos(CallBatcher.GAP_NANOS);
        assertThat(sent()).hasSize(2);
        offer(3);
        script.advanceMillis(1);
        assertThat(sent()).containsExactly(by(3));
        script.executed(sequence + 3);
        offer(3);
        assertThat(sent())
                .as("the next call is not delayed by the same slow call")
                .containsExactly(by(3));
    }

    @Test
    void callOfOccasionalCallerFlushesBatch() {
        offer(1, 9);
        assertThat(sent()).containsExactly(by(1), by(9));
        offer(9);
        assertThat(sent()).as("a second call while the first is in flight").containsExactly(by(9));
    }

    @Test
    void stopsHoldingThreadsThatSlowDown() {
        for (int i = 0; i < 10; i++) {
            offer(1, 2);
            script.advanceNanos(i < 5 ? CallBatcher.GAP_NANOS : 0);
            assertThat(sent()).as("calls sent in round " + i).hasSize(2);
            script.advanceNanos(LATENCY);
            answer(2);
            script.advanceMillis(2);
        }
        offer(1);
        assertThat(sent()).containsExactly(by(1));
    }

    @Test
    void sendsWokenPollImmediately() {
        PendingWrite poll = script.pollWaiting(1_000);
        script.empty(++sequence);
        offer(1, 2);
        script.sent();
        script.wake(7);
        assertThat(script.sent())
                .filteredOn(request -> request.endsWith("wake 7 poll"))
                .hasSize(1);
        assertThat(poll).isNotDone();
    }

    @Test
    void waitingForElementsDoesNotCountAsLatency() {
        for (int i = 0; i < 200; i++) {
            PendingWrite poll = script.pollWaiting(1_000);
            script.advanceMillis(1);
            script.empty(++sequence);
            script.advanceMillis(10);
            script.wake(i + 1);
            script.polled(++sequence, "a");
            assertThat(poll).isCompleted();
        }
        script.sent();
        stopsHoldingThreadsThatSlowDown();
    }

    @Test
    void sendsLargeElementsImmediately() {
        assertThat(script.offerOfBytes((int) CallBatcher.FULL_BATCH_BYTES, 1)).isNotDone();
        assertThat(script.sent()).hasSize(1);
    }

    @Test
    void sendsFullBatchImmediately() {
        makeBusy(CallBatcher.FULL_BATCH_CALLS + 1);
        for (int thread = 1; thread < CallBatcher.FULL_BATCH_CALLS; thread++) {
            offer(thread);
        }
        assertThat(sent()).isEmpty();
        offer(CallBatcher.FULL_BATCH_CALLS);
        assertThat(sent()).hasSize(CallBatcher.FULL_BATCH_CALLS);
    }
}
