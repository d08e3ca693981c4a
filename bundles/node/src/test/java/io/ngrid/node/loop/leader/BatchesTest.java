package io.ngrid.node.loop.leader;

import static io.ngrid.node.loop.leader.LeaderScript.SESSION;
import static io.ngrid.node.loop.leader.LeaderScript.offer;
import static io.ngrid.node.loop.leader.LeaderScript.poll;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.client.Response;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Result;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests how a leader handles batch requests. */
class BatchesTest {
    private final LeaderScript leader = LeaderScript.ready();

    BatchesTest() {
        leader.raise();
        leader.answers();
    }

    private static Response results(long first, int count, Result result) {
        return new Response.Results(SESSION, first, List.of(new Outcome.Part(count, new Outcome.Executed(result))));
    }

    private static Response polled(long sequence, long element) {
        return new Response.Executed(
                SESSION, sequence, new Result.Polled(3, List.of(element)), List.of(new byte[] {(byte) element}));
    }

    private static Response rejected(long sequence, Response.Refused reason, String message) {
        return new Response.NotExecuted(SESSION, sequence, reason, message);
    }

    @Test
    void batchOfOffersIsOneEntryAndOneResponse() {
        leader.writeTogether(1, offer("a"), offer("b"), offer("c"));
        assertThat(leader.admission.operations()).isEqualTo(3);
        assertThat(leader.proposed()).hasSize(1).allMatch(Command.Batch.class::isInstance);
        leader.commit();
        assertThat(leader.answers()).containsExactly(results(1, 3, new Result.Flag(true)));
        assertThat(leader.admission.operations()).isZero();
    }

    @Test
    void resultsWithElementsGetSeparateResponses() {
        leader.writeTogether(1, offer("a"), offer("b"), offer("c"));
        leader.commit();
        leader.answers();
        leader.writeTogether(4, offer("d"), poll(), poll(), offer("e"));
        leader.commit();
        assertThat(leader.answers())
                .usingRecursiveFieldByFieldElementComparator()
                .containsExactly(
                        results(4, 1, new Result.Flag(true)),
                        polled(5, 1),
                        polled(6, 2),
                        results(7, 1, new Result.Flag(true)));
    }

    /** [L1] Proposing it would cost an entry, and idle consumers poll constantly. */
    @Test
    void aPollOfAnEmptyQueueIsStillARead() {
        leader.writeTogether(1, poll(), offer("a"));
        assertThat(leader.proposed()).isEmpty();
        leader.confirm();
        leader.commit();
        assertThat(leader.answers())
                .containsExactly(
                        new Response.ReadEmpty(SESSION, 1),
                        new Response.Executed(SESSION, 2, new Result.Flag(true), List.of()));
        leader.writeTogether(3, offer("b"), offer("c"));
        leader.commit();
        assertThat(leader.answers()).containsExactly(results(3, 2, new Result.Flag(true)));
    }

    @Test
    void rejectsEachWriteOfBatch() {
        leader.leader.storageFull("full");
        leader.writeTogether(1, offer("a"), offer("b"));
        leader.leader.storageFull("");
        assertThat(leader.answers())
                .containsExactly(
                        rejected(1, Response.Refused.STORAGE_FULL, "full"),
                        rejected(2, Response.Refused.STORAGE_FULL, "full"));
        leader.leader.suspend("states differ");
        leader.writeTogether(1, offer("a"), offer("b"));
        leader.leader.suspend("");
        assertThat(leader.answers())
                .containsExactly(
                        rejected(1, Response.Refused.NO_QUORUM, "states differ"),
                        rejected(2, Response.Refused.NO_QUORUM, "states differ"));
        assertThat(leader.admission.operations()).isZero();
    }

    @Test
    void rejectsHeldBatchWhenLeaderChanges() {
        leader.room = 0;
        leader.writeTogether(1, offer("a"), offer("b"));
        assertThat(leader.proposed()).isEmpty();
        leader.leader.end();
        assertThat(leader.answers())
                .containsExactlyElementsOf(LongStream.of(1, 2)
                        .mapToObj(each -> rejected(each, Response.Refused.NOT_LEADER, "the leader changed"))
                        .toList());
    }

    @Test
    void reportsUnknownSessionForEachWrite() {
        leader.propose(List.of(CommandCodec.encode(new Command.CloseSession(SESSION))));
        leader.writeTogether(1, offer("a"), offer("b"));
        leader.commit();
        assertThat(leader.answers())
                .containsExactly(new Response.SessionUnknown(SESSION, 1), new Response.SessionUnknown(SESSION, 2));
    }
}
