package io.ngrid.storage;

import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A caller waiting for the queue thread. The wait is uninterruptible and preserves the interrupt status. */
class Waiter {
    private final Thread caller = Thread.currentThread();
    private final boolean needsFsync;
    private @Nullable RuntimeException failure;
    private volatile boolean done;
    private boolean committed;

    Waiter() {
        this(true);
    }

    Waiter(boolean needsFsync) {
        this.needsFsync = needsFsync;
    }

    /** Records that the call's changes have reached the operating system, and whether they are durable. */
    void written(boolean durable) {
        committed |= durable || !needsFsync;
    }

    /** Fails the call unless it is already committed. Failing a committed poll would lose its elements. */
    void completeInShortage(RuntimeException shortage) {
        complete(committed ? null : shortage);
    }

    void complete(@Nullable RuntimeException newFailure) {
        failure = newFailure;
        done = true;
        LockSupport.unpark(caller);
    }

    void await() {
        boolean interrupted = false;
        while (!done) {
            LockSupport.park(this);
            interrupted |= Thread.interrupted();
        }
        if (interrupted) {
            caller.interrupt();
        }
        RuntimeException thrown = failure;
        if (thrown != null) {
            throw thrown;
        }
    }
}
