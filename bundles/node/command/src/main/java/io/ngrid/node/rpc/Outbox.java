package io.ngrid.node.rpc;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An ordered queue of outbound requests or responses for one node. Bodies wait here for space in the connection's
 * buffer [R7], or to be batched into one message. Event loop only.
 */
public final class Outbox {

    /** A queued body. It is encoded lazily, and only once. */
    private static final class Item {
        final boolean batchable;
        final Runnable accepted;
        private @Nullable Supplier<byte[]> encoder;
        private byte @Nullable [] body;

        Item(Supplier<byte[]> encoder, boolean batchable, Runnable accepted) {
            this.encoder = encoder;
            this.batchable = batchable;
            this.accepted = accepted;
        }

        byte[] body() {
            if (encoder != null) {
                body = encoder.get();
                encoder = null;
            }
            return Objects.requireNonNull(body);
        }
    }

    private final int maxJoinedBytes;
    private final Predicate<byte[]> connection;
    private Deque<Item> queue = new ArrayDeque<>();

    /** Whether a flush is running, or the last one found the buffer full. */
    private boolean busy;

    /**
     * Creates an empty outbox.
     *
     * @param connection sends a body, or returns false if its buffer is full
     */
    public Outbox(SizeLimits limits, Predicate<byte[]> connection) {
        this.maxJoinedBytes = limits.joinedBytes();
        this.connection = connection;
    }

    /**
     * Enqueues a body.
     *
     * @param batchable whether it may share a message; if so, it waits for a flush or for a body that is not batchable
     * @param accepted run once the connection has accepted the body; may send more
     */
    public void send(Supplier<byte[]> encoder, boolean batchable, Runnable accepted) {
        queue.add(new Item(encoder, batchable, accepted));
        if (!batchable) {
            flush();
        }
    }

    /** Sends the queued bodies, unless the buffer was full at the last attempt. */
    public void flush() {
        if (!busy) {
            retry();
        }
    }

    /** Sends queued bodies until the buffer is full. */
    public void retry() {
        busy = true;
        while (!queue.isEmpty()) {
            Item next = queue.element().batchable ? takeBatch() : queue.remove();
            if (!connection.test(next.body())) {
                queue.addFirst(next);
                return;
            }
            next.accepted.run();
        }
        busy = false;
    }

    /** Removes the first body and merges it with as many of the following ones as fit. */
    private Item takeBatch() {
        Item first = queue.remove();
        List<byte[]> bodies = new ArrayList<>(List.of(first.body()));
        List<Runnable> accepted = new ArrayList<>(List.of(first.accepted));
        int remainingBytes = maxJoinedBytes - first.body().length;
        while (bodies.size() < ClientCodec.MAX_JOINED && nextFits(remainingBytes)) {
            Item next = queue.remove();
            bodies.add(next.body());
            accepted.add(next.accepted);
            remainingBytes -= next.body().length;
        }
        return bodies.size() == 1
                ? first
                : new Item(() -> ClientCodec.join(bodies), false, () -> accepted.forEach(Runnable::run));
    }

    private boolean nextFits(int remainingBytes) {
        Item next = queue.peek();
        return remainingBytes > 0 && next != null && next.batchable && next.body().length <= remainingBytes;
    }

    public boolean isEmpty() {
        return queue.isEmpty();
    }

    public void clear() {
        queue = new ArrayDeque<>(); // one that failed to grow cannot be cleared [D5]
        busy = false;
    }
}
