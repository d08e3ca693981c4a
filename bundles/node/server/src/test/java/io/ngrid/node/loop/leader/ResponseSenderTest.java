package io.ngrid.node.loop.leader;

import static io.ngrid.node.loop.leader.LeaderScript.NODE;
import static io.ngrid.node.loop.leader.LeaderScript.SESSION;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how much a leader reads for a peer that consumes its responses slowly or not at all [R7]. */
class ResponseSenderTest {
    private static final int MIB = 1 << 20;
    private static final int ELEMENTS = 60;

    private final LeaderScript leader = LeaderScript.ready();

    /** Fills the queue with elements of 1 MiB, and then blocks the send buffer. */
    private void fillAndStall() {
        leader.write(1, new QueueAction.Offer("q", Collections.nCopies(ELEMENTS, new byte[] {1})));
        leader.commit();
        leader.responses();
        leader.bodies.size = MIB;
        leader.drains = false;
    }

    private void poll(long sequence, int max) {
        leader.write(sequence, new QueueAction.Poll("q", max));
        leader.commit();
    }

    @Test
    void readsNextPartOnlyAfterPreviousOneWasAccepted() {
        fillAndStall();
        poll(2, ELEMENTS);
        assertThat(leader.bodies.bytesRead).isEqualTo(MIB);
        assertThat(leader.responses()).hasSize(1);

        leader.acceptOne();
        assertThat(leader.bodies.bytesRead).isEqualTo(2 * MIB);
    }

    @Test
    void sendsAllPartsOfLargeResultInOrder() {
        fillAndStall();
        poll(2, ELEMENTS);
        List<Response> answers = drained();
        List<byte[]> bodies = new ArrayList<>();
        for (Response answer : answers.subList(0, answers.size() - 1)) {
            assertThat(answer).isInstanceOfSatisfying(Response.Part.class, part -> {
                assertThat(part.from()).isEqualTo(bodies.size());
                bodies.addAll(part.bodies());
            });
        }
        bodies.addAll(((Response.Executed) answers.get(answers.size() - 1)).bodies());
        assertThat(bodies).hasSize(ELEMENTS);
        assertThat(bodies).extracting(body -> body[0]).isSorted();
    }

    @Test
    void limitsReadsWhileSendBufferIsFull() {
        fillAndStall();
        for (int i = 0; i < ELEMENTS; i++) {
            poll(2 + i, 1);
        }
        assertThat(leader.bodies.bytesRead).isEqualTo(4 * MIB);
        assertThat(drained()).hasSize(ELEMENTS);
    }

    @Test
    void smallResponseDoesNotWaitForWholeLargeOne() {
        fillAndStall();
        poll(2, ELEMENTS - 1);
        poll(3, 1);
        assertThat(drained().subList(0, 3))
                .filteredOn(Response.Executed.class::isInstance)
                .extracting(answer -> ((Response.Executed) answer).sequence())
                .containsExactly(3L);
    }

    @Test
    void peeksAreBoundedToo() {
        fillAndStall();
        for (int i = 1; i <= 20; i++) {
            leader.send(new Request.Read(SESSION, i, 0, 1_000, new Query.Browse("q", 0, 4)));
        }
        leader.confirm();
        assertThat(leader.bodies.bytesRead).isEqualTo(16 * MIB);
        assertThat(drained()).hasSize(20);
    }

    @Test
    void stopsReadingForDisconnectedNode() {
        fillAndStall();
        poll(2, ELEMENTS);
        leader.connected = false;
        leader.acceptOne();
        assertThat(leader.bodies.bytesRead).isEqualTo(MIB);
    }

    @Test
    void answersReconnectedNodeAfterResponsesWereLost() {
        fillAndStall();
        for (int i = 0; i < 10; i++) {
            poll(2 + i, 4);
        }
        leader.responses();
        leader.disconnect(NODE);
        leader.bodies.bytesRead = 0;
        poll(12, 4);
        assertThat(leader.bodies.bytesRead).isEqualTo(MIB);
        assertThat(drained()).hasSize(4);
    }

    /** Its proxy has closed the operation, or has turned to the next leader. */
    @Test
    void stopsReadingForAbandonedPoll() {
        fillAndStall();
        poll(2, ELEMENTS);
        leader.send(new Request.Write(SESSION, 3, 3, List.of(), false, 0, LeaderScript.offer("b")));
        leader.commit();
        leader.acceptOne();
        assertThat(leader.bodies.bytesRead).isEqualTo(MIB);
    }

    /** Drains the send buffer one response at a time, and returns all responses. */
    private List<Response> drained() {
        while (leader.hasUndrained()) {
            leader.acceptOne();
        }
        return leader.responses();
    }
}
