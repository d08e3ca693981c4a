package io.ngrid.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.message.ClientRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class WriteBatcherTest {
    private static final String NOT_BATCHABLE = "cannot be batched";
    private static final UUID SESSION = new UUID(0, 1);

    private final List<Request> sent = new ArrayList<>();
    private final WriteBatcher batches = new WriteBatcher(SizeLimits.DEFAULT, sent::add);
    private long sequence;

    private Request.Write send(Action action, boolean resent, long wake) {
        Request.Write write = new Request.Write(SESSION, ++sequence, 1, List.of(), resent, wake, action);
        batches.send(write);
        return write;
    }

    private Request.Write send(Action action) {
        return send(action, false, 0);
    }

    private static Action offer(String queue, int bytes) {
        return new QueueAction.Offer(queue, List.of(new byte[bytes]));
    }

    private static Action put(String key) {
        return new MapAction.Put("m", key.getBytes(StandardCharsets.UTF_8), new byte[1], MapAction.Condition.ALWAYS, 0);
    }

    private List<Integer> sizes() {
        batches.flush();
        return sent.stream().map(Request::operations).toList();
    }

    @Test
    void combinesWritesOfOneIteration() {
        List<Request> writes = List.of(
                send(offer("a", 1)),
                send(offer("a", 2)),
                send(offer("b", 3)),
                send(new QueueAction.Poll("a", 1)),
                send(put("k")));
        assertThat(sent).isEmpty();
        assertThat(sizes()).containsExactly(5);
        Request.Batch batch = (Request.Batch) sent.get(0);
        assertThat(batch.writes()).usingRecursiveComparison().isEqualTo(writes);
        assertThat(batch.bytes())
                .isEqualTo(writes.stream().mapToLong(Request::bytes).sum());
        assertThat(sizes()).hasSize(1);
    }

    @Test
    void sendsSingleWriteUnbatched() {
        Request write = send(offer("a", 1));
        batches.flush();
        assertThat(sent).containsExactly(write);
    }

    @Test
    void largeBatchIsOneArrayInTheRequestAndTheEntry() {
        Request.Write write = send(offer("a", ClientRequest.LARGE_BYTES));
        batches.flush();
        byte[] payload = ((Request.Batch) sent.get(0)).payload();

        Request.Batch atLeader = (Request.Batch) ClientCodec.decodeRequest(ClientCodec.encode(sent.get(0)));
        assertThat(atLeader.payload()).isSameAs(payload);
        assertThat(atLeader.writes()).usingRecursiveComparison().isEqualTo(List.of(write));
        assertThat(CommandCodec.operations(payload)).isEqualTo(new CommandCodec.Operations(SESSION, 1));
        assertThatThrownBy(() -> CommandCodec.decode(payload, 9)).hasMessageContaining("level 10");
    }

    @Test
    void singleWriteIsSharedUpToOneMebibyte() {
        send(offer("a", 1 << 20));
        Request tooLarge = send(offer("a", 2 << 20));
        batches.flush();
        assertThat(CommandCodec.isShared(((Request.Batch) sent.get(0)).payload()))
                .isTrue();
        assertThat(sent.get(1)).isSameAs(tooLarge);
    }

    @Test
    void largeAtomicStepIsASharedBatchOfItsOwn() {
        Action step = new CompositeAction.Atomically(List.of(), List.of(offer("a", ClientRequest.LARGE_BYTES)));
        send(offer("a", 1));
        send(step);
        send(offer("a", 1));
        assertThat(sizes()).containsExactly(1, 1, 1);
        byte[] payload = ((Request.Batch) sent.get(1)).payload();
        assertThat(CommandCodec.isShared(payload)).isTrue();
        assertThat(((Command.Batch) CommandCodec.decode(payload)).isExclusive()).isTrue();
        assertThatThrownBy(() -> CommandCodec.decode(payload, ReplayLevels.SHARED_WRITES - 1))
                .hasMessageContaining(NOT_BATCHABLE);

        Command two = new Command.Batch(SESSION, 1, 1, List.of(), List.of(), Command.steps(List.of(step, step)));
        assertThatThrownBy(() -> CommandCodec.decode(CommandCodec.encode(two))).hasMessageContaining(NOT_BATCHABLE);
    }

    @Test
    void sendsResentAndWokenWritesAlone() {
        send(offer("a", 1));
        send(offer("a", 1), true, 0);
        send(new QueueAction.Poll("a", 1), false, 7);
        send(new QueueAction.Clear("a"));
        assertThat(sizes()).containsExactly(1, 1, 1, 1);
        assertThat(sent).noneMatch(Request.Batch.class::isInstance);
    }

    @Test
    void keyIsPutOnceInABatch() {
        send(put("k"));
        send(put("l"));
        send(put("k"));
        send(put("m"));
        assertThat(sizes()).containsExactly(2, 2);
    }

    @Test
    void limitsBatchSize() {
        for (int i = 0; i < 5; i++) {
            send(offer("a", 100_000));
        }
        send(offer("a", 1 << 20));
        assertThat(sizes()).containsExactly(2, 2, 1, 1);
    }

    @Test
    void doesNotSendDiscardedWrites() {
        send(offer("a", 1));
        batches.discard();
        assertThat(sizes()).isEmpty();
    }
}
