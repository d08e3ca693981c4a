package io.ngrid.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.ClientResponse;
import io.ngrid.spi.message.Message;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The write queue of one connection, bounded in bytes. Any thread may offer frames, and the I/O thread writes all
 * queued frames with a single flush.
 */
final class OutboundQueue {
    private final Channel channel;
    private final TrafficStats traffic;
    private final int maxBytes;
    private final Queue<ByteBuf> queue = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean draining = new AtomicBoolean();
    private final AtomicLong queuedBytes = new AtomicLong();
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
        boolean call = message instanceof ClientRequest || message instanceof ClientResponse;
        return queuedBytes.get() >= (call ? maxBytes / 2 : maxBytes);
    }

    /**
     * Takes ownership of a frame, and either queues or releases it.
     *
     * @return false if there is no room. An empty queue accepts a frame of any size, which could otherwise never be
     *     sent
     */
    boolean offer(ByteBuf frame) {
        int bytes = frame.readableBytes();
        long before = queuedBytes.getAndAdd(bytes);
        if (before > 0 && before + bytes > maxBytes) {
            queuedBytes.addAndGet(-bytes);
            frame.release();
            return false;
        }
        queue.add(frame);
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
        ByteBuf frame = queue.poll();
        if (frame == null) {
            return;
        }
        lastSentNanos = System.nanoTime();
        while (frame != null) {
            int bytes = frame.readableBytes();
            // A closed channel fails the write and releases the frame.
            channel.write(frame).addListener((ChannelFutureListener) future -> written(future, bytes));
            frame = queue.poll();
        }
        channel.flush();
    }

    private void written(ChannelFuture future, int bytes) {
        queuedBytes.addAndGet(-bytes);
        if (future.isSuccess()) {
            traffic.sent(bytes);
        } else if (future.cause() instanceof Error) {
            channel.pipeline().fireExceptionCaught(future.cause());
        }
    }

    private void discard() {
        draining.set(false);
        for (ByteBuf frame = queue.poll(); frame != null; frame = queue.poll()) {
            queuedBytes.addAndGet(-frame.readableBytes());
            frame.release();
        }
    }
}
