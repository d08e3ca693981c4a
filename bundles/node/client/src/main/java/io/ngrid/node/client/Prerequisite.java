package io.ngrid.node.client;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Something that must happen before operations can be sent, such as the creation of their queue. Thread-safe. */
final class Prerequisite {
    private final CallOrder order;
    private volatile @Nullable Supplier<RuntimeException> failure;
    private volatile boolean done;

    Prerequisite(CallOrder order) {
        this.order = order;
    }

    static List<Prerequisite> both(List<Prerequisite> first, List<Prerequisite> second) {
        return second.isEmpty()
                ? first
                : Stream.concat(first.stream(), second.stream()).toList();
    }

    /**
     * Sends or fails the operations that wait. Only the first outcome counts.
     *
     * @param error creates the exception for each operation; null for a success
     */
    void complete(@Nullable Supplier<RuntimeException> error) {
        order.release(this, error);
        synchronized (this) {
            notifyAll();
        }
    }

    /** Only for the {@link CallOrder}, whose monitor keeps the outcome from changing while it adds an operation. */
    void setOutcome(@Nullable Supplier<RuntimeException> error) {
        if (!done) {
            failure = error;
            done = true;
        }
    }

    boolean isDone() {
        return done;
    }

    /** Null unless it has failed. */
    @Nullable
    Supplier<RuntimeException> failure() {
        return failure;
    }

    /** Returns whether it is done. */
    synchronized boolean await(long nanos) throws InterruptedException {
        long start = System.nanoTime();
        for (long left = nanos; !done && left > 0; left = nanos - (System.nanoTime() - start)) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return done;
    }
}
