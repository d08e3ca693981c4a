package io.ngrid.node.loop;

import io.ngrid.node.client.ClientCodec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Requests or responses on their way to one node, in order. They wait here for room in the connection's buffer [R7], or for others to
 * share a message with. Event loop only.
 */
final class Outbox {
    /** Bodies share a message while they have no more bytes than this together. */
    static final int MAX_JOINED_BYTES = 64 << 10;

    /** Encoded when its turn comes, and only once. */
    private static final class Waiting {
        final boolean joins;
        final Runnable accepted;
        private @Nullable Supplier<byte[]> encoder;
        private byte @Nullable [] body;

        Waiting(Supplier<byte[]> encoder, boolean joins, Runnable accepted) {
            this.encoder = encoder;
            this.joins = joins;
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

    private final Predicate<byte[]> connection;
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    /** Whether a flush is running, or the last one found no room. */
    private boolean busy;

    /** @param connection sends a body; false if it has no room */
    Outbox(Predicate<byte[]> connection) {
        this.connection = connection;
    }

    /**
     * Sends a body behind those that wait.
     *
     * @param joins whether it may share a message; then it waits for a flush, or for a body that may not
     * @param accepted run when there was room for it; may send more
     */
    void send(Supplier<byte[]> encoder, boolean joins, Runnable accepted) {
        waiting.add(new Waiting(encoder, joins, accepted));
        if (!joins) {
            flush();
        }
    }

    /** Sends what waits, unless there was no room before. */
    void flush() {
        if (!busy) {
            retry();
        }
    }

    /** Sends what waits, as far as there is room. */
    void retry() {
        busy = true;
        while (!waiting.isEmpty()) {
            Waiting next = waiting.element().joins ? takeJoined() : waiting.remove();
            if (!connection.test(next.body())) {
                waiting.addFirst(next);
                return;
            }
            next.accepted.run();
        }
        busy = false;
    }

    /** Takes the first one, and makes one of it and those behind it that fit. */
    private Waiting takeJoined() {
        Waiting first = waiting.remove();
        List<byte[]> bodies = new ArrayList<>(List.of(first.body()));
        List<Runnable> accepted = new ArrayList<>(List.of(first.accepted));
        int room = MAX_JOINED_BYTES - first.body().length;
        while (bodies.size() < ClientCodec.MAX_JOINED && nextFits(room)) {
            Waiting next = waiting.remove();
            bodies.add(next.body());
            accepted.add(next.accepted);
            room -= next.body().length;
        }
        return bodies.size() == 1
                ? first
                : new Waiting(() -> ClientCodec.join(bodies), false, () -> accepted.forEach(Runnable::run));
    }

    private boolean nextFits(int room) {
        Waiting next = waiting.peek();
        return room > 0 && next != null && next.joins && next.body().length <= room;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Forgets what waits. */
    void clear() {
        waiting.clear();
        busy = false;
    }
}
