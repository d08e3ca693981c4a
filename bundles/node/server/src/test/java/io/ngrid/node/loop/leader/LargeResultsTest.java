package io.ngrid.node.loop.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.MapSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.SizeLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Small requests with large results and answers [R7]. */
class LargeResultsTest {
    private static final SizeLimits LIMITS = new SizeLimits(1 << 20);

    /** Eight of these fill what a session may remember. */
    private static final byte[] VALUE = new byte[LIMITS.rememberedBytes() / 8];

    private final LeaderScript leader = new LeaderScript(RequestLimiter.of(SizeLimits.DEFAULT), LIMITS, Long.MAX_VALUE);
    private long otherSequence = 1;

    LargeResultsTest() {
        leader.commit();
        writeOnOtherNode(new CatalogAction.CreateMap(MapSettings.of("m", "bytes", "bytes")));
        IntStream.range(0, 20).forEach(key -> writeOnOtherNode(put(key)));
        leader.commit();
        leader.responses();
    }

    private void writeOnOtherNode(Action action) {
        otherSequence++;
        leader.send(
                LeaderScript.OTHER,
                new Request.Write(LeaderScript.OTHER_SESSION, otherSequence, 1, List.of(), false, 0, action));
    }

    private static MapAction.Put put(int key) {
        return new MapAction.Put("m", new byte[] {(byte) key}, VALUE, MapAction.Condition.ALWAYS, 0);
    }

    private static Action remove(int key) {
        return new MapAction.Remove("m", new byte[] {(byte) key}, null);
    }

    private void removeInOneBatch(int count) {
        leader.writeBatch(
                1,
                IntStream.rangeClosed(1, count)
                        .mapToObj(LargeResultsTest::remove)
                        .toArray(Action[]::new));
        leader.commit();
    }

    private void resendRemoval(int sequence, long floor) {
        leader.send(new Request.Write(LeaderScript.SESSION, sequence, floor, List.of(), true, 0, remove(sequence)));
        leader.commit();
    }

    private List<Long> deferred() {
        return leader.responses().stream()
                .flatMap(response -> response instanceof Response.NotExecuted rejected
                                && rejected.reason() == Response.RejectReason.OVERLOADED
                        ? Stream.of(rejected.sequence())
                        : Stream.empty())
                .toList();
    }

    @Test
    void splitsTheResultsOfABatch() {
        removeInOneBatch(8);

        long next = 1;
        for (Response response : leader.responses()) {
            assertThat(ClientCodec.encode(response).length).isLessThan(LIMITS.responseBytes());
            assertThat(((Response.Results) response).first()).isEqualTo(next);
            next += ((Response.Results) response).results().size();
        }
        assertThat(next).isEqualTo(9);
    }

    @Test
    void defersWritesUntilEarlierResultsAreSettled() {
        removeInOneBatch(11);
        assertThat(deferred()).containsExactly(9L, 10L, 11L);

        resendRemoval(10, 9);
        assertThat(deferred()).as("no write overtakes a deferred one").containsExactly(10L);

        IntStream.of(9, 10, 11).forEach(sequence -> resendRemoval(sequence, 9));
        assertThat(leader.responses()).hasSize(3).allMatch(Response.Executed.class::isInstance);
        assertThat(leader.state().query(new Query.MapSize("m"))).isEqualTo(new Answer.Count(9));
    }

    @Test
    void retriesAndOtherNodesProceedWhileWritesAreDeferred() {
        removeInOneBatch(9);
        assertThat(deferred()).containsExactly(9L);

        writeOnOtherNode(remove(19));
        IntStream.rangeClosed(1, 8).forEach(sequence -> resendRemoval(sequence, 1));

        assertThat(leader.responses())
                .hasSize(9)
                .allSatisfy(response -> assertThat(((Result.Previous) ((Response.Executed) response).result()).value())
                        .isEqualTo(VALUE));
    }

    @Test
    void abandonedWriteDefersNoLaterOne() {
        removeInOneBatch(9);
        leader.responses();

        leader.send(new Request.Write(LeaderScript.SESSION, 10, 8, List.of(9L), false, 0, remove(10)));
        leader.commit();

        assertThat(leader.responses()).singleElement().isInstanceOf(Response.Executed.class);
    }

    /** A poll can overtake queued writes that have an older floor. If it is deferred, the state does not learn its floor. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deferredWriteReleasesNoResults(boolean raisesFloor) {
        removeInOneBatch(9);
        leader.responses();
        long floor = raisesFloor ? 9 : 1;
        List<Long> closed = raisesFloor ? List.of() : List.of(2L, 3L);

        leader.send(new Request.Write(LeaderScript.SESSION, 10, floor, closed, false, 0, remove(10)));
        resendRemoval(9, 1);
        assertThat(deferred()).containsExactly(10L, 9L);

        leader.send(new Request.Write(LeaderScript.SESSION, 9, floor, closed, true, 0, remove(9)));
        leader.commit();
        assertThat(leader.responses()).singleElement().isInstanceOf(Response.Executed.class);
    }

    @Test
    void newLeaderCountsTheStoredResults() {
        removeInOneBatch(8);

        RememberedResults results = new RememberedResults(
                LIMITS, leader.state().sessions().get(LeaderScript.SESSION).get());

        assertThat(results.tryAdd(9, 0, 1, List.of())).isFalse();
        assertThat(results.tryAdd(9, 0, 2, List.of())).isTrue();
    }

    static Stream<Action> writesOfANewKey() {
        MapAction.Put put = put(99);
        return Stream.of(
                put,
                new MapAction.PutWithTtl(put, 1_000_000_000),
                new MapAction.PutAll("m", List.of(put.key()), List.of(VALUE)),
                new CompositeAction.Idempotent("producer", 1, new CompositeAction.Atomically(List.of(), List.of(put))));
    }

    @ParameterizedTest
    @MethodSource("writesOfANewKey")
    void countsAValueThatIsNotAppliedYet(Action write) {
        writeOnOtherNode(write);

        for (int sequence = 1; sequence <= 9; sequence++) {
            leader.write(sequence, new MapAction.Put("m", new byte[] {99}, new byte[0], MapAction.Condition.ABSENT, 0));
        }

        assertThat(deferred()).containsExactly(9L);
    }

    @Test
    void countsAValueThatItsOwnBatchWrites() {
        Action failing = new MapAction.Remove("m", new byte[] {99}, 1L);

        leader.writeBatch(
                1,
                Stream.concat(Stream.of(put(99)), Collections.nCopies(9, failing).stream())
                        .toArray(Action[]::new));

        assertThat(deferred()).containsExactly(10L);
    }

    @Test
    void readsWaitInOrderWhileLargeAnswersAreUnsent() {
        leader.drains = false;
        for (int read = 1; read <= 100; read++) {
            leader.send(new Request.Read(LeaderScript.SESSION, read, 0, 10_000, new Query.Get("m", new byte[1])));
        }
        leader.confirm();
        List<Response> answers = new ArrayList<>(leader.responses());
        assertThat(answers).as("one value exceeds the limit").hasSize(1);

        while (leader.hasUndrained()) {
            leader.acceptOne();
        }

        answers.addAll(leader.responses());
        assertThat(answers)
                .extracting(answer -> ((Response.Answered) answer).read())
                .isEqualTo(LongStream.rangeClosed(1, 100).boxed().toList());
        assertThat(leader.requests.pending()).isZero();
    }
}
