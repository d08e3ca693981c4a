package io.ngrid.node.client;

import io.ngrid.api.NotExecutedException;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Delays an asynchronous operation that depends on the feature level until this node knows that level. Later operations wait too, so that all are
 * sent in call order. If the level cannot be read, the waiting operations fail as not executed. Thread-safe.
 */
final class LevelGate {
    private final GridClient client;
    private final long timeoutNanos;
    private final Drain drain;

    // Guarded by this. An operation is removed only after it is sent, so that no later one overtakes it.
    private final Queue<Operation<?, ?>> waiting = new ArrayDeque<>();

    LevelGate(GridClient client, long timeoutNanos) {
        this.client = client;
        this.drain = new Drain(client);
        this.timeoutNanos = timeoutNanos;
    }

    /** Sends or queues an operation. The first operation that is queued starts the read of the level. */
    void send(Operation<?, ?> operation, boolean needsLevel) {
        drain.await();
        boolean open;
        boolean first;
        synchronized (this) {
            first = waiting.isEmpty();
            open = first && !(needsLevel && client.level() == GridClient.UNKNOWN);
            if (!open) {
                waiting.add(operation);
            }
        }
        if (open) {
            operation.send(null);
        } else if (first) {
            var unused =
                    client.readIndex(timeoutNanos).whenComplete((answer, error) -> drain.run(() -> release(error)));
        }
    }

    private void release(@Nullable Throwable error) {
        for (Operation<?, ?> next = first(); next != null; next = afterFirst()) {
            if (error == null) {
                next.send(null);
            } else {
                next.fail(
                        error instanceof NotExecutedException
                                ? error
                                : new NotExecutedException(
                                        "not executed: this node could not read the cluster's feature level", error));
            }
        }
    }

    private synchronized @Nullable Operation<?, ?> first() {
        return waiting.peek();
    }

    private synchronized @Nullable Operation<?, ?> afterFirst() {
        waiting.remove();
        return waiting.peek();
    }
}
