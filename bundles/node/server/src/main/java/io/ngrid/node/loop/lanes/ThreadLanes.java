package io.ngrid.node.loop.lanes;

import io.ngrid.api.NodeId;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.callback.Threads;
import io.ngrid.spi.callback.Uninterruptibly;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.spi.transport.Transport;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lanes backed by threads named {@code ngrid-<node>-<role>} and the system's monotonic clock. */
public final class ThreadLanes implements Lanes {
    private static final int MAX_BATCH = 1_024;
    private static final long FAILURE_PAUSE_NANOS = 100_000_000L;

    static {
        OutOfMemory.load();
    }

    private final NodeId node;

    public ThreadLanes(NodeId node) {
        this.node = node;
    }

    @Override
    public Lane start(String role, Lane.Tick tick, Consumer<Throwable> failed) {
        ThreadLane lane = new ThreadLane("ngrid-" + node + "-" + role, tick, failed);
        try {
            lane.thread.start();
        } catch (OutOfMemoryError e) {
            throw new UnfinishedException(
                    "cannot start thread " + lane.thread.getName() + ": " + e.getMessage()
                            + "; check the thread limit (ulimit -u, pids.max) and free memory",
                    e);
        }
        return lane;
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    private static final class ThreadLane implements Lane, Runnable {
        private final ConcurrentLinkedQueue<Runnable> tasks = new ConcurrentLinkedQueue<>();
        private final AtomicBoolean signalled = new AtomicBoolean();
        private final Tick tick;
        private final Consumer<Throwable> failed;
        private final Thread thread;
        private @Nullable Throwable unreported;
        private volatile Transport.@Nullable IoLoop sockets;

        /** Whether the thread is blocked or about to block. Only then does a signal need a system call. */
        private volatile boolean waiting;

        private volatile boolean stopping;
        private volatile boolean ended;

        ThreadLane(String name, Tick tick, Consumer<Throwable> failed) {
            this.tick = tick;
            this.failed = failed;
            this.thread = Threads.daemon(name, this);
            Uninterruptibly.load();
        }

        @Override
        public boolean execute(Runnable task) {
            if (stopping && Thread.currentThread() != thread) {
                return false;
            }
            tasks.add(task);
            wake();
            return !ended || !tasks.remove(task); // the lane may have ended between the check and the add
        }

        @Override
        public void wake() {
            if (!signalled.getAndSet(true) && waiting) { // the thread checks the signal after it sets waiting
                unblock();
            }
        }

        private void unblock() {
            Transport.IoLoop served = sockets;
            if (served == null) {
                LockSupport.unpark(thread);
            } else {
                served.wake();
            }
        }

        @Override
        public boolean canServe() {
            return true;
        }

        @Override
        public void serve(Transport.@Nullable IoLoop served) {
            sockets = served;
        }

        @Override
        public void stop() {
            var _ = stopWithin(Long.MAX_VALUE);
        }

        @Override
        public boolean stopWithin(long nanos) {
            stopping = true;
            signalled.set(true);
            unblock();
            return Thread.currentThread() == thread || Uninterruptibly.join(thread, nanos, TimeUnit.NANOSECONDS);
        }

        @Override
        public void run() {
            while (!ended || !tasks.isEmpty()) {
                try {
                    loop();
                } catch (Error e) { // even the first use of a class can run out of memory
                    OutOfMemory.backOff(e);
                }
            }
        }

        private void loop() {
            while (true) {
                boolean last = stopping;
                long next = turn();
                if (last) {
                    drain();
                    ended = true;
                    drain(); // tasks added just before ended was set
                    return;
                }
                long wait = next == Long.MAX_VALUE ? Long.MAX_VALUE : next - System.nanoTime();
                Transport.IoLoop served = sockets;
                waiting = true;
                boolean mayWait = !signalled.get() && !stopping;
                if (served != null) {
                    serve(served, mayWait ? wait : 0);
                } else if (mayWait && wait > 0) {
                    LockSupport.parkNanos(this, wait);
                }
                waiting = false;
                Thread.interrupted(); // lanes ignore interrupts [D4]
            }
        }

        private void serve(Transport.IoLoop served, long nanos) {
            try {
                served.run(nanos);
            } catch (Throwable e) {
                fail(e);
            }
        }

        private void drain() {
            while (!tasks.isEmpty()) {
                turn();
            }
        }

        private long turn() {
            if (unreported != null) {
                fail(unreported);
            }
            @Nullable Runnable task = null;
            for (int i = 0; i < MAX_BATCH && (task = next()) != null; i++) {
                try {
                    task.run();
                } catch (Throwable e) { // a lane survives any task failure [H20]; the node decides what to do
                    fail(e);
                }
            }
            if (task != null) { // more tasks may be queued, but tick first: the tick sends this batch
                signalled.set(true);
            }
            long next;
            try {
                next = tick.run(System.nanoTime());
            } catch (Throwable e) {
                fail(e);
                next = System.nanoTime() + FAILURE_PAUSE_NANOS;
            }
            return unreported == null ? next : Math.min(next, System.nanoTime() + FAILURE_PAUSE_NANOS);
        }

        /** Clears the signal when the queue is empty, because signals for completed tasks would cause an idle turn. */
        private @Nullable Runnable next() {
            Runnable task = tasks.poll();
            if (task == null) {
                signalled.set(false);
                task = tasks.poll();
            }
            return task;
        }

        /**
         * If the handler runs out of memory, nothing else runs until it has handled the original failure, which may be
         * a failed fsync, and then its own [D5]. Any other failure of the handler is reported in the next turn.
         */
        private void fail(Throwable e) {
            Throwable failure = e;
            Throwable next = null;
            unreported = null;
            while (failure != null) {
                try {
                    failed.accept(failure);
                    failure = next;
                    next = null;
                } catch (Throwable handlerFailure) {
                    if (!OutOfMemory.caused(handlerFailure)) {
                        unreported = handlerFailure;
                        return;
                    }
                    next = OutOfMemory.caused(failure) ? null : handlerFailure;
                    OutOfMemory.pause();
                }
            }
        }
    }
}
