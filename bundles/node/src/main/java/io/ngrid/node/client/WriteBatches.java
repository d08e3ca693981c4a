package io.ngrid.node.client;

import io.ngrid.node.state.MapAction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Puts the writes of one turn of the event loop that follow each other into one request, of which the leader makes one entry. What is
 * sent again, or follows a wake, goes by itself. Event loop only.
 */
public final class WriteBatches {
    static final long MAX_BYTES = 256 << 10;

    private final BooleanSupplier areKnown;
    private final Consumer<Request> out;
    private final List<Request.Write> waiting = new ArrayList<>();
    private final Set<ByteBuffer> put = new HashSet<>();
    private long bytes;

    /**
     * Nothing waits.
     *
     * @param areKnown whether the cluster's feature level has batches
     * @param out sends a request
     */
    public WriteBatches(BooleanSupplier areKnown, Consumer<Request> out) {
        this.areKnown = areKnown;
        this.out = out;
    }

    /** Sends a request, or keeps it until more have come. */
    public void send(Request request) {
        if (request instanceof Request.Write write
                && !write.resent()
                && write.wake() == 0
                && write.action().mayShareAnEntry()
                && areKnown.getAsBoolean()) {
            if (!fits(write)) {
                flush();
            }
            if (write.action() instanceof MapAction.Put wanted) {
                put.add(ByteBuffer.wrap(wanted.key()));
            }
            waiting.add(write);
            bytes += write.bytes();
        } else {
            flush();
            out.accept(request);
        }
    }

    /** A key is put once in an entry: its version is the entry's index, and two values must not share one. */
    private boolean fits(Request.Write write) {
        if (waiting.isEmpty()) {
            return true;
        }
        Request.Write last = waiting.get(waiting.size() - 1);
        return last.sequence() + 1 == write.sequence()
                && last.session().equals(write.session())
                && bytes + write.bytes() <= MAX_BYTES
                && !(write.action() instanceof MapAction.Put wanted && put.contains(ByteBuffer.wrap(wanted.key())));
    }

    /** Sends what waits. */
    public void flush() {
        if (!waiting.isEmpty()) {
            Request next = waiting.size() == 1 ? waiting.get(0) : Request.Batch.of(waiting);
            forget();
            out.accept(next);
        }
    }

    /** Whoever was to get what waits is not the leader any more: all of it is sent again. */
    public void forget() {
        waiting.clear();
        put.clear();
        bytes = 0;
    }
}
