package io.ngrid.node.client.session;

import io.ngrid.spi.callback.OutOfMemory;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Completes calls in order. Waking a thread costs more than a call, so all completions of a turn go to the callback
 * lane as one batch. If a turn only has to wake a few blocked threads, the event loop wakes them directly, since the
 * callback lane would do nothing more. Event loop only.
 */
public final class CompletionQueue {
    private static final int MAX_INLINE_WAKES = 16;

    private final Executor callback;

    /** Number of batches submitted in earlier turns that have not finished yet. */
    private final AtomicInteger batchesInFlight = new AtomicInteger();

    private List<Runnable> pending = new ArrayList<>();
    private boolean onlyWakes = true;

    public CompletionQueue(Executor callback) {
        this.callback = callback;
    }

    /** Adds a completion that may start further calls. Application code never runs here: it has a separate executor. */
    public void add(Runnable completion) {
        pending.add(completion);
        onlyWakes = false;
    }

    /** Adds a completion that only wakes a blocked thread. */
    public void addWake(Runnable completion) {
        pending.add(completion);
    }

    /** Runs this turn's completions inline, or submits them to the callback lane. */
    public void endTurn() {
        if (pending.isEmpty()) {
            return;
        }
        List<Runnable> batch = pending;
        boolean inline = onlyWakes && batch.size() <= MAX_INLINE_WAKES && batchesInFlight.get() == 0;
        List<Runnable> next = new ArrayList<>();
        Iterator<Runnable> remaining = batch.iterator();
        if (!inline) { // before anything changes, so that the batch stays pending if this runs out of memory [D5]
            callback.execute(() -> run(remaining));
            batchesInFlight.incrementAndGet();
        }
        pending = next;
        onlyWakes = true;
        while (inline && remaining.hasNext()) {
            OutOfMemory.retry(remaining.next());
        }
    }

    private void run(Iterator<Runnable> batch) {
        try {
            while (batch.hasNext()) {
                OutOfMemory.retry(batch.next());
            }
        } finally {
            if (batch.hasNext()) { // a completion threw
                callback.execute(() -> run(batch));
            } else {
                batchesInFlight.decrementAndGet();
            }
        }
    }
}
