package io.ngrid.node.client.session;

import static io.ngrid.node.client.session.ProxyScript.errorOf;
import static io.ngrid.node.client.session.ProxyScript.session;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OperationTimeoutException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.PermissionDeniedException;
import io.ngrid.api.SessionExpiredException;
import io.ngrid.api.StorageFullException;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.Response.RejectReason;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ClientProxyTest {
    private final ProxyScript script = new ProxyScript();

    // ---- session and sequences [S1]

    @Test
    void sendsNoWritesBeforeSessionIsOpen() {
        CompletableFuture<?> a = script.offer("a");
        script.leader("n3");
        CompletableFuture<?> b = script.offer("b");
        assertThat(script.sent()).containsExactly("open 1 start 5");
        script.respond(new Response.Opened(session(1)));
        assertThat(script.sent()).containsExactly("write 1 floor 1 offer a", "write 2 floor 1 offer b");
        script.executed(1);
        script.executed(2);
        assertThat(a).isCompleted();
        assertThat(b).isCompleted();
        assertThat(script.proxy.pendingCount()).isZero();
    }

    @Test
    void completesLocallyAppliedWriteWithoutResponse() {
        script.connected();
        PendingWrite offer = script.offer("a");
        PendingWrite poll = script.poll();
        script.applied(2, 1, new Result.Flag(true));
        assertThat(offer).as("another session").isNotDone();
        script.applied(1, 1, new Result.Flag(true));
        assertThat(offer).isCompletedWithValue(new GridClient.WriteResult(new Result.Flag(true), List.of()));
        script.executed(1); // the leader's response arrives later
        script.polled(2, "a");
        assertThat(poll).isCompleted();
    }

    @Test
    void failsUnexecutedCallsImmediatelyWhenOutOfService() {
        script.connected();
        PendingWrite sent = script.offer("a");
        script.noLeader("lost");
        PendingWrite waiting = script.offer("b");
        PendingRead read = script.size();
        script.proxy.outOfService("node-1 is out of service: its disk failed", 0);
        assertThat(sent).as("it may have been executed").isNotDone();
        for (PendingCall<?> failed : List.of(waiting, read, script.offer("c"))) {
            assertThat(ProxyScript.errorOf(failed))
                    .isInstanceOf(NotExecutedException.class)
                    .hasMessage("not executed: node-1 is out of service: its disk failed");
        }
        script.leader("n2");
        PendingWrite later = script.offer("d");
        assertThat(later).isNotDone();
    }

    @Test
    void resendsRejectedOrLostOpen() {
        script.leader("n3");
        script.reject(0, RejectReason.NO_QUORUM);
        script.sent();
        script.advanceMillis(100);
        assertThat(script.sent()).containsExactly("open 1 start 5");
        script.advanceMillis(999);
        assertThat(script.sent()).isEmpty();
        script.advanceMillis(1);
        assertThat(script.sent()).containsExactly("open 1 start 5");
    }

    @Test
    void requestCarriesFloorAndSettledSequences() {
        script.connected();
        script.offer("a");
        script.offer("b");
        script.offer("c");
        script.executed(2);
        script.executed(3);
        script.sent();
        script.offer("d");
        assertThat(script.sent()).containsExactly("write 4 floor 1 closed [2, 3] offer d");
        script.executed(1);
        script.offer("e");
        assertThat(script.sent()).containsExactly("write 5 floor 4 offer e");
    }

    @Test
    void windowHolds1008WritesAndQueuesTheRest() {
        script.connected();
        for (int i = 1; i <= 1010; i++) {
            script.offer("" + i);
        }
        assertThat(script.sent()).hasSize(1008).last().isEqualTo("write 1008 floor 1 offer 1008");
        script.executed(2);
        assertThat(script.sent()).as("the floor has not moved").isEmpty();
        script.executed(1);
        assertThat(script.sent()).containsExactly("write 1009 floor 3 offer 1009", "write 1010 floor 3 offer 1010");
    }

    @Test
    void windowHoldsEightMebibytesOrOneLargerWrite() {
        script.connected();
        script.offerOfBytes(5 << 20);
        script.offerOfBytes(5 << 20);
        script.offerOfBytes(9 << 20);
        assertThat(script.sent()).hasSize(1);
        script.executed(1);
        assertThat(script.sent()).hasSize(1);
        script.executed(2);
        assertThat(script.sent()).hasSize(1);
    }

    @Test
    void readsHaveSeparateLimitOfEightMebibytesOrOneLargerRead() {
        script.connected();
        PendingRead first = script.get(3 << 20);
        PendingRead second = script.get(3 << 20);
        PendingRead third = script.get(3 << 20);
        script.get(9 << 20);
        script.offer("a");
        assertThat(script.sent()).hasSize(3).last().isEqualTo("write 1 floor 1 offer a");
        script.withdraw(first);
        assertThat(script.sent()).as("the third").hasSize(1);
        script.withdraw(second);
        assertThat(script.sent()).isEmpty();
        script.withdraw(third);
        assertThat(script.sent()).hasSize(1);
    }

    // ---- leaders and connections [S3]

    @Test
    void resendsUnansweredCallsToNewLeaderInOrder() {
        script.connected();
        script.offer("a");
        script.poll();
        script.size();
        script.offer("c");
        script.executed(1);
        script.sent();
        script.noLeader("n3 is gone");
        script.offer("d");
        assertThat(script.sent()).isEmpty();
        script.leader("n2");
        assertThat(script.sent())
                .containsExactly(
                        "open 1 start 5",
                        "write 2 floor 2 resent poll",
                        "write 3 floor 2 resent offer c",
                        "read 3 after 2",
                        "write 4 floor 2 offer d");
    }

    @Test
    void H34_retryKeepsItsSequenceUntilTheDeadline() {
        CompletableFuture<?> offer = offerToSixLeaders();

        script.advanceMillis(ProxyScript.TIMEOUT / 2 - 1);
        assertThat(offer).isNotDone();
        script.advanceMillis(1);
        assertThat(errorOf(offer)).isInstanceOf(OutcomeUnknownException.class);
        script.sent();
        script.leader("n5");
        assertThat(script.sent()).noneMatch(request -> request.contains("offer"));
    }

    @Test
    void H34_retriedWriteCompletesAlthoughItIsAnsweredTwice() {
        CompletableFuture<?> offer = offerToSixLeaders();

        script.executed(1);
        script.executed(1);
        assertThat(offer).isCompleted();
    }

    /** Takes half of the call's timeout. */
    private CompletableFuture<?> offerToSixLeaders() {
        script.connected();
        CompletableFuture<?> offer = script.offer("a");
        assertThat(script.sent()).containsExactly("write 1 floor 1 offer a");
        for (int i = 0; i < 5; i++) {
            script.advanceMillis(ProxyScript.TIMEOUT / 10);
            script.leader("n" + i);
            assertThat(script.sent())
                    .filteredOn(request -> request.contains("offer"))
                    .containsExactly("write 1 floor 1 resent offer a");
        }
        return offer;
    }

    static List<DeliveryAction.Leasing> receives() {
        return List.of(
                new DeliveryAction.Receive("q", 2, 1_000),
                new DeliveryAction.ReceiveChosen("q", List.of(8L, 9L), 1_000),
                new DeliveryAction.ReceiveFollowing("q", List.of(new DeliveryRef("q", 1, 6, 32)), 2, 1_000));
    }

    /** An invalid poll would get the stored result with its expired leases [Q9]. */
    @ParameterizedTest
    @MethodSource("receives")
    void asksForTheOutcomeOfARefusedReceiveWithAReceive(DeliveryAction.Leasing receive) {
        script.connected();
        script.receive(receive);
        script.leader("n2");
        script.sent();
        script.reject(1, RejectReason.STORAGE_FULL);
        script.advanceMillis(100);
        assertThat(script.sent()).containsExactly("write 1 floor 1 resent invalid receive");
    }

    @ParameterizedTest
    @MethodSource("receives")
    void releasesElementsOfTimedOutReceive(DeliveryAction.Leasing receive) {
        script.connected();
        PendingWrite inTime = script.receive(receive);
        script.received(1, 7);
        script.received(1, 7); // the response to another attempt
        assertThat(inTime).isCompleted();
        PendingWrite late = script.receive(receive);
        script.advanceMillis(ProxyScript.TIMEOUT);
        assertThat(errorOf(late)).isInstanceOf(OutcomeUnknownException.class);
        script.sent();
        script.received(2, 8, 9);
        assertThat(script.sent())
                .containsExactly("write 3 floor 3 release 8 receipt 33", "write 4 floor 3 release 9 receipt 33");
        script.received(2, 8, 9);
        assertThat(script.sent()).isEmpty();
    }

    @Test
    void ignoresLateResponsesAndThoseOfOtherSessions() {
        script.connected();
        script.executed(1);
        script.gap(1, 1);
        script.reject(1, RejectReason.OVERLOADED);
        script.empty(1);
        script.respond(new Response.Settled(session(1), 1));
        script.respond(new Response.SessionUnknown(session(7), 1));
        script.respond(new Response.Answered(1, new Answer.Count(1), List.of()));
        script.respond(new Response.NotAnswered(1, RejectReason.NOT_LEADER, ""));
        assertThat(script.sent()).isEmpty();
        CompletableFuture<?> offer = script.offer("a");
        script.respond(new Response.Executed(session(7), 1, new Result.Flag(true), List.of()));
        assertThat(offer).isNotDone();
    }

    @Test
    void resendsFromStartOfGap() {
        script.connected();
        script.offer("a");
        script.offer("b");
        script.offer("c");
        script.executed(1);
        script.sent();
        script.gap(3, 2);
        assertThat(script.sent()).containsExactly("write 2 floor 2 resent offer b", "write 3 floor 2 resent offer c");
    }

    @Test
    void coalescesGapResponsesWithOneCause() {
        script.connected();
        for (int i = 1; i <= 100; i++) {
            script.offer("" + i);
        }
        script.sent();
        for (int millisBetweenResponses : List.of(0, 1, 30)) {
            for (int i = 2; i <= 100; i++) {
                script.gap(i, 1);
                script.advanceMillis(millisBetweenResponses);
            }
            script.advanceMillis(1_000);
            assertThat(script.sent()).as("one resend of each write").hasSize(100);
        }
    }

    @Test
    void waitsBeforeFillingAGapAgain() {
        script.connected();
        script.offer("a");
        script.offer("b");
        script.gap(2, 1);
        script.sent();
        script.gap(2, 1);
        script.advanceMillis(24);
        assertThat(script.sent()).isEmpty();
        script.advanceMillis(1);
        assertThat(script.sent()).hasSize(2);
        script.advanceMillis(1_000);
        assertThat(script.sent()).isEmpty();
    }

    @Test
    void fillsGapAlthoughFormerLeaderHasNotAnswered() {
        script.connected();
        script.offer("a");
        script.offer("b");
        script.leader("other");
        script.sent();
        script.gap(2, 1);
        assertThat(script.sent()).containsExactly("write 1 floor 1 resent offer a", "write 2 floor 1 resent offer b");
    }

    @Test
    void resendsOnlyTheRejectedWriteIfItsRejectionOvertakesAGap() {
        script.connected();
        script.offer("a");
        script.offer("b");
        script.offer("c");
        script.gap(2, 1);
        script.sent();
        script.reject(3, RejectReason.OVERLOADED);
        script.gap(3, 1);
        script.advanceMillis(1_000);
        assertThat(script.sent()).containsExactly("write 3 floor 1 resent offer c");

        script.gap(3, 2);
        assertThat(script.sent()).containsExactly("write 2 floor 1 resent offer b", "write 3 floor 1 resent offer c");
    }

    // ---- not executed [S4]

    @Test
    void retriesRejectedWriteWithSameSequenceAndBackoff() {
        script.connected();
        script.offer("a");
        script.sent();
        long waited = 0;
        List<Long> times = new ArrayList<>();
        script.reject(1, RejectReason.OVERLOADED);
        for (int i = 0; i < 1_000 && times.size() < 7; i++) {
            script.advanceMillis(5);
            waited += 5;
            if (!script.sent().isEmpty()) {
                times.add(waited);
                waited = 0;
                script.reject(1, RejectReason.OVERLOADED);
            }
        }
        assertThat(times).containsExactly(25L, 50L, 100L, 200L, 400L, 400L, 400L);
    }

    @Test
    void resendsRejectedWritesInOrderBeforeNewOnes() {
        script.connected();
        script.offer("a");
        script.offer("b");
        script.reject(1, RejectReason.OVERLOADED);
        script.reject(2, RejectReason.OVERLOADED);
        script.sent();
        script.offer("c");
        assertThat(script.sent()).isEmpty();
        script.advanceMillis(25);
        assertThat(script.sent())
                .containsExactly(
                        "write 1 floor 1 resent offer a", "write 2 floor 1 resent offer b", "write 3 floor 1 offer c");
    }

    @Test
    void timedOutRejectedWriteDoesNotBlockLaterWrites() {
        script.connected().offer("a", 200);
        for (int pause : new int[] {25, 50, 100, 30}) {
            script.reject(1, RejectReason.OVERLOADED);
            script.sent();
            script.advanceMillis(pause);
        }
        script.offer("b");
        assertThat(script.sent()).singleElement().asString().contains("b");
    }

    @Test
    void H34_reportsNotExecutedOnlyIfEveryAttemptWasRejected() {
        script.connected();
        CompletableFuture<?> rejected = script.offer("a", 1_000);
        CompletableFuture<?> unknown = script.offer("b", 1_000);
        script.noLeader("n3 is gone");
        script.leader("n2");
        // Each write had two attempts. Both attempts of a are rejected, but only the second of b.
        script.reject(1, RejectReason.NO_QUORUM);
        script.reject(1, RejectReason.NO_QUORUM);
        script.reject(2, RejectReason.NO_QUORUM);
        script.noLeader("n2 is gone, too");
        script.advanceMillis(999);
        assertThat(errorOf(rejected)).isInstanceOf(NoQuorumException.class).hasMessageContaining("n2 is gone, too");
        assertThat(unknown).isNotDone();
        script.advanceMillis(1);
        assertThat(errorOf(unknown)).isInstanceOf(OperationTimeoutException.class);
    }

    @Test
    void rejectReasonDeterminesExceptionType() {
        for (RejectReason reason : RejectReason.values()) {
            ProxyScript fresh = new ProxyScript().connected();
            CompletableFuture<?> offer = fresh.offer("a", 20);
            fresh.reject(1, reason);
            fresh.advanceMillis(19);
            assertThat(errorOf(offer))
                    .hasMessageContaining("rejected by the leader")
                    .isInstanceOf(
                            switch (reason) {
                                case NOT_LEADER, NO_QUORUM -> NoQuorumException.class;
                                case OVERLOADED -> OverloadedException.class;
                                case CLOSED -> NodeClosedException.class;
                                case STORAGE_FULL -> StorageFullException.class;
                                case DENIED -> PermissionDeniedException.class;
                            });
        }
    }

    /** [D3] Otherwise a node's polls would queue up after its offers, and nothing would free space. */
    @Test
    void failsImmediatelyOnFullStorageUnlessPossiblyExecuted() {
        script.connected();
        CompletableFuture<?> offer = script.offer("a", 20);
        script.reject(1, RejectReason.STORAGE_FULL);
        assertThat(errorOf(offer)).isInstanceOf(StorageFullException.class);
        CompletableFuture<?> unknown = script.offer("b", 20);
        script.noLeader("n2 is gone");
        script.connected();
        script.reject(2, RejectReason.STORAGE_FULL);
        assertThat(unknown).isNotDone();
    }

    /** [Q16] Repeating it would hold up the node's other writes, including lock renewals, until its timeout. */
    @Test
    void rejectedWriteThatMayHaveBeenExecutedAsksForItsOutcome() {
        script.connected();
        CompletableFuture<?> lost = script.offer("a");
        CompletableFuture<?> executed = script.offer("b");
        CompletableFuture<?> receive = script.receive();
        script.noLeader("n2 is gone");
        script.connected();

        for (int sequence = 1; sequence <= 3; sequence++) {
            script.reject(sequence, RejectReason.STORAGE_FULL);
        }
        script.advanceMillis(25);

        assertThat(script.sent())
                .containsExactly(
                        "write 1 floor 1 resent invalid poll",
                        "write 2 floor 1 resent invalid poll",
                        "write 3 floor 1 resent invalid receive");
        script.executed(1, new Result.Failed(Result.Reason.UNKNOWN_NAME, "no such queue"));
        script.executed(2);
        script.executed(3, new Result.Failed(Result.Reason.BAD_COMMAND, "a receive of 0 elements"));
        assertThat(errorOf(lost)).isInstanceOf(StorageFullException.class);
        assertThat(executed).isCompleted();
        assertThat(errorOf(receive)).isInstanceOf(StorageFullException.class);
    }

    @Test
    void H02_reportsMissingLeaderWithinTimeout() {
        script.noLeader("only n1 of n1, n2, n3 is up");
        CompletableFuture<?> write = script.offer("a", 100);
        CompletableFuture<?> read = script.size(100);
        CompletableFuture<?> poll = script.pollWaiting(1);
        script.advanceMillis(94);
        assertThat(write).isNotDone();
        script.advanceMillis(1);
        assertThat(errorOf(write)).isInstanceOf(NoQuorumException.class).hasMessageContaining("only n1 of n1, n2");
        assertThat(errorOf(read)).isInstanceOf(NoQuorumException.class);
        script.advanceMillis(10_000 - 95);
        assertThat(errorOf(poll)).isInstanceOf(NoQuorumException.class);
        assertThat(script.proxy.pendingCount()).isZero();
    }

    @Test
    void H02_unansweredCallTimesOutAndClosesItsSequence() {
        script.connected();
        CompletableFuture<?> offer = script.offer("a", 1_000);
        CompletableFuture<?> read = script.size(1_000);
        script.advanceMillis(999);
        assertThat(offer).isNotDone();
        script.advanceMillis(1);
        assertThat(errorOf(offer)).isInstanceOf(OperationTimeoutException.class);
        assertThat(errorOf(read))
                .isInstanceOf(OperationTimeoutException.class)
                .hasMessageEndingWith("within the 1000 ms that remained of the call's timeout");
        script.offer("b");
        assertThat(script.sent()).last().isEqualTo("write 2 floor 2 offer b");
    }

    @Test
    void reportsFullWindowAsOverload() {
        script.connected();
        for (int i = 1; i <= 1_024; i++) {
            script.offer("" + i);
        }
        CompletableFuture<?> late = script.offer("late", 100);
        script.advanceMillis(100);
        assertThat(errorOf(late)).isInstanceOf(OverloadedException.class);
    }

    @Test
    void reportsUnopenedSessionAsNoQuorum() {
        script.leader("n3");
        CompletableFuture<?> a = script.offer("a", 100);
        script.advanceMillis(100);
        assertThat(errorOf(a)).isInstanceOf(NoQuorumException.class).hasMessageContaining("n3");
        script.reject(0, RejectReason.OVERLOADED);
        CompletableFuture<?> b = script.offer("b", 100);
        script.advanceMillis(100);
        assertThat(errorOf(b)).isInstanceOf(OverloadedException.class);
    }

    // ---- settled operations

    @Test
    void acceptsReadEmptyForOnlyAttempt() {
        script.connected();
        CompletableFuture<GridClient.WriteResult> poll = script.poll();
        script.empty(1);
        assertThat(poll.join().bodies()).isEmpty();
    }

    @Test
    void H34_ignoresReadEmptyForResentPoll() {
        script.connected();
        CompletableFuture<GridClient.WriteResult> poll = script.poll();
        script.leader("n2");
        script.sent();
        script.empty(1);
        assertThat(poll).isNotDone();
        script.advanceMillis(25);
        assertThat(script.sent()).containsExactly("write 1 floor 1 resent poll");
        script.polled(1, "x");
        assertThat(poll.join().bodies()).hasSize(1);
    }

    @Test
    void assemblesLargeResultFromParts() {
        script.connected();
        CompletableFuture<GridClient.WriteResult> poll = script.poll();
        byte[] a = {1};
        byte[] b = {2};
        byte[] c = {3};
        Result.Polled polled = new Result.Polled(1, List.of(7L, 8L, 9L));
        script.respond(new Response.Part(session(1), 1, 0, List.of(a)));
        script.leader("n2"); // the rest is lost with the connection
        script.respond(new Response.Part(session(1), 1, 1, List.of(b)));
        script.respond(new Response.Part(session(1), 1, 0, List.of(a)));
        script.respond(new Response.Part(session(1), 1, 1, List.of(b)));
        script.sent();
        script.respond(new Response.Executed(session(1), 1, polled, List.of(c)));
        assertThat(poll.join().bodies()).containsExactly(a, b, c);
        CompletableFuture<GridClient.WriteResult> cut = script.poll();
        script.sent();
        script.respond(new Response.Part(session(1), 2, 1, List.of(b)));
        script.respond(new Response.Executed(session(1), 2, polled, List.of(c)));
        assertThat(cut).isNotDone();
        script.advanceMillis(25);
        assertThat(script.sent()).as("requests the result again").containsExactly("write 2 floor 2 resent poll");
    }

    @Test
    void ignoresAFormerLeadersResultAfterItHasReturnedAnElement() {
        script.connected();
        CompletableFuture<GridClient.WriteResult> poll = script.poll();
        byte[] kept = {2};
        script.respond(new Response.Unreadable(session(1), 1, List.of(7L)));
        script.respond(new Response.Executed(
                session(1), 1, new Result.Polled(1, List.of(7L, 8L)), List.of(new byte[1], kept)));
        assertThat(poll).isNotDone();
        Result amended = new Result.Polled(1, List.of(Result.Polled.RETURNED, 8L));
        script.respond(new Response.Executed(session(1), 1, amended, List.of(new byte[0], kept)));
        assertThat(poll.join().bodies()).containsExactly(kept);
        assertThat(poll.join().result().elements()).containsExactly(8L);
    }

    @Test
    void reportsSettledOperationAsOutcomeUnknown() {
        script.connected();
        CompletableFuture<?> offer = script.offer("a");
        script.respond(new Response.Settled(session(1), 1));
        assertThat(errorOf(offer)).isInstanceOf(OutcomeUnknownException.class);
    }

    @Test
    void sessionExpiryFailsSentWritesAndMovesTheRestToNewSession() {
        script.connected();
        List<CompletableFuture<?>> sent = new ArrayList<>();
        for (int i = 1; i <= 1008; i++) {
            sent.add(script.offer("" + i));
        }
        CompletableFuture<?> unsent = script.offer("unsent");
        CompletableFuture<?> read = script.size();
        script.sent();
        script.respond(new Response.SessionUnknown(session(1), 1));
        assertThat(sent).allSatisfy(call -> assertThat(errorOf(call)).isInstanceOf(SessionExpiredException.class));
        assertThat(script.sent()).containsExactly("open 2 start 5");
        script.respond(new Response.SessionUnknown(session(1), 2));
        script.respond(new Response.Opened(session(2)));
        assertThat(script.sent()).containsExactly("write 1 floor 1 offer unsent", "read 1010 after 1");
        script.executed(1);
        assertThat(unsent).isCompleted();
        assertThat(read).isNotDone();
    }

    // ---- reads [L1]

    @Test
    void readSeesTheWritesIssuedBeforeIt() {
        script.connected();
        script.offer("a");
        script.offer("b");
        script.executed(1);
        CompletableFuture<GridClient.ReadResult> read = script.size();
        script.offer("c");
        assertThat(script.sent()).contains("read 3 after 2");
        script.respond(new Response.Answered(3, new Answer.Count(2), List.of()));
        assertThat(read.join().answer()).isEqualTo(new Answer.Count(2));
    }

    @Test
    void readWaitsForTheSequencesOfWritesBeforeIt() {
        script.connected();
        for (int i = 1; i <= 1009; i++) {
            script.offer("" + i);
        }
        script.size();
        assertThat(script.sent()).hasSize(1008);
        script.executed(1);
        assertThat(script.sent()).containsExactly("write 1009 floor 2 offer 1009", "read 1010 after 1009");
    }

    @Test
    void pollThatWaitsFirstAsksTheLeaderBeforeItReportsAnEmptyQueue() {
        script.connected();
        PendingWrite poll = script.pollWaitingFirst(100);
        assertThat(script.sent()).containsExactly("interest elements 1");

        script.advanceMillis(100);
        assertThat(script.sent()).containsExactly("write 1 floor 1 poll", "interest elements 0");
        assertThat(poll).isNotDone();

        script.empty(1);
        assertThat(poll.join().bodies()).isEmpty();
    }

    @Test
    void pollThatWaitsFirstIsSentWithItsWake() {
        script.connected();
        PendingWrite poll = script.pollWaitingFirst(100);
        script.wake(7);
        assertThat(script.sent()).contains("write 1 floor 1 wake 7 poll");

        script.polled(1, "a");
        assertThat(poll.join().bodies()).hasSize(1);
    }

    @Test
    void pollDoesNotWaitFirstWithoutALeader() {
        script.noLeader("an election is running");
        PendingWrite poll = script.pollWaitingFirst(100 * ProxyScript.TIMEOUT);
        script.advanceMillis(ProxyScript.TIMEOUT);
        assertThat(errorOf(poll)).hasMessageContaining("an election is running");
    }

    @Test
    void heldWriteIsSentOnRelease() {
        script.connected();
        script.offerWithNextBy(1);
        script.pollWaitingFirst(100);
        assertThat(script.sent()).containsExactly("interest elements 1");

        script.release();
        assertThat(script.sent()).containsExactly("write 1 floor 1 offer by 1");
    }

    @Test
    void lockRenewalPrecedesTheWritesThatHaveNoSequenceYet() {
        script.connected();
        for (int i = 1; i <= 1_030; i++) {
            var _ = script.offer("" + i);
        }
        script.sent();
        for (int i = 0; i <= SequenceWindow.RESERVED_OPERATIONS; i++) {
            var _ = script.renewLock();
        }
        assertThat(script.sent()).hasSize(16).endsWith("write 1024 floor 1 renew");

        for (int sequence = 1; sequence <= 18; sequence++) {
            script.executed(sequence);
        }

        assertThat(script.sent()).containsExactly("write 1025 floor 2 renew", "write 1026 floor 19 offer 1009");
    }

    @Test
    void readIsNotBlockedByLaterWrite() {
        script.connected();
        script.offer("a");
        script.reject(1, RejectReason.NO_QUORUM);
        script.sent();
        script.size();
        script.offer("b");
        script.size();
        assertThat(script.sent()).containsExactly("read 2 after 1");
    }

    @Test
    void readDoesNotWaitForAbandonedSequence() {
        script.connected();
        script.offer("a", 1_000);
        script.size();
        script.sent();
        script.advanceMillis(1_000);
        assertThat(script.sent()).containsExactly("read 2 after 0");
    }

    @Test
    void retriesRejectedRead() {
        script.connected();
        script.size();
        script.sent();
        script.respond(new Response.NotAnswered(1, RejectReason.NOT_LEADER, "no"));
        script.advanceMillis(25);
        assertThat(script.sent()).containsExactly("read 1 after 0");
        script.leader("n2");
        assertThat(script.sent()).containsExactly("open 1 start 5", "read 1 after 0");
    }

    @Test
    void timedOutReadReportsLastRejection() {
        script.connected();
        CompletableFuture<?> rejected = script.size(1_000);
        script.respond(new Response.NotAnswered(1, RejectReason.OVERLOADED, "too much"));
        script.advanceMillis(1_000);
        assertThat(errorOf(rejected)).isInstanceOf(OverloadedException.class).hasMessageContaining("too much");
    }

    @Test
    void limitsReadsInFlightTo1024() {
        script.connected();
        LongStream.rangeClosed(1, 1_025).forEach(i -> script.size());
        assertThat(script.sent()).hasSize(1_024);
        script.respond(new Response.Answered(7, new Answer.Count(0), List.of()));
        assertThat(script.sent()).containsExactly("read 1025 after 0");
    }

    // ---- shutdown and cancellation

    @Test
    void retireFailsCallsWithoutSequenceAndAwaitsTheRest() {
        script.connected();
        CompletableFuture<?> sent = script.offer("a");
        CompletableFuture<?> rejected = script.offer("b");
        CompletableFuture<?> waiting = script.pollWaiting(60_000);
        script.empty(3);
        CompletableFuture<?> inFlight = script.pollWaiting(60_000);
        CompletableFuture<?> read = script.size();
        script.reject(2, RejectReason.OVERLOADED);
        assertThat(script.sent()).hasSize(6);

        script.retire();
        assertThat(errorOf(waiting)).isInstanceOf(NodeClosedException.class);
        assertThat(errorOf(read)).isInstanceOf(NodeClosedException.class);
        assertThat(errorOf(script.offer("c"))).isInstanceOf(NodeClosedException.class);

        script.executed(1);
        assertThat(sent).isCompleted();
        script.empty(4);
        assertThat(errorOf(inFlight))
                .as("not executed, so the caller can retry on another node")
                .isInstanceOf(NodeClosedException.class);
        script.advanceMillis(5_000);
        assertThat(script.sent())
                .as("resent in order")
                .containsExactly("interest elements 0", "write 2 floor 2 closed [3, 4] resent offer b");
        script.executed(2);
        assertThat(rejected).isCompleted();
        assertThat(script.proxy.pendingCount()).isZero();
    }

    @Test
    void retireFailsCallsWaitingForLeader() {
        CompletableFuture<?> unsent = script.offer("a");
        script.retire();
        assertThat(errorOf(unsent)).isInstanceOf(NodeClosedException.class);
        script.leader("n3");
        script.respond(new Response.Opened(session(1)));
        assertThat(script.sent()).containsExactly("open 1 start 5");
    }

    @Test
    void closeFailsEveryCallWithCorrectOutcome() {
        script.connected();
        CompletableFuture<?> sent = script.offer("a");
        CompletableFuture<?> rejected = script.offer("b");
        script.reject(2, RejectReason.OVERLOADED);
        CompletableFuture<?> unsent = script.offer("c");
        CompletableFuture<?> read = script.size();
        script.close();
        assertThat(errorOf(sent))
                .isInstanceOf(OutcomeUnknownException.class)
                .isNotInstanceOf(OperationTimeoutException.class);
        assertThat(errorOf(rejected)).isInstanceOf(NodeClosedException.class);
        assertThat(errorOf(unsent)).isInstanceOf(NodeClosedException.class);
        assertThat(errorOf(read)).isInstanceOf(NodeClosedException.class);
        assertThat(errorOf(script.offer("d"))).isInstanceOf(NodeClosedException.class);
        script.sent();
        script.executed(1);
        script.leader("n2");
        script.advanceMillis(10_000);
        assertThat(script.sent()).isEmpty();
        assertThat(script.proxy.pendingCount()).isZero();
    }

    @Test
    void withdrawCancelsOnlyCallsKnownNotExecuted() {
        CompletableFuture<?> unsent = script.offer("unsent");
        script.withdraw((PendingCall<?>) unsent);
        assertThat(unsent).isCancelled();
        script.connected();
        PendingWrite sent = script.offer("a");
        PendingWrite rejected = script.offer("b");
        script.reject(2, RejectReason.OVERLOADED);
        script.withdraw(sent);
        script.withdraw(rejected);
        assertThat(sent).isNotDone();
        assertThat(rejected).isCancelled();
        script.reject(1, RejectReason.OVERLOADED);
        assertThat(sent).isCancelled();
        PendingRead read = script.size();
        script.withdraw(read);
        assertThat(read).isCancelled();
        assertThat(script.proxy.pendingCount()).isZero();
    }

    @Test
    void withdrawnCallKeepsResultIfExecuted() {
        script.connected();
        PendingWrite poll = script.poll();
        script.withdraw(poll);
        script.polled(1, "x");
        assertThat(poll.join().bodies()).hasSize(1);
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // the requests are checked
    void timedOutPollKeepsSequenceUntilOneMinuteAfterOutage() {
        script.connected();
        script.poll();
        script.noLeader("outage");
        script.advanceMillis(3_600_000);
        script.connected();
        script.advanceMillis(CallCompleter.ORPHAN_NANOS / ProxyScript.MILLI - 10);
        script.size();
        script.offer("a");
        script.advanceMillis(10);
        script.offer("b");
        script.advanceMillis(10);
        assertThat(script.sent())
                .containsExactly("read 2 after 0", "write 2 floor 1 offer a", "write 3 floor 2 offer b");
    }
}
