package io.ngrid.node.rpc;

import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.spi.message.ClientRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Combines the consecutive writes of one event loop iteration into one request, which the leader appends as one entry.
 * A write that is resent or was triggered by a wake is sent alone. Event loop only.
 */
public final class WriteBatcher {

    /** A batch is applied without copying the bodies of its offers, so even a single offer of this size is sent as one. */
    private static final int MIN_SHARED_OFFER_BYTES = 512;

    private final long maxBytes;
    private final long maxSharedBytes;
    private final Consumer<Request> out;
    private final List<Request.Write> buffered = new ArrayList<>();
    private final Set<ByteBuffer> putKeys = new HashSet<>();
    private long bytes;

    public WriteBatcher(SizeLimits limits, Consumer<Request> out) {
        this.maxBytes = limits.batchBytes();
        this.maxSharedBytes = limits.sharedBytes();
        this.out = out;
    }

    /** Sends a request, or buffers it for the current batch. */
    public void send(Request request) {
        send(request, maxBytes);
    }

    /** Like {@link #send(Request)}, with a further limit on the size of the batch. */
    public void send(Request request, long batchBytes) {
        if (request instanceof Request.Write write
                && !write.resent()
                && write.wake() == 0
                && write.action().isBatchable()) {
            long size = Request.Write.sizeOf(write.action());
            if (bytes + size > batchBytes || !fits(write, size)) {
                flush();
            }
            if (write.action() instanceof MapAction.Put put) {
                putKeys.add(ByteBuffer.wrap(put.key()));
            }
            buffered.add(write);
            bytes += size;
        } else {
            flush();
            out.accept(
                    request instanceof Request.Write write && isSharedAlone(write)
                            ? Request.Batch.of(List.of(write), true)
                            : request);
        }
    }

    /** Whether a write that is not batchable becomes a shared batch of its own, so that the leader does not send it back. */
    private boolean isSharedAlone(Request.Write write) {
        return !write.resent()
                && write.wake() == 0
                && write.action().isShareable()
                && write.action().bytes() >= ClientRequest.LARGE_BYTES
                && Request.Write.sizeOf(write.action()) <= maxSharedBytes;
    }

    /**
     * An entry may put a key only once: the version of a value is the entry's index, and two values must not share a
     * version.
     */
    private boolean fits(Request.Write write, long size) {
        if (buffered.isEmpty()) {
            return true;
        }
        Request.Write last = buffered.getLast();
        return last.sequence() + 1 == write.sequence()
                && last.session().equals(write.session())
                && bytes + size <= maxBytes
                && !(write.action() instanceof MapAction.Put put && putKeys.contains(ByteBuffer.wrap(put.key())));
    }

    public void flush() {
        if (!buffered.isEmpty()) {
            int minBytes = buffered.getFirst().action() instanceof QueueAction.Offer
                    ? MIN_SHARED_OFFER_BYTES
                    : ClientRequest.LARGE_BYTES;
            boolean shared = bytes - buffered.size() * Request.OVERHEAD_BYTES >= minBytes && bytes <= maxSharedBytes;
            Request next = buffered.size() == 1 && !shared ? buffered.getFirst() : Request.Batch.of(buffered, shared);
            discard();
            out.accept(next);
        }
    }

    /** Discards the buffered writes after a change of leader. The proxy resends them. */
    public void discard() {
        buffered.clear();
        putKeys.clear();
        bytes = 0;
    }
}
