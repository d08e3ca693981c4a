package io.ngrid.node.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.OperationTimeoutException;
import io.ngrid.spi.FeatureLevel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A polled element reaches its caller or the dead letters. */
class AbandonedPollsTest {
    private final OneNodeGrid grid = new OneNodeGrid();
    private final ClusterQueue<String> queue = grid.queue("q");

    @AfterEach
    void close() {
        grid.close();
    }

    private void fill(int level) {
        grid.raise(level);
        queue.offerAll(List.of("a", "b", "c"));
    }

    /** Makes a call, and returns when the leader has its request but has not answered. */
    private <T> T inFlight(Supplier<T> call) {
        grid.silence(true);
        long writes = grid.count(Request.Write.class);
        T result = call.get();
        await().until(() -> grid.count(Request.Write.class) > writes);
        return result;
    }

    private void assertRedriveGives(String... elements) {
        grid.silence(false);
        await().until(() -> queue.redrive(10) > 0);
        assertThat(queue).containsExactly(elements);
    }

    @Test
    void a_sent_poll_cannot_be_cancelled() {
        fill(FeatureLevel.LATEST);
        var one = inFlight(queue::pollAsync);
        var batch = queue.pollBatchAsync(2);
        assertThat(one.cancel(true)).isFalse();
        assertThat(batch.cancel(false)).isFalse();
        grid.silence(false);
        assertThat(one.join()).isEqualTo("a");
        assertThat(batch.join()).containsExactly("b", "c");
    }

    @ParameterizedTest
    @ValueSource(ints = {FeatureLevel.DELIVERIES - 1, FeatureLevel.LATEST})
    void elements_that_arrive_after_orTimeout_become_dead_letters(int level) {
        fill(level);
        var batch = inFlight(() -> queue.pollBatchAsync(2)).orTimeout(1, TimeUnit.MILLISECONDS);
        assertThatThrownBy(batch::join).hasCauseInstanceOf(TimeoutException.class);
        assertRedriveGives("c", "a", "b");
    }

    @Test
    void an_unclaimed_dead_letter_stays_a_dead_letter() throws Exception {
        fill(FeatureLevel.LATEST);
        queue.receive(Duration.ZERO, Duration.ofMinutes(1)).orElseThrow().reject("no");
        ClusterQueue<String> letters = grid.queue("q.dlq");
        assertThat(letters).containsExactly("a");
        assertThat(inFlight(letters::pollAsync).complete("fallback")).isTrue();
        assertRedriveGives("b", "c", "a");
    }

    @Test
    void a_poll_that_times_out_before_it_is_sent_takes_nothing() {
        fill(FeatureLevel.LATEST);
        grid.loseLeader();
        queue.pollAsync().completeExceptionally(new TimeoutException());
        grid.findLeader();
        assertThat(queue).containsExactly("a", "b", "c");
    }

    private void timeOutBlockingPoll() {
        fill(FeatureLevel.LATEST);
        grid.silence(true);
        grid.expireUnansweredCalls(true);
        assertThatThrownBy(queue::poll).isInstanceOf(OperationTimeoutException.class);
        grid.expireUnansweredCalls(false);
    }

    @Test
    void an_element_that_arrives_after_the_operation_timeout_becomes_a_dead_letter() {
        timeOutBlockingPoll();
        assertRedriveGives("b", "c", "a");
    }

    @Test
    void the_next_leader_supplies_an_element_whose_response_was_lost() {
        timeOutBlockingPoll();
        grid.executeWithoutResponding();
        grid.loseLeader();
        grid.findLeader();
        assertRedriveGives("b", "c", "a");
    }

    @Test
    void the_next_leader_does_not_execute_a_poll_that_has_timed_out() {
        timeOutBlockingPoll();
        grid.loseLeader();
        grid.findLeader();
        grid.silence(false);
        assertThat(queue).containsExactly("a", "b", "c");
    }
}
