package io.ngrid.console.http;

import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Bounds the server threads that one kind of blocking work can occupy. Excess requests fail instead of waiting. */
public final class ConcurrencyLimit {
    private final Semaphore permits;
    private final String message;

    /**
     * Creates a limit.
     *
     * @param work what is limited, in the plural
     */
    public ConcurrencyLimit(int max, String work) {
        permits = new Semaphore(max);
        message = max + " " + work + " are already in progress on this node; try again later";
    }

    /** Runs a task on the calling thread, or throws {@link Failure#BUSY}. */
    public <T> T run(Supplier<T> task) {
        if (!permits.tryAcquire()) {
            throw Failure.BUSY.exception(message).with("Retry-After", "1");
        }
        try {
            return task.get();
        } finally {
            permits.release();
        }
    }
}
