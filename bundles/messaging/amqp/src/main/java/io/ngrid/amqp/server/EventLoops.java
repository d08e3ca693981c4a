package io.ngrid.amqp.server;

import io.ngrid.spi.callback.LoopThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import shaded.io.ngrid.amqp.netty.channel.EventLoop;
import shaded.io.ngrid.amqp.netty.channel.SingleThreadIoEventLoop;
import shaded.io.ngrid.amqp.netty.channel.nio.NioIoHandler;
import shaded.io.ngrid.amqp.netty.util.concurrent.FastThreadLocalThread;

/** The I/O threads. They have no Netty group, because a group starts a global thread when it ends. */
final class EventLoops {
    private static final int MAX_THREADS = 4;

    private final List<EventLoop> loops = new ArrayList<>();
    private final AtomicInteger turn = new AtomicInteger();

    private final class IoThread extends FastThreadLocalThread implements LoopThread {
        private final int position;

        IoThread(Runnable task, String name, int position) {
            super(task, name);
            this.position = position;
        }

        @Override
        public Executor loop() {
            return loops.get(position);
        }
    }

    EventLoops(ServerThreads threads) {
        int count = Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors());
        try {
            for (int i = 0; i < count; i++) {
                int position = i;
                ThreadFactory factory = threads.factory("io", (task, name) -> new IoThread(task, name, position));
                loops.add(new SingleThreadIoEventLoop(null, factory, NioIoHandler.newFactory()));
            }
        } catch (RuntimeException e) {
            shutdown();
            throw e;
        }
    }

    EventLoop next() {
        return loops.get(Math.floorMod(turn.getAndIncrement(), loops.size()));
    }

    /** Closes all channels, and lets the threads end. */
    void shutdown() {
        for (EventLoop loop : loops) {
            var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }

    /** Runs a task on a loop, unless the server has stopped. */
    static void execute(EventLoop loop, Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            // Nothing is left that the task could act on.
        }
    }

    /** Schedules a task on a loop, unless the server has stopped. */
    static Future<?> schedule(EventLoop loop, Duration delay, Runnable task) {
        try {
            return loop.schedule(task, TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(null);
        }
    }
}
