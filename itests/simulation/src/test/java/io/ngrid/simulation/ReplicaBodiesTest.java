package io.ngrid.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.client.session.ReplicaBodies;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.Response;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** [R9] The order and the fallbacks of local reads, with a replica that the test controls. */
class ReplicaBodiesTest implements ReplicaBodies.Host {
    private static final UUID SESSION = new UUID(0, 1);
    private static final long QUEUE = 5;
    private static final long INDEX = 10;
    private static final long WAIT = 20_000_000;
    private static final List<byte[]> BODIES = List.of(new byte[] {1, 2});

    private record Read(Consumer<List<byte[]>> done, Runnable failed) {}

    private final ReplicaBodies replica = new ReplicaBodies(this);
    private final Deque<Read> reads = new ArrayDeque<>();
    private final List<String> events = new ArrayList<>();
    private final Set<Long> settled = new HashSet<>();
    private long applied = INDEX;
    private long now;

    @Override
    public long now() {
        return now;
    }

    @Override
    public long appliedIndex() {
        return applied;
    }

    @Override
    public void read(long queue, List<Long> elements, Consumer<List<byte[]>> done, Runnable failed) {
        reads.add(new Read(done, failed));
    }

    @Override
    public boolean awaits(UUID session, long sequence) {
        return !settled.contains(sequence);
    }

    @Override
    public void deliver(Response response) {
        Response.OfElements delivered = (Response.OfElements) response;
        events.add((response instanceof Response.Part ? "part " : "result ") + delivered.sequence());
    }

    @Override
    public void resend(Response.Executed response) {
        events.add("resend " + response.sequence());
    }

    private static Response.Executed result(long sequence, long queue) {
        return new Response.Executed(SESSION, sequence, new Result.Polled(queue, List.of(sequence)), BODIES);
    }

    private void receiveAbridged(Response.OfElements response) {
        Response abridged = new Response.Abridged(
                response.with(List.of()), QUEUE, List.of(1L), INDEX, Response.Abridged.checksumOf(BODIES));
        replica.onResponse(ClientCodec.decodeResponse(ClientCodec.encode(abridged)));
    }

    @Test
    void onlyResultsWithoutElementsOvertakeARead() {
        receiveAbridged(result(1, QUEUE));
        replica.onResponse(result(2, QUEUE));
        replica.onResponse(new Response.Executed(SESSION, 3, new Result.Done(), List.of()));
        reads.remove().done.accept(BODIES);

        assertThat(events).containsExactly("result 3", "result 1", "result 2");
    }

    @Test
    void readsOnceTheElementsAreApplied() {
        applied = INDEX - 1;
        receiveAbridged(result(1, QUEUE));
        assertThat(reads).isEmpty();

        applied = INDEX;
        assertThat(replica.tick()).isEqualTo(WAIT);
        reads.remove().done.accept(BODIES);

        assertThat(events).containsExactly("result 1");
    }

    @Test
    void laggingReplicaFallsBack() {
        applied = INDEX - 1;
        receiveAbridged(result(1, QUEUE));
        now = WAIT;

        assertThat(replica.tick()).isEqualTo(Long.MAX_VALUE);
        assertThat(events).containsExactly("resend 1");
    }

    @Test
    void slowReadFallsBackAndIsThenIgnored() {
        receiveAbridged(result(1, QUEUE));
        now = WAIT;
        var _ = replica.tick();
        reads.remove().done.accept(BODIES);

        assertThat(events).containsExactly("resend 1");
    }

    @Test
    void differentBodyIsNeverDelivered() {
        receiveAbridged(result(1, QUEUE));
        reads.remove().done.accept(List.of(new byte[] {1, 3}));

        assertThat(events).containsExactly("resend 1");
    }

    @Test
    void lostPartDiscardsTheRestOfItsResult() {
        receiveAbridged(new Response.Part(SESSION, 1, 0, BODIES));
        reads.remove().failed.run();
        receiveAbridged(new Response.Part(SESSION, 1, 1, BODIES));
        replica.onResponse(result(1, QUEUE));

        assertThat(reads).isEmpty();
        assertThat(events).containsExactly("resend 1");
    }

    @Test
    void laterResultOfTheSameQueueWaitsForAResentOne() {
        receiveAbridged(result(1, QUEUE));
        reads.remove().failed.run();
        replica.onResponse(result(2, QUEUE));
        replica.onResponse(result(3, QUEUE + 1));
        replica.onResponse(result(1, QUEUE));

        assertThat(events).containsExactly("resend 1", "result 3", "result 1", "result 2");
    }

    @Test
    void laterResultStopsWaitingWhenTheResentCallFails() {
        receiveAbridged(result(1, QUEUE));
        reads.remove().failed.run();
        replica.onResponse(result(2, QUEUE));
        settled.add(1L);
        var _ = replica.tick();

        assertThat(events).containsExactly("resend 1", "result 2");
    }

    @Test
    void heldResultPrecedesThePartsOfAnotherAttempt() {
        receiveAbridged(result(1, QUEUE));
        reads.remove().failed.run();
        replica.onResponse(result(2, QUEUE));
        replica.onResponse(new Response.Part(SESSION, 2, 0, BODIES));

        assertThat(events).containsExactly("resend 1", "result 2", "part 2");
    }

    @Test
    void newAttemptReplacesOneThatHasLostAPart() {
        receiveAbridged(new Response.Part(SESSION, 1, 0, BODIES));
        reads.remove().failed.run();
        replica.onResponse(new Response.Part(SESSION, 1, 0, BODIES));
        replica.onResponse(result(1, QUEUE));

        assertThat(events).containsExactly("part 1", "result 1");
    }

    @Test
    void readOfADiscardedResponseIsIgnored() {
        receiveAbridged(result(1, QUEUE));
        replica.clear();
        reads.remove().done.accept(BODIES);

        assertThat(events).isEmpty();
    }
}
