package io.ngrid.spi.callback;

import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * An event loop thread of a gateway. Its asynchronous calls fail instead of waiting for capacity, and their small results are completed on
 * it, which saves two thread hand-offs per call. It must not make blocking calls.
 */
public interface LoopThread {
    /** The maximum size of a request or result that a loop converts itself. */
    int MAX_BYTES = 64 << 10;

    /**
     * Returns the executor of this thread.
     *
     * @return an executor that throws {@link java.util.concurrent.RejectedExecutionException} when the loop has stopped
     */
    Executor loop();

    /**
     * Looks up the loop of the current thread.
     *
     * @return null on any other thread
     */
    static @Nullable Executor current() {
        return Thread.currentThread() instanceof LoopThread thread ? thread.loop() : null;
    }
}
