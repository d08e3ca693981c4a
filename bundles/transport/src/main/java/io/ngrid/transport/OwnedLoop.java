package io.ngrid.transport;

import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.ngrid.spi.transport.Transport;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A loop of Netty's that has no thread: the one that made it runs it. Others wake its selector itself: after each wake of Netty's own, the
 * next wait would end at once, too, and cost system calls and a turn of the thread for nothing.
 */
final class OwnedLoop implements Transport.IoLoop {
    private static final int NOT_AT_ALL = -1;
    private static final long STEP_NANOS = 1_000_000;
    private static final int END_SECONDS = 5;

    private final KnownSelector selector = new KnownSelector();
    private final ManualIoEventLoop netty;
    private volatile boolean woken;
    private boolean ended; // guarded by this

    OwnedLoop(Thread owner) {
        netty = new ManualIoEventLoop(owner, NioIoHandler.newFactory(selector)) {
            @Override
            protected boolean canBlock() {
                return !woken;
            }
        };
    }

    ManualIoEventLoop netty() {
        return netty;
    }

    @Override
    public void run(long nanos) {
        netty.runNonBlockingTasks(0); // what was just sent goes out before anything is waited for
        netty.run(nanos > 0 ? nanos : NOT_AT_ALL);
        woken = false;
    }

    /** After the end there is no file descriptor to write to any more, or it is somebody else's. */
    @Override
    public synchronized void wake() {
        woken = true;
        if (!ended && !netty.inEventLoop()) {
            selector.wake();
        }
    }

    void runUntil(BooleanSupplier done) {
        while (!done.getAsBoolean()) {
            run(STEP_NANOS);
        }
    }

    void end() {
        synchronized (this) {
            ended = true;
        }
        netty.shutdownGracefully(0, END_SECONDS, TimeUnit.SECONDS);
        while (!netty.isTerminated()) {
            netty.run(STEP_NANOS);
        }
    }
}
