package io.ngrid.runtime.worker;

import io.ngrid.runtime.worker.core.Agent;
import io.ngrid.runtime.worker.core.Effect;
import io.ngrid.runtime.worker.core.WorkerCore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** Gives the threads of a worker exclusive access to its core, and wakes those that have work. No application code runs under its lock. */
final class SharedCore {
    /** A call of the core. */
    @FunctionalInterface
    interface Event {
        Event NONE = (_, _) -> {};

        void apply(WorkerCore core, long nowNanos);
    }

    /** A call of the core that has a result. */
    @FunctionalInterface
    interface Query<T> {
        T apply(WorkerCore core, long nowNanos);
    }

    private final WorkerCore core;

    /** The number of threads in {@link #await}. */
    private int waiters;

    SharedCore(WorkerCore core) {
        this.core = core;
    }

    /**
     * Reports the result of a thread's effect, and returns its next one. The thread enters a call under the same lock, so that a
     * pause or close can interrupt each call that it has not prevented.
     */
    synchronized Effect next(ConsumerThread thread, Event result) {
        long now = System.nanoTime();
        result.apply(core, now);
        Effect effect = core.next(thread, now);
        thread.enter(effect, now);
        wake();
        return effect;
    }

    /** Reports an event outside the sequence of an agent. The next agent that asks executes any release. */
    void report(Event event) {
        var _ = ask((target, now) -> {
            event.apply(target, now);
            return true;
        });
    }

    synchronized <T> T ask(Query<T> query) {
        try {
            return query.apply(core, System.nanoTime());
        } catch (Error e) {
            core.recover();
            throw e;
        } finally {
            wake();
        }
    }

    /** Allocates nothing. */
    synchronized void failed(ConsumerThread thread) {
        core.failed(thread, System.nanoTime());
        wake();
    }

    /** Allocates nothing. */
    synchronized void recover() {
        core.recover();
        wake();
    }

    private void wake() {
        for (Agent agent = core.pollWoken(); agent != null; agent = core.pollWoken()) {
            LockSupport.unpark(((ConsumerThread) agent).thread());
        }
        if (waiters > 0) {
            notifyAll();
        }
    }

    /** Waits until a condition holds or the deadline has passed. */
    synchronized void await(Predicate<WorkerCore> condition, long deadlineNanos) throws InterruptedException {
        waiters++;
        try {
            while (!condition.test(core) && deadlineNanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
            }
        } finally {
            waiters--;
        }
    }
}
