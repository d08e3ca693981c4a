package io.ngrid.services;

import io.ngrid.api.NGridNode;
import io.ngrid.spi.callback.Threads;
import io.ngrid.spi.callback.Uninterruptibly;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Issues deferred calls on a new node, one at a time. Encoding runs application code, so calls run on a separate thread
 * that is abandoned if it hangs; otherwise the node would never become available. Not thread-safe.
 */
final class CallReplay implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CallReplay.class);

    private final NGridNode node;
    private final long limitNanos;
    private ExecutorService executor = newExecutor();
    private @Nullable Thread thread;

    CallReplay(NGridNode node, long operationTimeoutNanos) {
        this.node = node;
        // A healthy call may wait for admission until its timeout, and later writes must not overtake it.
        this.limitNanos = operationTimeoutNanos + TimeUnit.SECONDS.toNanos(1);
    }

    private ExecutorService newExecutor() {
        return Executors.newSingleThreadExecutor(task -> {
            Thread created = Threads.daemon("ngrid-services-replay", task);
            thread = created;
            return created;
        });
    }

    void issue(AsyncCall call) {
        CountDownLatch issued = new CountDownLatch(1);
        executor.execute(() -> {
            try {
                call.issue(node);
            } finally {
                issued.countDown();
            }
        });
        if (!awaitUninterruptibly(issued) && thread != null) {
            Throwable stack = new Throwable("stack of " + thread.getName());
            stack.setStackTrace(thread.getStackTrace());
            LOG.warn(
                    "event=callback_interrupted a codec or completion blocks the calls that waited for the node",
                    stack);
            executor.shutdownNow();
            executor = newExecutor();
        }
    }

    private boolean awaitUninterruptibly(CountDownLatch latch) {
        long deadline = System.nanoTime() + limitNanos;
        return Uninterruptibly.until(deadline, nanos -> latch.await(nanos, TimeUnit.NANOSECONDS));
    }

    @Override
    public void close() {
        executor.shutdown();
    }
}
