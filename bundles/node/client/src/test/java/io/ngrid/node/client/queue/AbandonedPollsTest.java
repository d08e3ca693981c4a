package io.ngrid.node.client.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.OperationTimeoutException;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.rpc.Request;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Every polled element either reaches its caller or becomes a dead letter. */
class AbandonedPollsTest {
    private final OneNodeGrid grid = new OneNodeGrid();
    private final ClusterQueue<String> queue = grid.queue("q");

    @AfterEach
    void close() {
        grid.close();
    }

    private void fill() {
        queue.offerAll(List.of("a", "b", "c"));
    }

    /** Starts a call, and returns once the leader has received its request but not answered it. */
    private <T> T inFlight(Supplier<T> call) {
        grid.silence(true);
        long writes = grid.count(Request.Write.class);
        T result = call.get();
        await().until(() -> grid.count(Request.Write.class) > writes);
        return result;
    }

    private void assertQueueAfterRedrive(String... elements) {
        grid.silence(false);
        await().until(() -> queue.redrive(10) > 0);
        assertThat(queue).containsExactly(elements);
    }

    @Test
    void sentPollCannotBeCancelled() {
        fill();
        var one = inFlight(queue::pollAsync);
        var batch = queue.pollBatchAsync(2);
        assertThat(one.cancel(true)).isFalse();
        assertThat(batch.cancel(false)).isFalse();
        grid.silence(false);
        assertThat(one.join()).isEqualTo("a");
        assertThat(batch.join()).containsExactly("b", "c");
    }

    @Test
    void elementsArrivingAfterOrTimeoutBecomeDeadLetters() {
        fill();
        var batch = inFlight(() -> queue.pollBatchAsync(2)).orTimeout(1, TimeUnit.MILLISECONDS);
        assertThatThrownBy(batch::join).hasCauseInstanceOf(TimeoutException.class);
        assertQueueAfterRedrive("c", "a", "b");
    }

    @Test
    void unclaimedDeadLetterStaysDeadLetter() throws Exception {
        fill();
        queue.receive(Duration.ZERO, Duration.ofMinutes(1)).orElseThrow().reject("no");
        ClusterQueue<String> letters = grid.queue("q.dlq");
        assertThat(letters).containsExactly("a");
        assertThat(inFlight(letters::pollAsync).complete("fallback")).isTrue();
        assertQueueAfterRedrive("b", "c", "a");
    }

    @Test
    void pollTimingOutBeforeItIsSentRemovesNothing() {
        fill();
        grid.loseLeader();
        queue.pollAsync().completeExceptionally(new TimeoutException());
        grid.restoreLeader();
        assertThat(queue).containsExactly("a", "b", "c");
    }

    private void timeOutBlockingPoll() {
        fill();
        grid.silence(true);
        grid.expireUnansweredCalls(true);
        assertThatThrownBy(queue::poll).isInstanceOf(OperationTimeoutException.class);
        grid.expireUnansweredCalls(false);
    }

    @Test
    void elementArrivingAfterOperationTimeoutBecomesDeadLetter() {
        timeOutBlockingPoll();
        assertQueueAfterRedrive("b", "c", "a");
    }

    @Test
    void nextLeaderSuppliesElementWhoseResponseWasLost() {
        timeOutBlockingPoll();
        grid.executeWithoutResponding();
        grid.loseLeader();
        grid.restoreLeader();
        assertQueueAfterRedrive("b", "c", "a");
    }

    @Test
    void nextLeaderDoesNotExecuteTimedOutPoll() {
        timeOutBlockingPoll();
        grid.loseLeader();
        grid.restoreLeader();
        grid.silence(false);
        assertThat(queue).containsExactly("a", "b", "c");
    }
}
