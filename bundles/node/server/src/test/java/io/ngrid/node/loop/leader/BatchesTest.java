package io.ngrid.node.loop.leader;

import static io.ngrid.node.loop.leader.LeaderScript.SESSION;
import static io.ngrid.node.loop.leader.LeaderScript.offer;
import static io.ngrid.node.loop.leader.LeaderScript.poll;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.Response;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests how a leader handles batch requests. */
class BatchesTest {
    private final LeaderScript leader = LeaderScript.ready();

    BatchesTest() {
        leader.responses();
    }

    private static Response results(long first, int count, Result result) {
        return new Response.Results(SESSION, first, List.of(new Outcome.Part(count, new Outcome.Executed(result))));
    }

    private static Response polled(long sequence, long element) {
        return new Response.Executed(
                SESSION, sequence, new Result.Polled(3, List.of(element)), List.of(new byte[] {(byte) element}));
    }

    private static Response rejected(long sequence, Response.RejectReason reason, String message) {
        return new Response.NotExecuted(SESSION, sequence, reason, message);
    }

    @Test
    void batchOfOffersIsOneEntryAndOneResponse() {
        leader.writeBatch(1, offer("a"), offer("b"), offer("c"));
        assertThat(leader.admission.operations()).isEqualTo(3);
        assertThat(leader.proposed()).hasSize(1).allMatch(Command.Batch.class::isInstance);
        leader.commit();
        assertThat(leader.responses()).containsExactly(results(1, 3, new Result.Flag(true)));
        assertThat(leader.admission.operations()).isZero();
    }

    @Test
    void resultsWithElementsGetSeparateResponses() {
        leader.writeBatch(1, offer("a"), offer("b"), offer("c"));
        leader.commit();
        leader.responses();
        leader.writeBatch(4, offer("d"), poll(), poll(), offer("e"));
        leader.commit();
        assertThat(leader.responses())
                .usingRecursiveFieldByFieldElementComparator()
                .containsExactly(
                        results(4, 1, new Result.Flag(true)),
                        polled(5, 1),
                        polled(6, 2),
                        results(7, 1, new Result.Flag(true)));
    }

    /** [L1] Proposing it would cost an entry, and idle consumers poll constantly. */
    @Test
    void pollOfAnEmptyQueueIsStillARead() {
        leader.writeBatch(1, poll(), poll());
        leader.confirm();
        leader.confirm();
        assertThat(leader.proposed()).isEmpty();
        assertThat(leader.responses())
                .containsExactly(new Response.ReadEmpty(SESSION, 1), new Response.ReadEmpty(SESSION, 2));
        leader.writeBatch(3, offer("b"), offer("c"));
        leader.commit();
        assertThat(leader.responses()).containsExactly(results(3, 2, new Result.Flag(true)));
    }

    /** A worker that keeps up with a producer on its node sends such batches constantly. */
    @Test
    void pollOfAnEmptyQueueDoesNotSplitABatchOfWrites() {
        leader.writeBatch(1, poll(), offer("a"), offer("b"));
        assertThat(leader.proposed()).hasSize(1);
        leader.commit();
        assertThat(leader.responses())
                .containsExactly(new Response.Results(
                        SESSION,
                        1,
                        List.of(
                                new Outcome.Part(1, new Outcome.Executed(new Result.Polled(3, List.of()))),
                                new Outcome.Part(2, new Outcome.Executed(new Result.Flag(true))))));
    }

    @Test
    void rejectsEachWriteOfBatch() {
        leader.requests.storageFull("full");
        leader.writeBatch(1, offer("a"), offer("b"));
        leader.requests.storageFull(null);
        assertThat(leader.responses())
                .containsExactly(
                        rejected(1, Response.RejectReason.STORAGE_FULL, "full"),
                        rejected(2, Response.RejectReason.STORAGE_FULL, "full"));
        leader.requests.suspend("states differ");
        leader.writeBatch(1, offer("a"), offer("b"));
        leader.requests.suspend(null);
        assertThat(leader.responses())
                .containsExactly(
                        rejected(1, Response.RejectReason.NO_QUORUM, "states differ"),
                        rejected(2, Response.RejectReason.NO_QUORUM, "states differ"));
        assertThat(leader.admission.operations()).isZero();
    }

    @Test
    void rejectsHeldBatchWhenLeaderChanges() {
        leader.room = 0;
        leader.writeBatch(1, offer("a"), offer("b"));
        assertThat(leader.proposed()).isEmpty();
        leader.requests.end();
        assertThat(leader.responses())
                .containsExactlyElementsOf(LongStream.of(1, 2)
                        .mapToObj(each -> rejected(each, Response.RejectReason.NOT_LEADER, "the leader changed"))
                        .toList());
    }

    @Test
    void reportsUnknownSessionForEachWrite() {
        leader.propose(List.of(CommandCodec.encode(new Command.CloseSession(SESSION))));
        leader.writeBatch(1, offer("a"), offer("b"));
        leader.commit();
        assertThat(leader.responses())
                .containsExactly(new Response.SessionUnknown(SESSION, 1), new Response.SessionUnknown(SESSION, 2));
    }
}
