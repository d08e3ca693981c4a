package io.ngrid.transport;

import io.ngrid.spi.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The dedicated snapshot connections to one peer, which keep snapshot chunks from delaying other messages. There is at
 * most one in each direction, and both close with the primary connection. Modified by the I/O thread and readable by
 * any thread.
 *
 * <pre>
 *   none    -> opening  a chunk is ready to send
 *   opening -> open     the peer accepted
 *   opening -> none     failed: chunks use the primary connection for a while
 *   open    -> none     broken or idle
 * </pre>
 */
final class SnapshotConnections {
    private static final int MAX_BUFFERED_CHUNKS = 64;

    private volatile @Nullable Connection outbound;
    private volatile @Nullable Connection inbound;
    private volatile boolean paused;
    private final AtomicInteger queued = new AtomicInteger();
    private final List<Message> waiting = new ArrayList<>();
    private long pauseEndNanos;
    private boolean opening;

    /** The open connection on which this node sends chunks, or null. */
    @Nullable
    Connection outbound() {
        return outbound;
    }

    /**
     * Like {@link #outbound}, but null while a chunk is queued for the I/O thread, so that later chunks cannot overtake it.
     */
    @Nullable
    Connection outboundIfNoneQueued() {
        return queued.get() == 0 ? outbound : null;
    }

    /** Records that a chunk was queued for the I/O thread. */
    void queued() {
        queued.incrementAndGet();
    }

    /** Records that the I/O thread has handled a queued chunk. */
    void dequeued() {
        queued.decrementAndGet();
    }

    /** The open connection on which this node receives and acknowledges chunks, or null. */
    @Nullable
    Connection inbound() {
        return inbound;
    }

    /** Whether chunks should wait for a dedicated connection. */
    boolean isWanted() {
        return !paused;
    }

    /**
     * Buffers a chunk until the connection is open, and returns whether the caller must open it. Only one attempt runs
     * at a time. It always ends with {@link #outboundOpened} or {@link #failed}, even if the primary connection closes
     * meanwhile.
     */
    boolean buffer(Message chunk) {
        if (waiting.size() < MAX_BUFFERED_CHUNKS) { // otherwise it is dropped and later resent
            waiting.add(chunk);
        }
        boolean first = !opening;
        opening = true;
        return first;
    }

    void outboundOpened(Connection connection) {
        opening = false;
        waiting.forEach(connection::send);
        waiting.clear();
        outbound = connection; // set last, so that direct sends follow the buffered chunks
    }

    void inboundOpened(Connection connection) {
        Connection previous = inbound;
        inbound = connection;
        if (previous != null) {
            previous.close("replaced by a new snapshot connection");
        }
    }

    /** Records a failed attempt and returns the buffered chunks. */
    List<Message> failed(long pauseUntilNanos) {
        opening = false;
        paused = true;
        pauseEndNanos = pauseUntilNanos;
        List<Message> buffered = List.copyOf(waiting);
        waiting.clear();
        return buffered;
    }

    void closed(Connection connection) {
        if (outbound == connection) {
            outbound = null;
        }
        if (inbound == connection) {
            inbound = null;
        }
    }

    /** Closes both connections because the primary connection has closed. */
    void closeAll() {
        waiting.clear();
        paused = false;
        for (Connection connection : new @Nullable Connection[] {outbound, inbound}) {
            if (connection != null) {
                closed(connection);
                connection.close("the primary connection has closed");
            }
        }
    }

    void tick(long nowNanos, long idleNanos) {
        paused &= nowNanos - pauseEndNanos < 0;
        Connection open = outbound;
        if (open != null && nowNanos - open.lastReadNanos() > idleNanos) {
            open.close("idle");
        }
    }

    int count() {
        return (outbound == null ? 0 : 1) + (inbound == null ? 0 : 1);
    }

    long outboundBytes() {
        Connection out = outbound;
        Connection in = inbound;
        return (out == null ? 0 : out.outboundBytes()) + (in == null ? 0 : in.outboundBytes());
    }
}
