package io.ngrid.amqp.link;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;

/**
 * The thread of a connection. Tasks can be submitted from any thread, never run inside the call, and must not block.
 * What a task writes is flushed. Tasks still run after the connection has ended, so that they can clean up; they are
 * dropped only once the server has stopped.
 */
public interface Loop extends Executor {
    /** Runs a task after a delay, unless the result is cancelled. */
    Future<?> schedule(Duration delay, Runnable task);

    /** Returns the time of the monotonic clock on which delays are measured. */
    default long nanoTime() {
        return System.nanoTime();
    }
}
