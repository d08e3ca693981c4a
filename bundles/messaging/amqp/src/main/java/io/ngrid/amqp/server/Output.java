package io.ngrid.amqp.server;

import io.ngrid.amqp.link.Budget;
import io.ngrid.amqp.link.Loop;
import java.util.ArrayList;
import java.util.List;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.jspecify.annotations.Nullable;
import shaded.io.ngrid.amqp.netty.buffer.ByteBuf;
import shaded.io.ngrid.amqp.netty.channel.Channel;

/** Collects the frames that a connection writes, and bounds what its client has not read. Used only on its loop. */
final class Output {
    /** Links send no further message above this number of unsent bytes. */
    static final int HIGH_WATER = 128 << 10;

    /** Answers cannot wait for the client to read, so their bytes above the high-water mark have a limit. */
    static final int MAX_UNREAD_ANSWERS = 1 << 20;

    private static final int BATCH = 32 << 10;
    private static final int TRANSFER_DESCRIPTOR = 0x14;
    private static final int DESCRIPTOR_OFFSET = 10;
    private static final byte[] HEARTBEAT = {0, 0, 0, 8, 2, 0, 0, 0};

    private final Channel channel;
    private final Loop loop;
    private final Budget budget;
    private final Runnable overflow;
    private final List<Runnable> waiters = new ArrayList<>();
    private @Nullable ByteBuf batch;
    private long unsent;
    private long unreadAnswers;
    private boolean flushScheduled;
    private boolean sealed;
    private long lastWrite = System.nanoTime();

    Output(Channel channel, Loop loop, Budget budget, Runnable overflow) {
        this.channel = channel;
        this.loop = loop;
        this.budget = budget;
        this.overflow = overflow;
    }

    void write(ProtonBuffer frame) {
        byte[] bytes = new byte[frame.getReadableBytes()];
        frame.copyInto(frame.getReadOffset(), bytes, 0, bytes.length);
        write(bytes);
    }

    void heartbeat() {
        write(HEARTBEAT);
    }

    /** Nothing may follow the close frame. */
    void seal() {
        sealed = true;
    }

    void write(byte[] frame) {
        if (sealed || !channel.isActive()) {
            return;
        }
        lastWrite = System.nanoTime();
        boolean transfer = frame.length > DESCRIPTOR_OFFSET && frame[DESCRIPTOR_OFFSET] == TRANSFER_DESCRIPTOR;
        if (!isWritable() && !transfer && unreadAnswers <= MAX_UNREAD_ANSWERS) {
            unreadAnswers += frame.length;
            if (unreadAnswers > MAX_UNREAD_ANSWERS) {
                loop.execute(overflow);
            }
        }
        unsent += frame.length;
        budget.add(frame.length);
        if (batch == null) {
            batch = channel.alloc().ioBuffer(frame.length);
        }
        batch.writeBytes(frame);
        if (batch.readableBytes() >= BATCH) {
            flush();
        } else if (!flushScheduled) {
            // One system call serves the frames of all tasks that are already waiting.
            flushScheduled = true;
            EventLoops.execute(channel.eventLoop(), () -> {
                flushScheduled = false;
                flush();
            });
        }
    }

    private void flush() {
        ByteBuf frames = batch;
        batch = null;
        if (frames != null) {
            int size = frames.readableBytes();
            var _ = channel.writeAndFlush(frames).addListener(written -> sent(size));
        }
    }

    private void sent(int size) {
        unsent -= size;
        budget.release(size);
        if (isWritable()) {
            unreadAnswers = 0;
            waiters.forEach(loop::execute);
            waiters.clear();
        }
    }

    boolean isWritable() {
        return unsent < HIGH_WATER && channel.isActive();
    }

    void onWritable(Runnable task) {
        if (isWritable()) {
            loop.execute(task);
        } else {
            waiters.add(task);
        }
    }

    long silentNanos() {
        return System.nanoTime() - lastWrite;
    }
}
