package io.ngrid.storage;

import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A call that waits for a queue's thread. An interrupt does not end the wait; the flag is set again afterwards. */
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

    /** Notes that the operating system has the call's changes, and whether they are durable. */
    void written(boolean durable) {
        committed |= durable || !needsFsync;
    }

    /** A call that is committed succeeds anyway: the elements of a poll would be lost otherwise. */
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
