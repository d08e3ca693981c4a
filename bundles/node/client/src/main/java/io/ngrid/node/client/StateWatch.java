package io.ngrid.node.client;

import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NodeId;
import io.ngrid.api.OverloadedException;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.callback.TaskTimer;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets calls wait for changes of the state that this node has applied [Q42]. They all examine it on one thread, which exists only while there
 * are such calls, so the event loop only signals. Thread-safe.
 */
public final class StateWatch {
    /** A call that waits. */
    public interface Watcher {
        /** The state may have changed. Runs on the thread of the watch; one run can stand for many changes. */
        void check();

        /** The node has closed. Must not block or run application code. */
        void fail(Throwable error);
    }

    private final TaskTimer timer;
    private final Set<Watcher> watchers = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean signalled = new AtomicBoolean();

    public StateWatch(NodeId node) {
        timer = new TaskTimer("ngrid-" + node + "-scans");
    }

    /** Adds a watcher, and checks it soon. */
    public void add(Watcher watcher) {
        watchers.add(watcher);
        if (timer.isClosed()) {
            close();
        } else {
            schedule(0, watcher::check);
        }
    }

    public void remove(Watcher watcher) {
        watchers.remove(watcher);
    }

    /** Runs a task on the thread of the watch, unless it is closed. */
    public TaskTimer.Task schedule(long delayNanos, Runnable task) {
        return timer.schedule(delayNanos, task);
    }

    /** Blocks until the published state includes an entry, ignoring interrupts. */
    public void awaitApplied(Supplier<@Nullable GridState> published, long index, long timeoutNanos) {
        join(whenApplied(published, index, timeoutNanos));
    }

    /** Blocks for a future, ignoring interrupts, and throws its failure as it is. */
    static void join(CompletableFuture<?> future) {
        try {
            var _ = future.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** The first published state that is found to include an entry. Dependent stages must not block or run application code. */
    CompletableFuture<GridState> whenApplied(Supplier<@Nullable GridState> published, long index, long timeoutNanos) {
        CompletableFuture<GridState> applied = new CompletableFuture<>();
        Watcher watcher = new Watcher() {
            @Override
            public void check() {
                GridState state = published.get();
                if (state != null && state.appliedIndex() >= index) {
                    applied.complete(state);
                }
            }

            @Override
            public void fail(Throwable error) {
                applied.completeExceptionally(error);
            }
        };
        watcher.check();
        if (applied.isDone()) {
            return applied;
        }
        TaskTimer.Task timeout = schedule(
                timeoutNanos,
                () -> watcher.fail(new OverloadedException(
                        "not executed: this node lags behind the leader by more than operation.timeout")));
        add(watcher);
        var _ = applied.whenComplete((state, error) -> {
            remove(watcher);
            timeout.cancel();
        });
        return applied;
    }

    /** Reports that a new state is published, in constant time. */
    public void signal() {
        if (!watchers.isEmpty() && signalled.compareAndSet(false, true)) {
            try {
                schedule(0, this::checkAll);
            } catch (Error e) { // or no later signal would be passed on [D5]
                signalled.set(false);
                throw e;
            }
        }
    }

    private void checkAll() {
        signalled.set(false);
        watchers.forEach(Watcher::check);
    }

    /** Fails all current and future watchers. */
    public void close() {
        timer.shutdown();
        for (Watcher watcher : watchers) {
            if (watchers.remove(watcher)) {
                watcher.fail(new NodeClosedException("not executed: the node is closed"));
            }
        }
    }
}
