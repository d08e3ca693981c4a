package io.ngrid.simulation;

import io.ngrid.spi.message.ClientResponse;
import io.ngrid.spi.message.Message;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;

/**
 * Sends the messages of one direction of a connection over a link with limited bandwidth. It transmits one segment at a
 * time, so the connections of a port share it equally. It does not model TCP's retransmissions or its congestion
 * window.
 *
 * <p>A paused process sends only what is in its socket buffer.
 */
final class Transmitter {
    /** Receives a message once for each of its segments. */
    interface Receiver {
        void transmitted(Message message, boolean complete);
    }

    private record Queued(Message message, long departs, long endOffset) {}

    private final VirtualNetwork network;
    private final Link link;
    private final BooleanSupplier paused;
    private final Receiver receiver;
    private final Deque<Queued> queue = new ArrayDeque<>();
    private long queuedOffset;
    private long sentOffset;
    private long offsetAtPause;
    private boolean transmitting;

    /** @param paused whether either process is paused, so that only the socket buffer is transmitted */
    Transmitter(VirtualNetwork network, Link link, BooleanSupplier paused, Receiver receiver) {
        this.network = network;
        this.link = link;
        this.paused = paused;
        this.receiver = receiver;
    }

    /** Whether messages must take this path. After a limit is lifted, they must not overtake those that are still queued. */
    boolean isInUse() {
        return link.isLimited() || !queue.isEmpty();
    }

    /** Queues a message, or returns false if the real transport would have no room for it. */
    boolean offer(Message message, long departs) {
        int size = Connection.size(message);
        long socketEnd = sentOffset + network.socketBufferBytes;
        if (queuedOffset > socketEnd && !network.hasRoom(queuedOffset - socketEnd + size)) {
            return false;
        }
        if (ClientResponse.isLarge(message)
                && largeResponseBytesAfter(socketEnd) >= ClientResponse.MAX_BUFFERED_BYTES) {
            return false;
        }
        queuedOffset += size;
        queue.add(new Queued(message, departs, queuedOffset));
        resume();
        return true;
    }

    private long largeResponseBytesAfter(long offset) {
        return queue.stream()
                .filter(queued -> queued.endOffset > offset && ClientResponse.isLarge(queued.message))
                .mapToLong(queued -> Connection.size(queued.message))
                .sum();
    }

    /** Transmits the next segment, unless one is in transmission or the link is blocked. */
    void resume() {
        Queued head = queue.peek();
        offsetAtPause = paused.getAsBoolean() ? offsetAtPause : sentOffset;
        if (head == null || transmitting || link.isCut() || sentOffset - offsetAtPause >= network.socketBufferBytes) {
            return;
        }
        transmitting = true;
        long bytes = Math.min(network.segmentBytes, head.endOffset - sentOffset);
        network.time.at(Math.max(head.departs, link.reserve(bytes, network.time.now())), () -> transmitted(bytes));
    }

    private void transmitted(long bytes) {
        transmitting = false;
        Queued head = queue.peek();
        if (head != null) {
            sentOffset += bytes;
            boolean complete = sentOffset >= head.endOffset;
            if (complete) {
                queue.remove();
            }
            receiver.transmitted(head.message, complete);
            resume();
        }
    }

    /** Discards the queued messages, because the connection has ended. */
    void clear() {
        queue.clear();
        sentOffset = queuedOffset;
    }
}
