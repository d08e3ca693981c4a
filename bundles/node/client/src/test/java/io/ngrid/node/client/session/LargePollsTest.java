package io.ngrid.node.client.session;

import static io.ngrid.node.client.session.ProxyScript.errorOf;
import static io.ngrid.node.client.session.ProxyScript.session;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.OperationTimeoutException;
import io.ngrid.api.OverloadedException;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.Response;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Polls whose elements are too large for the heap [S3]. */
class LargePollsTest {
    private static final Result RETURNED = new Result.Polled(1, List.of());

    private final ProxyScript script = new ProxyScript();

    @BeforeEach
    void connect() {
        script.maxPolledBytes = 500;
        script.connected();
    }

    private void parts(long sequence, int count) {
        for (int from = 0; from < count; from++) {
            script.respond(new Response.Part(session(1), sequence, from, List.of(new byte[100])));
        }
    }

    private void lastPart(long sequence, Long... elements) {
        script.respond(new Response.Executed(
                session(1), sequence, new Result.Polled(1, List.of(elements)), List.of(new byte[100])));
    }

    private void runOutOfMemory() {
        script.recover();
        script.leader("n3");
    }

    private void assertReturnIsSent() {
        script.advanceMillis(100);
        assertThat(script.sent()).last().asString().endsWith("resent return");
    }

    @Test
    void aPollFailsOnlyAfterItsElementsHaveReturned() {
        PendingWrite poll = script.poll();
        parts(1, 3);
        assertReturnIsSent();
        assertThat(poll.parts.bytes()).isZero();

        parts(1, 3);
        lastPart(1, 1L, 2L, 3L, 4L);
        script.leader("n2");
        assertReturnIsSent();
        assertThat(poll).isNotDone();

        script.executed(1, RETURNED);
        assertThat(errorOf(poll))
                .isInstanceOf(OverloadedException.class)
                .hasMessageContaining("have returned to queue q");
    }

    @Test
    void aBlockingPollMayBeTwiceAsLarge() {
        PendingWrite poll = script.pollWaiting(5_000);
        parts(1, 5);
        lastPart(1, 1L, 2L, 3L, 4L, 5L, 6L);

        assertThat(poll.join().bodies()).hasSize(6);
    }

    @Test
    void aWaitingPollDoesNotTakeTheReturnForAnEmptyQueue() {
        PendingWrite poll = script.pollWaiting(5_000);
        parts(1, 6);
        script.executed(1, RETURNED);

        assertThat(errorOf(poll)).isInstanceOf(OverloadedException.class);
    }

    @Test
    void theReturnContinuesAfterTheTimeout() {
        PendingWrite poll = script.poll();
        parts(1, 3);
        script.advanceMillis(ProxyScript.TIMEOUT + 1);
        assertThat(errorOf(poll)).isInstanceOf(OperationTimeoutException.class);

        script.leader("n2");
        assertReturnIsSent();
    }

    @Test
    void concurrentPollsShareTheLimit() {
        PendingWrite first = script.poll();
        PendingWrite second = script.poll();
        parts(1, 2);
        parts(2, 1);
        lastPart(1, 1L, 2L, 3L);
        script.executed(2, RETURNED);

        assertThat(first.join().bodies()).hasSize(3);
        assertThat(errorOf(second)).isInstanceOf(OverloadedException.class);
    }

    @Test
    void aFullHeapReturnsABatchBelowTheLimit() {
        var _ = script.poll();
        parts(1, 1);

        runOutOfMemory();

        assertReturnIsSent();
    }
}
