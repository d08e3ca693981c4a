package io.ngrid.node.loop.leader;

import static io.ngrid.node.loop.leader.LeaderScript.SESSION;
import static io.ngrid.node.loop.leader.LeaderScript.offer;
import static io.ngrid.node.loop.leader.LeaderScript.poll;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.MapSettings;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.spi.Member;
import io.ngrid.spi.storage.StorageException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Tests how a leader handles the requests of proxies. */
class LeaderRequestsTest {
    private static Response rejected(long sequence, Response.RejectReason reason, String message) {
        return new Response.NotExecuted(SESSION, sequence, reason, message);
    }

    private static Response empty(long sequence) {
        return new Response.ReadEmpty(SESSION, sequence);
    }

    private static Response executed(long sequence, Result result) {
        return new Response.Executed(SESSION, sequence, result, List.of());
    }

    /** [R2] */
    @Test
    void H10_servesNoRequestsBeforeNoOpIsApplied() {
        LeaderScript leader = new LeaderScript();
        leader.write(1, offer("a"));
        leader.send(read(1));
        leader.confirm();
        assertThat(leader.proposed()).isEmpty();
        assertThat(leader.responses()).isEmpty();
        leader.commit();
        assertThat(leader.proposed()).hasSize(1);
        leader.commit();
        leader.confirm();
        assertThat(leader.responses())
                .containsExactly(
                        executed(1, new Result.Flag(true)), new Response.Answered(1, new Answer.Count(1), List.of()));
    }

    /** [R5] */
    @Test
    void defersResponseThatFollowerKnowsAndSkipsItOnceSettled() {
        LeaderScript leader = LeaderScript.ready();
        leader.followerKnownIndex = Long.MAX_VALUE;
        leader.write(1, offer("a"));
        leader.commit();
        leader.write(2, poll());
        leader.commit();
        assertThat(leader.responses()).as("only the result with elements").hasSize(1);
        assertThat(leader.requests.nextNanos()).isLessThan(Long.MAX_VALUE);
        leader.advance(LeaderScript.SECOND);
        assertThat(leader.responses()).containsExactly(executed(1, new Result.Flag(true)));
        leader.write(3, offer("b"));
        leader.commit();
        leader.send(new Request.Write(LeaderScript.SESSION, 4, 4, List.of(), false, 0, poll())); // 3 is settled
        leader.commit();
        assertThat(leader.responses()).hasSize(1);
        leader.advance(LeaderScript.SECOND);
        assertThat(leader.responses()).isEmpty();
    }

    /** An expired deadline that no tick clears would make the event loop spin. */
    @Test
    void suspendedLeaderSetsNoTimerForAnswersThatItWithholds() {
        LeaderScript leader = LeaderScript.ready();
        leader.followerKnownIndex = Long.MAX_VALUE;
        leader.write(1, offer("a"));
        leader.commit();
        leader.requests.suspend("states differ");
        leader.advance(LeaderScript.SECOND);
        assertThat(leader.requests.nextNanos()).isEqualTo(Long.MAX_VALUE);
        leader.requests.suspend(null);
        assertThat(leader.requests.nextNanos()).isLessThanOrEqualTo(leader.now);
        leader.advance(1);
        assertThat(leader.responses()).containsExactly(executed(1, new Result.Flag(true)));
    }

    private static Action put(String key, int bytes) {
        return new MapAction.Put("m", key.getBytes(US_ASCII), new byte[bytes], MapAction.Condition.ALWAYS, 0);
    }

    /** [Q16] Both writes would spend the memory that the entry {@code a} frees. */
    @Test
    void sharedWritesDoNotExchangeTheSameEntryOfFullMaps() {
        LeaderScript leader = new LeaderScript(RequestLimiter.of(SizeLimits.DEFAULT), SizeLimits.DEFAULT, 10_000);
        leader.commit();
        leader.write(1, new CatalogAction.CreateMap(MapSettings.of("m", "bytes", "bytes")));
        leader.commit();
        leader.write(2, put("a", 9_871));
        leader.commit();
        assertThat(leader.responses()).hasSize(2).allMatch(Response.Executed.class::isInstance);

        for (byte key : new byte[] {3, 4}) {
            leader.writeBatch(
                    key,
                    new MapAction.PutAll(
                            "m", List.of(new byte[] {'a'}, new byte[] {key}), List.of(new byte[0], new byte[9_000])));
        }

        assertThat(leader.responses()).containsExactly(MapExchanges.CONFLICT.toResponse(LeaderScript.SESSION, 4));
    }

    /** Every node keeps all maps on its heap. */
    @Test
    void rejectsWritesThatGrowFullMaps() {
        LeaderScript leader = LeaderScript.ready();
        leader.write(1, new CatalogAction.CreateMap(MapSettings.of("m", "bytes", "bytes")));
        leader.commit();
        leader.write(2, put("a", 870)); // plus 1 for the key and 128 for the entry
        leader.commit();
        leader.write(3, put("a", 871));
        leader.commit();
        assertThat(leader.responses()).hasSize(3).allMatch(Response.Executed.class::isInstance);

        String full =
                "maps are full: they take 1000 bytes on every node, maps.memory.max = 1000, and only maps of up to"
                        + " 7 bytes may grow, but map m would be larger. Remove entries from the largest maps, or raise the"
                        + " limit on every node";
        leader.write(4, put("b", 0));
        leader.write(5, put("a", 872));
        leader.write(
                6,
                new MapAction.PutAll(
                        "m", List.of(new byte[] {'a'}, new byte[] {'b'}), List.of(new byte[800], new byte[0])));
        assertThat(leader.responses())
                .containsExactly(
                        rejected(4, Response.RejectReason.STORAGE_FULL, full),
                        rejected(5, Response.RejectReason.STORAGE_FULL, full),
                        rejected(6, Response.RejectReason.STORAGE_FULL, full));
        assertThat(leader.proposed()).hasSize(3);

        leader.send(new Request.Write(SESSION, 7, 7, List.of(), false, 0, put("a", 871)));
        leader.commit();
        assertThat(leader.responses()).hasSize(1).allMatch(Response.Executed.class::isInstance);
        leader.write(8, new MapAction.Put("m", new byte[] {'a'}, new byte[900], MapAction.Condition.ABSENT, 0));
        leader.write(9, new MapAction.Put("m", new byte[] {'b'}, new byte[900], MapAction.Condition.PRESENT, 0));
        leader.write(10, new MapAction.Put("m", new byte[] {'a'}, new byte[900], MapAction.Condition.VERSION, 1));
        leader.send(new Request.Write(SESSION, 11, 11, List.of(), true, 0, put("a", 871)));
        leader.commit();
        assertThat(leader.responses()).hasSize(4).allMatch(Response.Executed.class::isInstance);

        leader.write(12, offer("not a map write"));
        leader.write(13, new MapAction.Remove("m", new byte[] {'a'}, null));
        leader.commit();
        leader.write(14, put("b", 5_000));
        leader.commit();
        assertThat(leader.responses()).hasSize(3).allMatch(Response.Executed.class::isInstance);
    }

    /** [L1] A backup waits until its own node has applied this index. */
    @Test
    void answerCarriesReadIndex() {
        LeaderScript leader = LeaderScript.ready();
        leader.write(1, offer("a"));
        leader.commit();
        long acknowledged = leader.state().appliedIndex();
        leader.send(read(1));
        leader.write(2, offer("b"));
        leader.commit();
        leader.confirm();
        assertThat(leader.readIndex).isEqualTo(acknowledged);
    }

    /** [E6] */
    @Test
    void holdsWritesInOrderAndAnswersReadsDuringTransfer() {
        LeaderScript leader = LeaderScript.ready();
        leader.requests.hold();
        leader.write(1, offer("a"));
        leader.write(2, poll());
        leader.send(read(1));
        leader.confirm();
        assertThat(leader.proposed()).isEmpty();
        assertThat(leader.responses()).containsExactly(new Response.Answered(1, new Answer.Count(0), List.of()));

        resume(leader);
        assertThat(leader.responses()).extracting(LeaderRequestsTest::sequence).containsExactly(1L, 2L);
    }

    /** Aborts the transfer, and completes a held write and the poll after it, which is first served as a read. */
    private static void resume(LeaderScript leader) {
        leader.requests.resume();
        leader.requests.endTurn();
        leader.commit();
        leader.confirm();
        leader.commit();
    }

    /** [E6] The proxies resend the held writes to the new leader, with the same IDs. */
    @Test
    void rejectsHeldWritesWhenTransferCompletes() {
        LeaderScript leader = LeaderScript.ready();
        leader.requests.hold();
        leader.write(1, offer("a"));
        leader.requests.end();
        assertThat(leader.responses())
                .containsExactly(rejected(1, Response.RejectReason.NOT_LEADER, "the leader changed"));
        assertThat(leader.proposed()).isEmpty();
    }

    /** [R7] Reads are still answered. Held writes are appended in order as capacity allows, before later ones. */
    @Test
    void H18_holdsWritesInOrderWhileVoterLags() {
        LeaderScript leader = LeaderScript.ready();
        leader.room = 0;
        leader.write(1, offer("a"));
        leader.write(2, offer("b"));
        leader.write(3, offer("c"));
        leader.send(read(1));
        leader.confirm();
        assertThat(leader.proposed()).isEmpty();
        assertThat(leader.responses()).containsExactly(new Response.Answered(1, new Answer.Count(0), List.of()));

        leader.room = 1;
        leader.write(4, offer("d"));
        assertThat(leader.proposed()).as("one write uses up the capacity").hasSize(1);
        leader.room = 1_000_000;
        leader.requests.endTurn();
        leader.commit();
        assertThat(leader.responses()).extracting(LeaderRequestsTest::sequence).containsExactly(1L, 2L, 3L, 4L);
    }

    /** [R7][S4] They are not in the log, so they were not executed. Their proxy retries until its callers time out. */
    @Test
    void H18_rejectsWritesHeldTooLongAndNamesLaggingVoter() {
        LeaderScript leader = LeaderScript.ready();
        leader.room = 0;
        leader.write(1, offer("a"));
        leader.advance(LeaderScript.SECOND);
        leader.write(2, offer("b"));
        assertThat(leader.responses()).isEmpty();
        leader.advance(LeaderScript.SECOND);
        String why = "writes are waiting for [node-2] to catch up with the leader";
        assertThat(leader.responses())
                .as("the later write too, or it would overtake the earlier one")
                .containsExactly(
                        rejected(1, Response.RejectReason.OVERLOADED, why),
                        rejected(2, Response.RejectReason.OVERLOADED, why));
        assertThat(leader.admission.operations()).isZero();
        leader.room = 1_000_000;
        leader.write(1, offer("a"));
        assertThat(leader.proposed()).hasSize(1);
    }

    private static long sequence(Response response) {
        return response instanceof Response.Executed executed ? executed.sequence() : -1;
    }

    @Test
    void pollsOfAnEmptyQueueShareTheFirstRoundAfterTheirArrival() {
        LeaderScript leader = LeaderScript.ready();
        leader.writeBatch(1, poll(), poll(), poll());
        leader.write(4, poll());
        leader.write(5, poll());

        leader.confirm();
        assertThat(leader.responses()).containsExactly(empty(1), empty(2), empty(3));
        leader.confirm();
        assertThat(leader.responses()).containsExactly(empty(4), empty(5));
        assertThat(leader.proposed()).isEmpty();
    }

    @Test
    void pollOfAnEmptyQueueIsARead() {
        LeaderScript leader = LeaderScript.ready();
        leader.write(1, poll());
        assertThat(leader.responses()).isEmpty();
        leader.confirm();
        assertThat(leader.responses()).containsExactly(empty(1));
        assertThat(leader.proposed()).isEmpty();
    }

    /**
     * [L1] Found by simulation seed 243: the response was lost, and the resent poll took an element after a later read
     * had already been answered without that effect.
     */
    @Test
    void readAfterEmptyPollWaitsUntilProxyHasAcceptedThatResult() {
        LeaderScript leader = LeaderScript.ready();
        leader.write(1, poll());
        leader.confirm();
        assertThat(leader.responses()).containsExactly(empty(1));
        leader.send(new Request.Read(SESSION, 7, 1, 1_000, new Query.QueueSize("q")));
        leader.confirm();
        assertThat(leader.responses()).isEmpty();
        leader.send(new Request.Read(SESSION, 7, 0, 1_000, new Query.QueueSize("q")));
        leader.confirm();
        assertThat(leader.responses()).containsExactly(new Response.Answered(7, new Answer.Count(0), List.of()));
    }

    /**
     * Regression: superseded reads held their capacity until they timed out, so the leader eventually rejected every
     * request.
     */
    @Test
    void resentReadReplacesEarlierAttempt() {
        LeaderScript leader = LeaderScript.ready();
        int idle = leader.requests.pending();
        for (int sequence = 1; sequence <= 10; sequence++) {
            leader.write(sequence, poll());
            leader.send(new Request.Read(SESSION, sequence, sequence, 10_000, new Query.QueueSize("q")));
            leader.confirm();
            leader.send(new Request.Read(SESSION, sequence, 0, 10_000, new Query.QueueSize("q")));
            leader.confirm();
            assertThat(leader.responses())
                    .containsExactly(empty(sequence), new Response.Answered(sequence, new Answer.Count(0), List.of()));
            assertThat(leader.requests.pending()).isEqualTo(idle);
        }
    }

    /** Found by simulation seed 32: the invalid poll was answered as empty while the queue was empty. */
    @Test
    void rejectsInvalidPollEvenIfQueueIsEmpty() {
        LeaderScript leader = LeaderScript.ready();
        leader.write(1, new QueueAction.Poll("q", -1));
        leader.confirm();
        leader.commit();
        assertThat(leader.responses()).singleElement().asString().contains("BAD_COMMAND");
    }

    @Test
    void resentPollIsProposedAlthoughItsQueueIsEmpty() {
        LeaderScript leader = LeaderScript.ready();
        leader.send(new Request.Write(SESSION, 1, 1, List.of(), true, 0, poll()));
        leader.commit();
        assertThat(leader.responses()).containsExactly(executed(1, new Result.Polled(3, List.of())));
    }

    /** A rejected offer is resent, so a later poll must not be answered as if the offer did not exist. */
    @Test
    void pollIsNotReadAsEmptyBeforeEarlierWritesAreSettled() {
        LeaderScript leader = LeaderScript.ready();
        leader.requests.writesAllowed(false, List.of(), 2);
        leader.write(1, offer("a"));
        assertThat(leader.responses()).hasSize(1).first().isInstanceOf(Response.NotExecuted.class);
        leader.requests.writesAllowed(true, List.of(), 2);
        leader.write(2, poll());
        leader.confirm();
        leader.commit();
        assertThat(leader.responses()).containsExactly(new Response.Gap(SESSION, 2, 1));
    }

    @Test
    void pollIsReadAsEmptyOnceEarlierWritesAreSettled() {
        LeaderScript leader = LeaderScript.ready();
        leader.write(1, poll());
        leader.confirm();
        leader.write(2, new QueueAction.Clear("q"));
        leader.commit();
        leader.responses();
        assertThat(polled(leader, 4, 1)).as("3 is open").isEqualTo(new Response.Gap(SESSION, 4, 3));
        assertThat(polled(leader, 3, 1)).as("2 is in the state").isEqualTo(empty(3));
        assertThat(polled(leader, 4, 1)).as("3 was read as empty").isEqualTo(empty(4));
        assertThat(polled(leader, 7, 5)).as("5 and 6 are open").isEqualTo(new Response.Gap(SESSION, 7, 5));
    }

    /**
     * Found by simulation seed 617604: the offer was held during a leadership transfer, and was executed after the
     * poll.
     */
    @Test
    void pollAfterAbandonedWriteIsProposedToCloseIt() {
        LeaderScript leader = LeaderScript.ready();
        leader.requests.hold();
        leader.write(1, offer("a"));
        leader.send(new Request.Write(SESSION, 2, 2, List.of(), false, 0, poll()));
        leader.confirm();
        assertThat(leader.responses()).isEmpty();

        resume(leader);
        assertThat(leader.responses()).extracting(LeaderRequestsTest::sequence).containsExactly(1L, 2L);
        assertThat(polled(leader, 5, 5)).as("3 and 4 were abandoned").isInstanceOf(Response.Executed.class);
        assertThat(polled(leader, 6, 5)).as("the state has closed them").isEqualTo(empty(6));
    }

    /**
     * The response to the first poll was lost, and its retry is held during a leadership transfer. The next leader may
     * give it an element.
     */
    @Test
    void pollAfterHeldResentPollIsNotReadAsEmpty() {
        LeaderScript leader = LeaderScript.ready();
        leader.write(1, poll());
        leader.confirm();
        assertThat(leader.responses()).containsExactly(empty(1));
        leader.requests.hold();
        leader.send(new Request.Write(SESSION, 1, 1, List.of(), true, 0, poll()));
        leader.send(new Request.Write(SESSION, 2, 1, List.of(), false, 0, poll()));
        leader.confirm();
        assertThat(leader.responses()).isEmpty();

        resume(leader);
        assertThat(leader.responses()).containsExactly(executed(1, new Result.Polled(0, List.of())), empty(2));
    }

    private static Response polled(LeaderScript leader, long sequence, long floor, Long... closed) {
        leader.send(new Request.Write(SESSION, sequence, floor, List.of(closed), false, 0, poll()));
        leader.confirm();
        leader.commit();
        List<Response> answers = leader.responses();
        assertThat(answers).hasSize(1);
        return answers.get(0);
    }

    /** [S2] */
    @Test
    void pollOfAnUnknownSessionIsNotReadAsEmptyButAnsweredAsExpired() {
        LeaderScript leader = LeaderScript.ready();
        UUID unknown = new UUID(5, 5);
        leader.send(new Request.Write(unknown, 1, 1, List.of(), false, 0, poll()));
        leader.confirm();
        leader.commit();
        assertThat(leader.responses()).containsExactly(new Response.SessionUnknown(unknown, 1));
    }

    // ---- sessions

    private static final long TIMEOUT = LeaderScript.SESSION_TIMEOUT;

    private static List<UUID> closedSessions(LeaderScript leader) {
        return leader.proposed().stream()
                .map(command -> ((Command.CloseSession) command).session())
                .toList();
    }

    @Test
    void closesSessionOfSilentNodeWithOneEntry() {
        LeaderScript leader = LeaderScript.ready();
        leader.advance(TIMEOUT - 1);
        assertThat(leader.proposed()).isEmpty();
        leader.advance(1);
        assertThat(closedSessions(leader)).containsExactly(SESSION, LeaderScript.OTHER_SESSION);
        leader.advance(TIMEOUT);
        assertThat(leader.proposed()).as("once, although it has not committed").hasSize(2);
        leader.commit();
        assertThat(leader.state().sessionOwners()).isEmpty();
        assertThat(leader.responses()).as("no request, so no response").isEmpty();
        leader.write(1, offer("late"));
        leader.commit();
        assertThat(leader.responses()).containsExactly(new Response.SessionUnknown(SESSION, 1));
        assertThat(leader.state().readyCount("q")).isZero();
    }

    @Test
    void H39_liveNodeKeepsSessionWithoutWrites() {
        LeaderScript leader = LeaderScript.ready();
        for (int i = 0; i < 10; i++) {
            leader.advance(TIMEOUT - 1);
            leader.requests.recordContact(LeaderScript.NODE, leader.now);
            leader.requests.recordContact(LeaderScript.OTHER, leader.now);
        }
        assertThat(leader.proposed()).isEmpty();
    }

    /** A node with the same ID and another storage is a different member [M4]. */
    @Test
    void anotherStorageOfTheNodeDoesNotKeepItsSession() {
        LeaderScript leader = LeaderScript.ready();
        leader.advance(TIMEOUT - 1);
        leader.requests.recordContact(new Member(LeaderScript.NODE.node(), LeaderScript.OTHER.storage()), leader.now);
        leader.requests.recordContact(LeaderScript.OTHER, leader.now);
        leader.advance(1);
        assertThat(closedSessions(leader)).containsExactly(SESSION);
    }

    @Test
    void closesNoSessionBeforeLeaderIsReady() {
        LeaderScript leader = new LeaderScript();
        leader.advance(2 * TIMEOUT);
        assertThat(leader.proposed()).isEmpty();
        leader.commit();
        leader.advance(0);
        assertThat(closedSessions(leader)).hasSize(2);
    }

    /** [R2] Closing a session is not a caller's write. */
    @Test
    void closesSessionsWithoutWriteQuorum() {
        LeaderScript leader = LeaderScript.ready();
        leader.requests.writesAllowed(false, List.of(), 3);
        leader.advance(TIMEOUT);
        assertThat(closedSessions(leader)).hasSize(2);
    }

    @Test
    void H39_openingAnOpenSessionAgainWritesNothing() {
        LeaderScript leader = LeaderScript.ready();
        leader.send(new Request.Open(SESSION, 1));
        assertThat(leader.responses()).containsExactly(new Response.Opened(SESSION));
        assertThat(leader.proposed()).isEmpty();
    }

    /** [R2] The session is applied, but not yet on W disks. */
    @Test
    void openSessionIsAnsweredOnlyWhenWDisksHaveIt() {
        LeaderScript leader = new LeaderScript();
        leader.applyOnly();
        leader.send(new Request.Open(SESSION, 1));
        assertThat(leader.responses()).isEmpty();
        assertThat(leader.proposed()).isEmpty();
        leader.commit();
        assertThat(leader.responses()).containsExactly(new Response.Opened(SESSION));
    }

    // ---- diverged states [R6]

    @Test
    void withholdsResponsesWhileStatesDiverge() {
        LeaderScript leader = LeaderScript.ready();
        leader.write(1, offer("a"));
        leader.send(new Request.Read(SESSION, 1, 0, 1_000, new Query.QueueSize("q")));
        leader.requests.suspend("states differ");
        leader.confirm();
        leader.commit();
        assertThat(leader.responses()).isEmpty();
        leader.write(2, offer("b"));
        leader.send(new Request.Read(SESSION, 2, 0, 1_000, new Query.QueueSize("q")));
        assertThat(leader.responses())
                .containsExactly(
                        rejected(2, Response.RejectReason.NO_QUORUM, "states differ"),
                        new Response.NotAnswered(2, Response.RejectReason.NO_QUORUM, "states differ"));
        leader.requests.suspend(null);
        assertThat(leader.responses())
                .containsExactly(
                        executed(1, new Result.Flag(true)), new Response.Answered(1, new Answer.Count(1), List.of()));
    }

    // ---- admission [R7]

    private static Response overloaded(long sequence) {
        return rejected(sequence, Response.RejectReason.OVERLOADED, "too many operations are pending on the leader");
    }

    private static Request read(long number) {
        return new Request.Read(SESSION, number, 0, 1_000, new Query.QueueSize("q"));
    }

    @Test
    void rejectsWritesOverOperationLimitUntilOneIsAnswered() {
        LeaderScript leader = LeaderScript.ready(new RequestLimiter(2, 1_000_000));
        leader.write(1, offer("a"));
        leader.write(2, offer("b"));
        leader.write(3, offer("c"));
        assertThat(leader.responses()).containsExactly(overloaded(3));
        leader.commit();
        assertThat(leader.responses()).hasSize(2);
        leader.write(3, offer("c"));
        leader.commit();
        assertThat(leader.responses()).containsExactly(executed(3, new Result.Flag(true)));
        assertThat(leader.proposed())
                .as("the rejected attempt was not proposed")
                .hasSize(3);
    }

    @Test
    void rejectsWritesOverByteLimitButAcceptsOversizedOneAlone() {
        Request.Write large = new Request.Write(SESSION, 1, 1, List.of(), false, 0, offer("x".repeat(1_000)));
        LeaderScript leader = LeaderScript.ready(new RequestLimiter(100, large.bytes() - 1));
        leader.send(large);
        leader.write(2, offer("b"));
        assertThat(leader.responses()).containsExactly(overloaded(2));
        leader.commit();
        leader.responses();
        leader.write(2, offer("b"));
        leader.send(new Request.Write(SESSION, 3, 1, List.of(), false, 0, offer("x".repeat(1_000))));
        assertThat(leader.responses()).containsExactly(overloaded(3));
    }

    @Test
    void readCountsItsKeyAgainstByteLimit() {
        byte[] key = new byte[1_000];
        for (Query query : List.of(new Query.Get("m", key), new Query.MapPage("m", key, 1))) {
            LeaderScript leader = LeaderScript.ready(new RequestLimiter(100, 2_000));
            leader.send(new Request.Read(SESSION, 1, 0, 1_000, query));
            leader.send(new Request.Read(SESSION, 2, 0, 1_000, query));
            assertThat(leader.responses())
                    .containsExactly(new Response.NotAnswered(2, Response.RejectReason.OVERLOADED, OVERLOAD_MESSAGE));
            leader.confirm();
            leader.responses();
            leader.send(new Request.Read(SESSION, 2, 0, 1_000, query));
            assertThat(leader.responses())
                    .as("the first read has released its capacity")
                    .isEmpty();
        }
    }

    /** W = 3 of 3, C = 2, and one node is down: entries commit, but may not be acknowledged. */
    @Test
    void releasesCapacityOfProposalsThatLackWriteQuorum() {
        LeaderScript leader = LeaderScript.ready(new RequestLimiter(3, 1_000_000));
        UUID session = new UUID(0, 3);
        leader.write(1, offer("a"));
        leader.write(2, offer("b"));
        leader.send(new Request.Open(session, 2));
        leader.applyOnly();
        leader.requests.writesAllowed(false, List.of(), 3);
        assertThat(leader.admission.operations()).isZero();
        int entries = leader.proposed().size();
        for (int i = 0; i < 5; i++) {
            leader.send(new Request.Open(session, 2));
            leader.applyOnly();
        }
        assertThat(leader.proposed()).as("a session is opened once").hasSize(entries);
        assertThat(leader.responses()).isEmpty();
        leader.send(new Request.Open(new UUID(0, 4), 2));
        assertThat(leader.responses())
                .containsExactly(new Response.NotExecuted(
                        new UUID(0, 4),
                        0,
                        Response.RejectReason.NO_QUORUM,
                        "writes need 3 nodes, but the leader can reach only []"));
        assertThat(leader.admission.operations()).isZero();

        leader.requests.writesAllowed(true, List.of(), 3);
        leader.commit();
        assertThat(leader.responses()).contains(new Response.Opened(session)).hasSize(4);
        assertThat(leader.admission.operations()).isZero();
    }

    /** [Q35] Each visit to the waiters of a queue with a rate reads the log time. */
    @Test
    void theCostOfAGrantDoesNotDependOnTheOtherQueuesThatAreDue() {
        LeaderScript script = LeaderScript.ready();
        DeliverySettings rated = DeliverySettings.UNSET.withOption("delivery.rate", "1/5s");
        for (int i = 0; i < 50; i++) {
            script.write(
                    2 * i + 1,
                    new CatalogAction.CreateQueue(
                            QueueSettings.of("rated" + i, "string").with(rated)));
            script.commit();
            script.write(2 * i + 2, new QueueAction.Offer("rated" + i, List.of(new byte[1])));
            script.commit();
        }
        var _ = script.responses();

        List<Integer> costs = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            script.timeReadings = 0;
            script.send(new Request.Interest("rated" + i, false, 1));
            costs.add(script.timeReadings);
        }
        assertThat(script.responses()).hasSize(50).allMatch(Response.Wake.class::isInstance);
        assertThat(costs).containsOnly(costs.get(0)).doesNotContain(0);
    }

    /** [S5] A node cannot have more calls in flight, whatever number of waiters it reports. */
    @Test
    void limitsOutstandingWakesPerNode() {
        LeaderScript script = LeaderScript.ready();
        // waiters on an unknown queue are woken, so that they get the error
        script.send(new Request.Interest("unknown", false, Integer.MAX_VALUE));
        List<Response> wakes = script.responses();
        assertThat(wakes).hasSize(WakeScheduler.MAX_OUTSTANDING).allMatch(Response.Wake.class::isInstance);
        script.send(new Request.Decline("unknown", false, ((Response.Wake) wakes.get(0)).wake()));
        assertThat(script.responses()).hasSize(1);
    }

    @Test
    void wokenPollFollowsItsOfferBeforeThatIsCommitted() {
        LeaderScript script = LeaderScript.ready();
        script.send(new Request.Interest("q", false, 3));
        script.write(1, LeaderScript.offer("a"));
        assertThat(script.responses()).containsExactly(new Response.Wake("q", false, 1));

        script.send(new Request.Interest("q", false, 2));
        script.send(new Request.Write(SESSION, 2, 1, List.of(), false, 1, LeaderScript.poll()));
        assertThat(script.proposed()).hasSize(2);

        script.commit();
        assertThat(script.responses()).hasSize(2).noneMatch(Response.Wake.class::isInstance);
        assertThat(script.state().readyCount("q")).isZero();
    }

    @Test
    void offerThatAddsNoReadyElementWakesNobody() {
        LeaderScript script = LeaderScript.ready();
        Action keyed = new QueueAction.OfferWith(
                "q", Envelope.wrap(new byte[1], OfferOptions.NONE.withOrderingKey("k")), null, 0);
        script.write(1, keyed);
        script.write(2, new DeliveryAction.Receive("q", 1, ActionTable.MINUTE));
        script.commit();
        script.confirm();
        script.commit();
        script.send(new Request.Interest("q", false, 1));

        script.write(3, keyed);
        script.write(4, new QueueAction.OfferDelayed("q", ActionTable.BODY, ActionTable.MINUTE));
        script.commit();

        assertThat(script.proposed()).hasSize(4);
        assertThat(script.responses()).noneMatch(Response.Wake.class::isInstance);
    }

    @Test
    void stepsOfGatewaysShareAnEntryAndFailAlone() {
        LeaderScript script = LeaderScript.ready();
        Function<String, Action> step = codec -> new CompositeAction.Atomically(
                List.of(), List.of(LeaderScript.offer(codec), new CompositeAction.CheckCodec("q", codec)));

        script.writeBatch(1, step.apply("bytes"), step.apply("string"), step.apply("bytes"));
        script.commit();

        assertThat(script.proposed()).hasSize(1);
        assertThat(script.state().readyCount("q")).isEqualTo(2);
    }

    @Test
    void publicationWakesTheReceiversOfItsSubscriptions() {
        LeaderScript script = LeaderScript.ready();
        script.write(1, new CatalogAction.CreateQueue(QueueSettings.of("topic:t", "bytes")));
        script.write(
                2, new CatalogAction.CreateTemporary(ActionTable.temporary("temporary:1", "t"), ActionTable.MINUTE));
        script.commit();
        script.send(new Request.Interest("temporary:1", false, 1));
        assertThat(script.responses()).noneMatch(Response.Wake.class::isInstance);

        script.write(3, new QueueAction.Offer("topic:t", ActionTable.BODY));
        script.commit();
        assertThat(script.responses()).contains(new Response.Wake("temporary:1", false, 1));
    }

    @Test
    void wokenOfferWithOptionsThatDoesNotFitIsNotWokenAgainImmediately() {
        LeaderScript script = LeaderScript.ready();
        script.write(
                1,
                new CatalogAction.DefineQueue(
                        ActionTable.QUEUE.with(DeliverySettings.UNSET.withCapacityBytes(10L)), true));
        script.write(2, LeaderScript.offer("12345"));
        script.commit();
        script.responses();

        script.send(new Request.Interest("q", true, 1));
        long wake = ((Response.Wake) script.responses().get(0)).wake();
        script.send(new Request.Interest("q", true, 0));
        script.send(new Request.Write(
                SESSION, 3, 1, List.of(), false, wake, new QueueAction.OfferWith("q", new byte[6], null, 0)));
        script.commit();
        script.send(new Request.Interest("q", true, 1));
        assertThat(script.responses()).noneMatch(Response.Wake.class::isInstance);
    }

    /** [S5] Two free slots wake a caller that needs three. Its wait must not write one entry after another. */
    @Test
    void wokenOfferThatDoesNotFitIsTriedAgainWhenItMayFit() {
        LeaderScript script = afterFailedOffer();
        script.send(new Request.Interest("q", true, 2));
        script.advance(WakeScheduler.PAUSE_NANOS + 3 * WakeScheduler.PAUSE_NANOS_PER_BYTE - 1);
        assertThat(script.responses()).isEmpty();
        script.advance(1);
        offerThreeWithoutSuccess(script, 3, wake(script).orElseThrow()); // because the other offer may need less
        script.send(new Request.Interest("q", true, 2));
        script.advance(100 * WakeScheduler.PAUSE_NANOS);
        assertThat(wake(script))
                .as("each has failed, and the queue is unchanged")
                .isEmpty();

        script.write(4, poll());
        script.commit();
        assertThat(wake(script)).as("there is room for three").isPresent();
    }

    /** [S5] The failure of a caller that has left says nothing about the caller behind it. */
    @Test
    void wakesRemainingOfferWhenFailedOneLeaves() {
        LeaderScript script = afterFailedOffer();
        script.send(new Request.Interest("q", true, 2));
        script.send(new Request.Interest("q", true, 1));
        script.advance(2 * WakeScheduler.PAUSE_NANOS);
        offerThreeWithoutSuccess(script, 3, wake(script).orElseThrow());

        script.send(new Request.Interest("q", true, 1));
        script.advance(100 * WakeScheduler.PAUSE_NANOS);
        assertThat(wake(script)).as("the remaining offer has failed too").isEmpty();
    }

    @Test
    void wakesOfferThatArrivesAfterFailedOneHasLeft() {
        LeaderScript script = afterFailedOffer();
        script.send(new Request.Interest("q", true, 1));
        script.send(new Request.Interest("q", true, 0));
        script.advance(2 * WakeScheduler.PAUSE_NANOS);
        assertThat(waitForRoom(script)).isPresent();
    }

    @Test
    void wakesOtherNodeWhenNodeOfFailedOfferDisconnects() {
        LeaderScript script = twoNodesWaitingAfterFailedOffer();
        script.disconnect(LeaderScript.NODE);
        script.advance(2 * WakeScheduler.PAUSE_NANOS);
        assertThat(wake(script)).isPresent();
    }

    @Test
    void wakesOtherNodeWhenNodeOfFailedOfferDisconnectsWithUnusedWake() {
        LeaderScript script = twoNodesWaitingAfterFailedOffer();
        script.advance(2 * WakeScheduler.PAUSE_NANOS);
        assertThat(wake(script)).as("the wake of the first node").isPresent();

        script.disconnect(LeaderScript.NODE);
        script.advance(1);
        assertThat(wake(script)).isPresent();
    }

    private static LeaderScript twoNodesWaitingAfterFailedOffer() {
        LeaderScript script = afterFailedOffer();
        Request interest = new Request.Interest("q", true, 1);
        script.send(interest);
        script.send(LeaderScript.OTHER, interest);
        assertThat(wake(script)).as("the pause has not ended").isEmpty();
        return script;
    }

    /** [S5] The counts do not show whether the failed caller waits again or another one has replaced it. */
    @Test
    void wakesOneOfferPeriodicallyAfterAllHaveFailed() {
        LeaderScript script = afterFailedOffer();
        for (long sequence = 3; sequence < 6; sequence++) {
            script.send(new Request.Interest("q", true, 1));
            script.advance(WakeScheduler.RETRY_NANOS);
            assertThat(wake(script)).isEmpty();
            script.advance(2 * WakeScheduler.PAUSE_NANOS);
            offerThreeWithoutSuccess(script, sequence, wake(script).orElseThrow());
        }
    }

    /** Returns a leader whose queue has two free slots, after a woken offer of three elements. */
    private static LeaderScript afterFailedOffer() {
        LeaderScript script = LeaderScript.ready();
        script.write(1, new QueueAction.Offer("q", Collections.nCopies(98, new byte[1])));
        script.commit();
        script.responses();
        offerThreeWithoutSuccess(script, 2, waitForRoom(script).orElseThrow());
        return script;
    }

    /** [S5] Smaller offers must neither take every place that becomes free, nor wait for room that does not come. */
    @Test
    void roomIsGatheredForAStepWhileTheQueueChanges() {
        LeaderScript script = LeaderScript.ready();
        script.write(1, new QueueAction.Offer("q", Collections.nCopies(99, new byte[1])));
        script.commit();
        script.responses();
        Action step = new CompositeAction.Atomically(
                List.of(), Collections.<Action>nCopies(3, new QueueAction.Offer("q", List.of(new byte[1]))));
        script.send(new Request.Write(
                SESSION,
                2,
                1,
                List.of(),
                false,
                waitForRoom(script).orElseThrow().wake(),
                step));
        script.send(new Request.Interest("q", true, 2));
        script.commit();

        script.advance(WakeScheduler.GATHERING_NANOS - 1);
        script.write(3, poll());
        script.commit();
        script.advance(WakeScheduler.GATHERING_NANOS - 1);
        assertThat(wake(script)).as("two places are free").isEmpty();

        script.advance(1);
        assertThat(wake(script)).as("the queue has stopped changing").isPresent();
    }

    private static Optional<Response.Wake> waitForRoom(LeaderScript script) {
        script.send(new Request.Interest("q", true, 1));
        return wake(script);
    }

    private static Optional<Response.Wake> wake(LeaderScript script) {
        return script.responses().stream()
                .filter(Response.Wake.class::isInstance)
                .map(Response.Wake.class::cast)
                .findFirst();
    }

    private static void offerThreeWithoutSuccess(LeaderScript script, long sequence, Response.Wake wake) {
        Action three = new QueueAction.Offer("q", Collections.nCopies(3, new byte[1]));
        script.send(new Request.Write(SESSION, sequence, 1, List.of(), false, wake.wake(), three));
        script.send(new Request.Interest("q", true, 0));
        script.commit();
        assertThat(script.responses()).hasSize(1).noneMatch(Response.Wake.class::isInstance);
    }

    @Test
    void limitsRequestsQueuedBeforeLeaderIsReady() {
        LeaderScript leader = new LeaderScript(new RequestLimiter(3, 1_000_000));
        leader.send(new Request.Open(SESSION, 1));
        leader.write(1, offer("a"));
        leader.send(read(1));
        leader.write(2, offer("b"));
        leader.send(read(2));
        leader.send(new Request.Open(SESSION, 1));
        assertThat(leader.responses())
                .containsExactly(
                        overloaded(2),
                        new Response.NotAnswered(2, Response.RejectReason.OVERLOADED, OVERLOAD_MESSAGE),
                        rejected(0, Response.RejectReason.OVERLOADED, OVERLOAD_MESSAGE));
        leader.commit();
        leader.confirm();
        leader.commit();
        assertThat(leader.responses()).hasSize(3);
    }

    private static final String OVERLOAD_MESSAGE = "too many operations are pending on the leader";

    /** [R7] Otherwise the held writes would advance by one poll per commit, more slowly than a proxy resends them. */
    @Test
    void proposesHeldPollsThatWouldEachWaitForACommit() {
        LeaderScript leader = LeaderScript.ready();
        for (int sequence = 1; sequence <= 6; sequence++) {
            leader.write(sequence, sequence % 2 == 1 ? poll() : offer("a"));
        }
        leader.confirm();
        leader.commit();
        List<Response> responses = leader.responses();
        assertThat(responses.get(0)).isInstanceOf(Response.ReadEmpty.class);
        assertThat(responses.subList(1, responses.size()))
                .extracting(LeaderRequestsTest::sequence)
                .containsExactly(2L, 3L, 4L, 5L, 6L);
    }

    @Test
    void limitsWritesHeldAfterPoll() {
        LeaderScript leader = LeaderScript.ready(new RequestLimiter(2, 1_000_000));
        leader.write(1, poll());
        leader.write(2, offer("a"));
        leader.write(3, offer("b"));
        assertThat(leader.responses()).containsExactly(overloaded(3));
    }

    @Test
    void releasesCapacityForEveryOutcome() {
        LeaderScript leader = LeaderScript.ready();
        leader.write(1, poll()); // read as empty
        leader.write(2, offer("a")); // executed after the poll
        leader.write(9, offer("z")); // a gap
        leader.send(read(1)); // answered
        leader.send(new Request.Read(SESSION, 2, 50, 1_000, new Query.QueueSize("q"))); // expires unanswered
        leader.send(new Request.Open(SESSION, 1)); // already open
        leader.send(new Request.Open(new UUID(0, 3), 2)); // new
        leader.confirm();
        leader.commit();
        leader.requests.writesAllowed(false, List.of(), 2);
        leader.write(3, offer("b")); // rejected
        leader.requests.writesAllowed(true, List.of(), 2);
        assertThat(leader.responses()).hasSize(7);
        assertThat(leader.admission.operations()).isEqualTo(1);
        leader.advance(1_000_000_000);
        assertThat(leader.admission.operations()).isZero();
        assertThat(leader.requests.pending()).isZero();
    }

    @Test
    void countsPollOnceWhenReadAndThenProposedOrRejected() {
        LeaderScript leader = LeaderScript.ready();
        leader.write(2, poll()); // not read as empty, because 1 is unsettled
        leader.confirm();
        assertThat(leader.admission.operations()).isEqualTo(1);
        leader.commit();
        assertThat(leader.responses()).hasSize(1);
        assertThat(leader.admission.operations()).isZero();
        leader.write(2, poll());
        leader.requests.writesAllowed(false, List.of(), 2);
        leader.confirm();
        assertThat(leader.responses()).hasSize(1).first().isInstanceOf(Response.NotExecuted.class);
        assertThat(leader.admission.operations()).isZero();
    }

    /** [S3] If the poll were answered as settled, the caller would lose an element that the other nodes still have. */
    @Test
    void pollWhoseBodyCannotBeReadFailsTheNodeAndIsNotAnswered() {
        LeaderScript leader = LeaderScript.ready();
        leader.write(1, offer("a"));
        leader.commit();
        leader.responses();
        leader.write(2, poll());
        leader.loseBodies();
        assertThatThrownBy(leader::commit).isInstanceOf(StorageException.class);
        assertThat(leader.responses()).isEmpty();
    }

    /** [D6] Without a repair, every such read would be retried until it timed out. */
    @Test
    void H37_corruptBodyStartsARepairButReleasedBodyDoesNot() {
        LeaderScript leader = LeaderScript.ready();
        leader.write(1, offer("a"));
        leader.commit();
        leader.responses();
        leader.loseBodies();
        leader.send(new Request.Read(SESSION, 1, 0, 1_000, new Query.Browse("q", 0, 1)));
        leader.confirm();
        assertThat(leader.responses()).singleElement().isInstanceOf(Response.NotAnswered.class);
        leader.bodies.lost = false;
        leader.bodies.corrupt = true;
        leader.send(new Request.Read(SESSION, 2, 0, 1_000, new Query.Browse("q", 0, 1)));
        leader.confirm();
        assertThat(leader.responses()).isEmpty();
        assertThat(leader.repairs).hasSize(1);
        leader.repairs.get(0).accept(List.of());
        assertThat(leader.responses()).singleElement().isInstanceOf(Response.NotAnswered.class);
    }

    @Test
    void ignoresMissingBodyOfAbandonedPoll() {
        LeaderScript leader = LeaderScript.ready();
        leader.write(1, offer("a"));
        leader.commit();
        leader.responses();
        leader.write(2, poll());
        leader.applyOnly();
        leader.send(new Request.Write(SESSION, 3, 3, List.of(), false, 0, offer("b")));
        leader.applyOnly();
        leader.loseBodies();
        leader.commit();
        assertThat(leader.responses())
                .containsExactly(new Response.Executed(SESSION, 3, new Result.Flag(true), List.of()));
    }
}
