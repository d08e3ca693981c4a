package io.ngrid.node.client.session;

import static io.ngrid.node.client.session.ProxyScript.MILLI;
import static io.ngrid.node.client.session.ProxyScript.TIMEOUT;
import static io.ngrid.node.client.session.ProxyScript.errorOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.OverloadedException;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.SizeLimits;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How a proxy with the default settings adapts to a slow cluster [R8]. */
class FlowControlTest {
    private static final int MIB = 1 << 20;

    private final ProxyScript script = connected(true);

    private static ProxyScript connected(boolean adaptive) {
        return new ProxyScript(FlowLimits.of(NGridConfig.builder().nodeId("n1").build(), SizeLimits.DEFAULT, adaptive))
                .connected();
    }

    private List<PendingWrite> offers(int count) {
        return Stream.generate(() -> script.offerOfBytes(MIB)).limit(count).toList();
    }

    @Test
    void renewalIsSentWhileTheLargestElementIsInFlight() {
        script.offerOfBytes(8 * MIB);
        script.sent();
        script.offer("waits");

        script.renewLock();

        assertThat(script.sent()).containsExactly("write 2 floor 1 renew");
    }

    @Test
    void callsThatWouldTimeOutInFlightAreNotSent() {
        List<PendingWrite> calls = offers(10);

        for (int sequence = 1; sequence <= 3; sequence++) {
            script.advanceMillis(2_100);
            script.executed(sequence);
        }

        assertThat(script.sent()).hasSize(3);
        assertThat(calls.subList(3, 10))
                .allSatisfy(call -> assertThat(errorOf(call))
                        .isInstanceOf(OverloadedException.class)
                        .hasMessageContaining("waited 6300 ms"));
        script.offer("new");
        assertThat(script.sent()).containsExactly("write 4 floor 4 offer new");
    }

    @Test
    void writeDoesNotOvertakeReadsThatWaitForTheirWindow() {
        List<PendingRead> reads = Stream.generate(script::size).limit(200).toList();

        PendingWrite write = script.offer("later");

        assertThat(reads).anyMatch(read -> !read.sent);
        assertThat(write.isInFlight()).isFalse();
    }

    @Test
    void pollsThatTimedOutStayOpenWhileTheirElementsArrive() {
        script.poll();
        script.poll();
        for (int part = 0; part < 10; part++) {
            script.advanceMillis(30_000);
            script.respond(new Response.Part(ProxyScript.session(1), 1, part, List.of(new byte[1])));
        }
        script.sent();

        script.offer("a");
        script.release();

        assertThat(script.sent()).containsExactly("write 3 floor 1 offer a");
    }

    @Test
    void waitingForALeaderIsNotMistakenForABacklog() {
        script.noLeader("an election is running");
        script.offer("a").inBacklog = true;
        script.advanceMillis(3_000);

        script.leader("n2");
        script.executed(1);

        assertThat(script.proxy.backlogLimit().bytes()).isEqualTo(MIB);
    }

    @Test
    void singleStallFailsNoQueuedCall() {
        List<PendingWrite> calls = offers(10);

        script.advanceMillis(TIMEOUT - 1_000);
        for (int sequence = 1; sequence <= calls.size(); sequence++) {
            script.executed(sequence);
            script.advanceMillis(10);
        }

        assertThat(calls).allSatisfy(call -> assertThat(call).isCompleted());
    }

    @Test
    void writeThatTimedOutOccupiesTheWindowUntilItIsAnswered() {
        offers(1);
        script.advanceMillis(TIMEOUT);
        script.sent();

        offers(1);
        assertThat(script.sent()).isEmpty();

        script.executed(1);
        assertThat(script.sent()).hasSize(1);
    }

    @Test
    void readsThatTimeOutInFlightRaiseTheExpectedResponseTime() {
        for (int round = 0; round < 3; round++) {
            script.size(2_000);
            script.advanceMillis(2_000);
        }
        for (int i = 0; i < 200; i++) {
            script.size(2_000);
        }
        PendingRead queued = script.size(3_000);

        script.advanceMillis(2_000);

        assertThat(errorOf(queued)).isInstanceOf(OverloadedException.class);
    }

    @Test
    void writeThatTimedOutIsForgottenWithItsConnection() {
        offers(1);
        script.advanceMillis(TIMEOUT);
        PendingWrite next = script.offerOfBytes(MIB);

        script.leader("n2");

        assertThat(next.isInFlight()).isTrue();
    }

    @Test
    void receivesShrinkAfterASlowBatchAndGrowAgain() {
        DeliveryAction.Receive receive = new DeliveryAction.Receive("q", 1_000, 30_000 * MILLI);
        assertThat(script.receive(receive).request()).isEqualTo(receive);
        script.advanceMillis(8_000);
        script.respond(new Response.Part(ProxyScript.session(1), 1, 0, Collections.nCopies(160, new byte[1])));
        script.advanceMillis(TIMEOUT);

        assertThat(script.receive(receive).request()).hasFieldOrPropertyWithValue("max", 40);
        script.received(2, LongStream.rangeClosed(1, 40).toArray());
        assertThat(script.receive(receive).request()).hasFieldOrPropertyWithValue("max", 80);
    }

    @Test
    void backlogIsNotLimitedWithoutAQuorumAndTheOutageIsNotMeasured() {
        script.proxy.onQuorum(false);
        assertThat(script.proxy.backlogLimit().bytes()).isEqualTo(Long.MAX_VALUE);
        List<PendingWrite> calls = offers(2);
        calls.forEach(call -> call.inBacklog = true);
        script.advanceMillis(3_000);

        script.proxy.onQuorum(true);
        script.executed(1);
        script.executed(2);

        assertThat(script.proxy.backlogLimit().bytes()).isEqualTo(MIB);
    }

    @Test
    void backlogLimitAdmitsTheSmallestWindowHoweverLateCallsAre() {
        offers(1);
        PendingWrite late = script.offer("late");
        late.inBacklog = true;
        late.weight = late.bytes();
        script.advanceMillis(3_000);

        script.executed(1);
        script.executed(2);

        assertThat(script.proxy.backlogLimit().bytes()).isEqualTo(64 << 10);
    }

    @Test
    void callsOvertakeOnlyQueuedPollsThatHaveNoPosition() {
        List<PendingWrite> waiting =
                Stream.generate(() -> script.pollWaiting(60_000)).limit(20).toList();
        PendingWrite offer = script.offer("overtakes");
        PendingRead read = script.size();
        PendingWrite poll = script.poll();
        PendingWrite later = script.offer("follows the poll");

        assertThat(waiting.get(19).isInFlight()).isFalse();
        assertThat(offer.isInFlight()).isTrue();
        assertThat(read.sent).isTrue();
        assertThat(poll.isInFlight()).isFalse();
        assertThat(later.isInFlight()).isFalse();
    }

    @Test
    void pollDoesNotOvertakeOffersThatWaitForTheirWindow() {
        offers(2);

        assertThat(script.pollWaiting(60_000).isInFlight()).isFalse();
    }

    @Test
    void backlogIsLimitedOnlyWithALeaderAndAdaptiveBackpressure() {
        assertThat(script.proxy.backlogLimit().bytes()).isEqualTo(MIB);

        script.noLeader("an election is running");

        assertThat(script.proxy.backlogLimit().bytes()).isEqualTo(Long.MAX_VALUE);
        assertThat(connected(false).proxy.backlogLimit().bytes()).isEqualTo(Long.MAX_VALUE);
    }
}
