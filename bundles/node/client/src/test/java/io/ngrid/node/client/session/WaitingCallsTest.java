package io.ngrid.node.client.session;

import static io.ngrid.node.client.session.ProxyScript.errorOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeClosedException;
import io.ngrid.api.OperationTimeoutException;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.Response.RejectReason;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests calls that wait for an element or for free capacity [S5]. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WaitingCallsTest {
    private final ProxyScript script = new ProxyScript().connected();

    @Test
    void pollOfEmptyQueueWaitsForWakeAndProposesAgain() {
        CompletableFuture<GridClient.WriteResult> poll = script.pollWaiting(5_000);
        assertThat(script.sent()).containsExactly("write 1 floor 1 poll");
        script.empty(1);
        assertThat(script.sent()).containsExactly("interest elements 1");
        assertThat(script.proxy.waiters().get("q")).isEqualTo(1);
        script.wake(7);
        assertThat(script.sent()).containsExactly("write 2 floor 2 wake 7 poll", "interest elements 0");
        script.polled(2, "x");
        assertThat(poll.join().bodies()).hasSize(1);
        assertThat(script.proxy.waiters()).isEmpty();
    }

    /** [D5] Recovery adds the waiting calls again. */
    @Test
    void countsWaiterOnceAfterRecovery() {
        PendingWrite poll = script.pollWaiting(5_000);
        script.empty(1);
        script.recover();
        assertThat(poll).isNotDone();
        assertThat(script.proxy.waiters().get("q")).isEqualTo(1);
    }

    @Test
    void offerToAFullQueueWaitsForRoom() {
        CompletableFuture<GridClient.WriteResult> offer = script.offerWaiting("a", 5_000);
        script.full(1);
        assertThat(script.sent()).containsExactly("write 1 floor 1 offer a", "interest room 1");
        script.respond(new Response.Wake("q", true, 3));
        script.executed(2);
        assertThat(offer.join().result()).isEqualTo(new Result.Flag(true));
    }

    /** The next offer may need less capacity than the one that did not fit. */
    @Test
    void wakesNextOfferWhenFirstDoesNotFit() {
        CompletableFuture<GridClient.WriteResult> first = script.offerWaiting("a", 5_000);
        CompletableFuture<GridClient.WriteResult> second = script.offerWaiting("b", 5_000);
        script.full(1);
        script.full(2);
        script.respond(new Response.Wake("q", true, 3));
        script.full(3);
        script.respond(new Response.Wake("q", true, 4));
        script.executed(4);
        assertThat(first).isNotDone();
        assertThat(second.join().result()).isEqualTo(new Result.Flag(true));
    }

    @Test
    void takesAvailableElementImmediately() {
        CompletableFuture<GridClient.WriteResult> poll = script.pollWaiting(5_000);
        script.polled(1, "x");
        assertThat(poll.join().bodies()).hasSize(1);
        assertThat(script.sent()).containsExactly("write 1 floor 1 poll");
    }

    @Test
    void wakesLongestWaiterFirstEvenAfterEmptyPoll() {
        PendingWrite first = script.pollWaiting(5_000);
        PendingWrite second = script.pollWaiting(5_000);
        script.empty(1);
        script.empty(2);
        script.wake(1);
        script.executed(3, new Result.Polled(1, List.of()));
        assertThat(first).isNotDone();
        script.wake(2);
        script.polled(4, "x");
        assertThat(first).isCompleted();
        assertThat(second).isNotDone();
    }

    @Test
    void declinesWakeWithoutWaiter() {
        script.wake(7);
        assertThat(script.sent()).containsExactly("decline 7");
    }

    @Test
    void doesNotPollForCancelledCaller() {
        PendingWrite cancelled = script.pollWaiting(5_000);
        script.empty(1);
        script.sent();
        cancelled.cancel(false); // the event loop has not seen the cancellation yet
        script.wake(7);
        assertThat(script.sent()).containsExactly("decline 7", "interest elements 0");
        script.withdraw(cancelled);
        assertThat(script.proxy.pendingCount()).isZero();
    }

    @Test
    void removesWithdrawnCallFromWaitList() {
        PendingWrite poll = script.pollWaiting(5_000);
        script.empty(1);
        script.sent();
        script.withdraw(poll);
        assertThat(poll).isCancelled();
        assertThat(script.sent()).containsExactly("interest elements 0");
    }

    @Test
    void H02_expiredWaitReturnsEmptyResult() {
        CompletableFuture<GridClient.WriteResult> poll = script.pollWaiting(100);
        CompletableFuture<GridClient.WriteResult> offer = script.offerWaiting("a", 100);
        script.empty(1);
        script.full(2);
        script.sent();
        script.advanceMillis(100);
        assertThat(poll.join().result()).isEqualTo(new Result.Polled(0, List.of()));
        assertThat(offer.join().result()).isEqualTo(new Result.Flag(false));
        assertThat(script.sent()).containsExactlyInAnyOrder("interest elements 0", "interest room 0");
    }

    @Test
    void awaitsProposalInFlightWhenWaitExpires() {
        PendingWrite poll = script.pollWaiting(100);
        script.empty(1);
        script.wake(7);
        script.advanceMillis(500);
        assertThat(poll).isNotDone();
        script.polled(2, "x");
        assertThat(poll.join().bodies()).hasSize(1);
    }

    @Test
    void emptyPollAfterWaitExpiredCompletesCall() {
        PendingWrite poll = script.pollWaiting(100);
        script.empty(1);
        script.wake(7);
        script.advanceMillis(500);
        script.empty(2);
        assertThat(poll.join().bodies()).isEmpty();
    }

    @Test
    void unansweredProposalTimesOut() {
        PendingWrite poll = script.pollWaiting(100);
        script.advanceMillis(ProxyScript.TIMEOUT);
        assertThat(errorOf(poll)).isInstanceOf(OperationTimeoutException.class);
    }

    @Test
    void reportsWaitersToNewLeaderAndDropsOldWakes() {
        PendingWrite first = script.pollWaiting(5_000);
        script.pollWaiting(5_000);
        script.empty(1);
        script.empty(2);
        script.wake(7);
        script.sent();
        script.noLeader("gone");
        script.leader("n2");
        assertThat(script.sent())
                .containsExactly("open 1 start 5", "write 3 floor 3 resent poll", "interest elements 1");
        script.executed(3, new Result.Polled(1, List.of()));
        assertThat(script.sent()).containsExactly("interest elements 2");
        assertThat(first).isNotDone();
    }

    @Test
    void declinesWakeWhenItsProposalIsNeverSent() {
        PendingWrite poll = script.pollWaiting(5_000);
        script.empty(1);
        script.offer("a");
        script.reject(2, RejectReason.OVERLOADED); // blocks the queued writes
        script.wake(7);
        script.sent();
        script.withdraw(poll);
        assertThat(poll).isCancelled();
        assertThat(script.sent()).containsExactly("decline 7");
    }

    @Test
    void turnProposesNothingAndItsStepDeclinesAnUnusedWake() {
        PendingWrite turn = script.awaitTurn();
        assertThat(script.sent()).containsExactly("interest room 1");
        script.respond(new Response.Wake("q", true, 7));
        assertThat(turn).isCompleted();
        assertThat(script.sent()).containsExactly("interest room 0");

        script.offer("b");
        script.reject(1, RejectReason.OVERLOADED); // blocks the queued writes
        PendingWrite step = script.stepInTurn(turn);
        script.sent();
        script.withdraw(step);
        assertThat(script.sent()).containsExactly("decline 7");
    }

    @Test
    void closeFailsWaitingCalls() {
        PendingWrite poll = script.pollWaiting(5_000);
        script.empty(1);
        script.close();
        assertThat(errorOf(poll)).isInstanceOf(NodeClosedException.class);
    }
}
