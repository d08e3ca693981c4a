package io.ngrid.node.client;

import io.ngrid.api.OverloadedException;
import io.ngrid.node.rpc.Request;
import io.ngrid.spi.callback.OutOfMemory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the operations of a node that wait for a {@link Prerequisite}. Later operations of the same thread, or on the same queue, topic or map, wait
 * behind them, so that all are sent in call order [S1]. Other operations are not delayed. Thread-safe.
 */
public final class CallOrder {
    private static final class Entry {
        final Operation<?, ?> operation;
        final List<Object> keys;
        final List<Prerequisite> prerequisites;
        final @Nullable Runnable onUnknownName;

        @Nullable
        Entry next;

        Entry(
                Operation<?, ?> operation,
                List<String> names,
                List<Prerequisite> prerequisites,
                @Nullable Runnable onUnknownName) {
            this.operation = operation;
            this.keys = new ArrayList<>(names);
            this.keys.add(operation.caller());
            this.prerequisites = prerequisites;
            this.onUnknownName = onUnknownName;
        }

        boolean isReady() {
            return prerequisites.stream().allMatch(Prerequisite::isDone);
        }

        /** Null unless a prerequisite has failed. */
        @Nullable
        Supplier<RuntimeException> failure() {
            for (Prerequisite each : prerequisites) {
                if (each.failure() != null) {
                    return each.failure();
                }
            }
            return null;
        }

        /** Throws an error only before it has sent anything. */
        void sendOrFail() {
            Supplier<RuntimeException> failure = failure();
            if (failure == null) {
                operation.send(onUnknownName);
            } else {
                operation.fail(failure.get());
            }
        }
    }

    // Guarded by this. The list is intrusive, so that changing it cannot run out of memory [D5].
    // An entry is removed only after it is sent, so that no later operation overtakes it.
    private volatile @Nullable Entry first;
    private @Nullable Entry last;
    private int count;
    private long bytes;

    /** The threads and names behind which operations must wait. Null stands for all, after this set could not grow. */
    private @Nullable Set<Object> heldKeys = new HashSet<>();

    private @Nullable Thread releasing;
    private boolean releaseAgain;

    /** Completes at the end of the current or next release. It exists only if a caller waits for it. */
    private @Nullable CompletableFuture<Boolean> released;

    /** Whether every operation without a prerequisite would be sent immediately. */
    boolean isEmpty() {
        return first == null;
    }

    /** Sends an operation that is ordered only after the others of its thread. Flow control does not block it here. */
    void send(GridClient client, Operation<?, ?> operation) {
        send(client, operation, List.of(), List.of(), null);
    }

    /**
     * Sends an operation now or later, or fails it if a prerequisite fails.
     *
     * @param names the queues, topics and maps that it uses
     * @param onUnknownName see {@link Operation#send}
     */
    void send(
            GridClient client,
            Operation<?, ?> operation,
            List<String> names,
            List<Prerequisite> prerequisites,
            @Nullable Runnable onUnknownName) {
        if (prerequisites.isEmpty() && isEmpty()) {
            operation.send(onUnknownName);
            return;
        }
        Entry entry = new Entry(operation, names, prerequisites, onUnknownName);
        if (mustWait(entry)) {
            if (!names.isEmpty()) {
                awaitIfBacklogged(client, entry);
            }
            awaitRelease(client, operation.remainingNanos());
            operation.defer();
        }
        boolean waits;
        synchronized (this) {
            waits = mustWait(entry);
            if (waits
                    && count < GridClient.MAX_PENDING_CALLS
                    && bytes + operation.bytes() <= GridClient.MAX_PENDING_BYTES) {
                add(entry);
                return;
            }
        }
        if (waits) {
            operation.fail(
                    new OverloadedException(
                            "not executed: " + GridClient.MAX_PENDING_CALLS + " calls, or "
                                    + GridClient.MAX_PENDING_BYTES
                                    + " bytes, are already waiting for their queue or map to be created; retry when they have completed"));
        } else {
            entry.sendOrFail();
        }
    }

    private synchronized boolean mustWait(Entry entry) {
        return !entry.isReady() || (!isEmpty() && (heldKeys == null || !Collections.disjoint(heldKeys, entry.keys)));
    }

    private void add(Entry entry) {
        Set<Object> keys = heldKeys;
        if (last == null) {
            first = entry;
        } else {
            last.next = entry;
        }
        last = entry;
        count++;
        bytes += entry.operation.bytes();
        try {
            if (keys != null) {
                keys.addAll(entry.keys);
            }
        } catch (OutOfMemoryError e) {
            heldKeys = null;
        }
    }

    /** Blocks a caller as the node's admission would, because the held operations later bypass it [R8]. An interrupt ends the wait. */
    private void awaitIfBacklogged(GridClient client, Entry entry) {
        try {
            while (true) {
                CompletableFuture<Boolean> progress;
                long backlog;
                synchronized (this) {
                    if (isEmpty() || !mustWait(entry)) {
                        return;
                    }
                    progress = released();
                    backlog = bytes + count * Request.OVERHEAD_BYTES;
                }
                if (!client.awaitBacklog(backlog, progress, entry.operation.remainingNanos())) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A release usually runs on the completion lane. A caller in a tight loop could keep it busy forever, so that no call would complete. */
    private void awaitRelease(GridClient client, long nanos) {
        CompletableFuture<Boolean> end;
        synchronized (this) {
            if (releasing == null || releasing == Thread.currentThread() || ClusterCalls.mustNotBlock(client)) {
                return;
            }
            end = released();
        }
        if (client.onApplicationLoop()) {
            return;
        }
        try {
            var unused = end.get(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // The operation is held like any other, and then times out.
        }
    }

    private CompletableFuture<Boolean> released() {
        if (released == null) {
            released = new CompletableFuture<>();
        }
        return released;
    }

    /** Sends or fails the operations that no longer have to wait. If another thread is doing that, it does so once more instead. */
    void release() {
        synchronized (this) {
            releaseAgain = true;
            if (releasing != null) {
                return;
            }
            releasing = Thread.currentThread();
        }
        CompletableFuture<Boolean> end;
        try {
            while (true) {
                try {
                    if (releaseOnce()) {
                        break;
                    }
                } catch (Error e) {
                    OutOfMemory.backOff(e);
                }
            }
        } finally {
            synchronized (this) {
                releasing = releasing == Thread.currentThread() ? null : releasing;
                end = released;
                released = null;
            }
            if (end != null) {
                end.complete(true);
            }
        }
    }

    /** Returns false if a prerequisite has completed meanwhile. */
    private boolean releaseOnce() {
        Set<Object> held = new HashSet<>();
        Entry kept = null;
        synchronized (this) {
            releaseAgain = false;
        }
        while (true) {
            Entry entry;
            synchronized (this) {
                entry = kept == null ? first : kept.next;
                if (entry == null) {
                    heldKeys = held;
                    releasing = releaseAgain ? releasing : null;
                    return !releaseAgain;
                }
            }
            if (entry.failure() != null || (entry.isReady() && Collections.disjoint(held, entry.keys))) {
                try {
                    entry.sendOrFail();
                } catch (
                        RuntimeException e) { // its caller has returned, and the later operations must not wait forever
                    entry.operation.fail(e);
                }
                remove(kept, entry);
            } else {
                held.addAll(entry.keys);
                kept = entry;
            }
        }
    }

    private synchronized void remove(@Nullable Entry previous, Entry entry) {
        if (previous == null) {
            first = entry.next;
        } else {
            previous.next = entry.next;
        }
        if (entry.next == null) {
            last = previous;
        }
        count--;
        bytes -= entry.operation.bytes();
    }
}
