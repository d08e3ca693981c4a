package io.ngrid.node.loop.lanes;

import io.ngrid.api.NodeId;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.spi.transport.Transport;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lanes driven by threads {@code ngrid-<node>-<role>} and the machine's monotonic clock. */
public final class ThreadLanes implements Lanes {
    private static final int MAX_BATCH = 1_024;
    private static final long PAUSE_NANOS = 100_000_000L;

    private final NodeId node;

    /**
     * Makes lanes for a node.
     *
     * @param node the node
     */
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
        private @Nullable Throwable untold;
        private volatile Transport.@Nullable Sockets sockets;

        /** Whether it waits, or is about to: only then does a signal cost a system call. */
        private volatile boolean waiting;

        private volatile boolean stopping;
        private volatile boolean ended;

        ThreadLane(String name, Tick tick, Consumer<Throwable> failed) {
            this.tick = tick;
            this.failed = failed;
            this.thread = new Thread(this, name);
            thread.setDaemon(true);
        }

        @Override
        public boolean execute(Runnable task) {
            if (stopping && Thread.currentThread() != thread) {
                return false;
            }
            tasks.add(task);
            wake();
            return !ended || !tasks.remove(task); // it may have ended between the question and the addition
        }

        @Override
        public void wake() {
            if (!signalled.getAndSet(true) && waiting) { // it looks for a signal after it has said that it waits
                endWait();
            }
        }

        private void endWait() {
            Transport.Sockets served = sockets;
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
        public void serve(Transport.@Nullable Sockets served) {
            sockets = served;
        }

        @Override
        public void stop() {
            stopping = true;
            signalled.set(true);
            endWait();
            if (Thread.currentThread() != thread) {
                joinUninterruptibly();
            }
        }

        private void joinUninterruptibly() {
            boolean interrupted = false;
            while (thread.isAlive()) {
                try {
                    thread.join();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void run() {
            while (true) {
                boolean last = stopping;
                long next = turn();
                if (last) {
                    drain();
                    ended = true;
                    drain(); // what came between the question and the answer
                    return;
                }
                long wait = next == Long.MAX_VALUE ? Long.MAX_VALUE : next - System.nanoTime();
                Transport.Sockets served = sockets;
                waiting = true;
                boolean mayWait = !signalled.get() && !stopping;
                if (served != null) {
                    serve(served, mayWait ? wait : 0);
                } else if (mayWait && wait > 0) {
                    LockSupport.parkNanos(this, wait);
                }
                waiting = false;
                Thread.interrupted(); // nobody's business here [D4]
            }
        }

        private void serve(Transport.Sockets served, long nanos) {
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
            if (untold != null) {
                fail(untold);
            }
            @Nullable Runnable task = null;
            for (int i = 0; i < MAX_BATCH && (task = next()) != null; i++) {
                try {
                    task.run();
                } catch (Throwable e) { // a lane survives whatever a task does [H20]; the node decides
                    fail(e);
                }
            }
            if (task != null) { // more may wait: tick first, it is what sends the batch off
                signalled.set(true);
            }
            long next;
            try {
                next = tick.run(System.nanoTime());
            } catch (Throwable e) {
                fail(e);
                next = System.nanoTime() + PAUSE_NANOS;
            }
            return untold == null ? next : Math.min(next, System.nanoTime() + PAUSE_NANOS);
        }

        /** Takes the signals back that came with tasks done by now: they would cost a turn in which there is nothing to do. */
        private @Nullable Runnable next() {
            Runnable task = tasks.poll();
            if (task == null) {
                signalled.set(false);
                task = tasks.poll();
            }
            return task;
        }

        /** What the node cannot take in, for lack of memory say, it is told again with the next turn. */
        private void fail(Throwable e) {
            untold = e;
            try {
                failed.accept(e);
                untold = null;
            } catch (Throwable another) {
                untold = another;
            }
        }
    }
}
