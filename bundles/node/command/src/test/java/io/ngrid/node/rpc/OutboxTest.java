package io.ngrid.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.command.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class OutboxTest {
    private final List<List<Long>> messages = new ArrayList<>();
    private final List<Long> accepted = new ArrayList<>();
    private final Outbox outbox = new Outbox(SizeLimits.DEFAULT, this::transmit);
    private boolean writable = true;
    private long sent;

    private boolean transmit(byte[] body) {
        if (writable) {
            messages.add(ClientCodec.decodeRequests(body).stream()
                    .map(request -> ((Request.Read) request).read())
                    .toList());
        }
        return writable;
    }

    private void send(int bytes, boolean batchable) {
        long number = ++sent;
        Request read = new Request.Read(new UUID(0, 0), number, 0, 1, new Query.Get("prices", new byte[bytes]));
        outbox.send(() -> ClientCodec.encode(read), batchable, () -> accepted.add(number));
    }

    @Test
    void unbatchableBodyKeepsItsOrder() {
        send(1, true);
        send(1, true);
        assertThat(messages).isEmpty();

        send(1, false);
        assertThat(messages).containsExactly(List.of(1L, 2L), List.of(3L));
    }

    @Test
    void limitsBatchSizeInBytes() {
        for (int i = 0; i < 3; i++) {
            send(SizeLimits.DEFAULT.joinedBytes() / 3, true);
        }
        send(SizeLimits.DEFAULT.joinedBytes(), true);
        send(1, true);
        outbox.flush();

        assertThat(messages).containsExactly(List.of(1L, 2L), List.of(3L), List.of(4L), List.of(5L));
    }

    @Test
    void limitsBodiesPerBatch() {
        for (int i = 0; i <= ClientCodec.MAX_JOINED; i++) {
            send(1, true);
        }
        outbox.flush();

        assertThat(messages).extracting(List::size).containsExactly(ClientCodec.MAX_JOINED, 1);
    }

    @Test
    void retriesRejectedBatchUnchanged() {
        writable = false;
        send(1, true);
        send(1, true);
        outbox.flush();
        send(1, true);
        assertThat(accepted).isEmpty();

        writable = true;
        outbox.retry();
        assertThat(messages).containsExactly(List.of(1L, 2L), List.of(3L));
        assertThat(accepted).containsExactly(1L, 2L, 3L);
    }
}
