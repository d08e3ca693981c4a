package io.ngrid.transport;

import io.ngrid.spi.message.CallMessage;
import io.ngrid.spi.message.ClientResponse;
import io.ngrid.spi.message.Message;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import shaded.io.ngrid.transport.netty.buffer.ByteBuf;
import shaded.io.ngrid.transport.netty.channel.Channel;
import shaded.io.ngrid.transport.netty.channel.ChannelFuture;
import shaded.io.ngrid.transport.netty.channel.ChannelFutureListener;

/**
 * The write queue of one connection, bounded in bytes. Any thread may offer frames, and the I/O thread writes all
 * queued frames with a single flush.
 */
final class OutboundQueue {
    /** @param responseBytes the size of the frame if it is a large response, otherwise 0 */
    private record Queued(ByteBuf frame, int responseBytes) {}

    private final Channel channel;
    private final TrafficStats traffic;
    private final int maxBytes;
    private final Queue<Queued> queue = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean draining = new AtomicBoolean();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicLong largeResponseBytes = new AtomicLong();
    private long lastSentNanos = System.nanoTime(); // I/O thread only

    OutboundQueue(Channel channel, TrafficStats traffic, int maxBytes) {
        this.channel = channel;
        this.traffic = traffic;
        this.maxBytes = maxBytes;
    }

    /** Bytes not yet handed to the operating system. */
    long bytes() {
        return queuedBytes.get();
    }

    /** When a frame was last written. I/O thread only. */
    long lastSentNanos() {
        return lastSentNanos;
    }

    /**
     * Whether the queue has no room for a message. Lets callers skip encoding a frame that would be rejected. Calls and their responses wait
     * while it is half full, so that a burst of them leaves room for heartbeats and replication.
     */
    boolean isFullFor(Message message) {
        boolean call = message instanceof CallMessage;
        return queuedBytes.get() >= (call ? maxBytes / 2 : maxBytes)
                || (ClientResponse.isLarge(message) && largeResponseBytes.get() >= ClientResponse.MAX_BUFFERED_BYTES);
    }

    /**
     * Takes ownership of a frame, and either queues or releases it.
     *
     * @return false if there is no room. An empty queue accepts a frame of any size, which could otherwise never be
     *     sent
     */
    boolean offer(ByteBuf frame, boolean isLargeResponse) {
        int bytes = frame.readableBytes();
        long before = queuedBytes.getAndAdd(bytes);
        if (before > 0 && before + bytes > maxBytes) {
            queuedBytes.addAndGet(-bytes);
            frame.release();
            return false;
        }
        Queued queued = new Queued(frame, isLargeResponse ? bytes : 0);
        largeResponseBytes.addAndGet(queued.responseBytes);
        queue.add(queued);
        if (draining.compareAndSet(false, true)) {
            try {
                channel.eventLoop().execute(this::drain);
            } catch (RejectedExecutionException e) { // the transport is closed
                discard();
                return false;
            }
        }
        return true;
    }

    private void drain() {
        try {
            writeQueued();
        } catch (Error e) { // Netty would only log it, and continue after the lost frame
            channel.pipeline().fireExceptionCaught(e);
        }
    }

    private void writeQueued() {
        draining.set(false); // before reading the queue, so that a later offer schedules another drain
        Queued next = queue.poll();
        if (next == null) {
            return;
        }
        lastSentNanos = System.nanoTime();
        while (next != null) {
            int bytes = next.frame.readableBytes();
            int responseBytes = next.responseBytes;
            // A closed channel fails the write and releases the frame.
            channel.write(next.frame)
                    .addListener((ChannelFutureListener) future -> written(future, bytes, responseBytes));
            next = queue.poll();
        }
        channel.flush();
    }

    private void written(ChannelFuture future, int bytes, int responseBytes) {
        largeResponseBytes.addAndGet(-responseBytes);
        queuedBytes.addAndGet(-bytes);
        if (future.isSuccess()) {
            traffic.sent(bytes);
        } else if (future.cause() instanceof Error) {
            channel.pipeline().fireExceptionCaught(future.cause());
        }
    }

    private void discard() {
        draining.set(false);
        for (Queued next = queue.poll(); next != null; next = queue.poll()) {
            queuedBytes.addAndGet(-next.frame.readableBytes());
            next.frame.release();
        }
    }
}
