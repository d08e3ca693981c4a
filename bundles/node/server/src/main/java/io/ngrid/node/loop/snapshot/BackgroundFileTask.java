package io.ngrid.node.loop.snapshot;

import io.ngrid.api.NodeClosedException;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.lanes.Lanes;
import io.ngrid.spi.storage.UnfinishedException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a task that reads the node's files, such as a verification or a backup, on a temporary lane. Only one runs at a
 * time. Event loop only.
 */
public final class BackgroundFileTask {
    private final Lanes lanes;
    private final Lane loop;
    private final String role;
    private final String activity;
    private @Nullable Lane lane;
    private @Nullable CompletableFuture<?> pending;
    private volatile boolean closed;

    public BackgroundFileTask(Lanes lanes, Lane loop) {
        this(lanes, loop, "verify", "the files are being verified");
    }

    /**
     * Creates a runner for tasks other than verification.
     *
     * @param role the name of the lane
     * @param activity describes a running task, for the message that rejects a second one
     */
    public BackgroundFileTask(Lanes lanes, Lane loop, String role, String activity) {
        this.lanes = lanes;
        this.loop = loop;
        this.role = role;
        this.activity = activity;
    }

    /**
     * Starts a task.
     *
     * @param task reads the files; must pass each file's name to the given callback first, which throws once the node
     *     is closed
     * @param result completed with the task's result
     */
    public <T> void start(Function<Consumer<String>, T> task, CompletableFuture<T> result) {
        if (lane != null) {
            result.completeExceptionally(new IllegalStateException(activity + " already: try later"));
            return;
        }
        try {
            lane = lanes.start(role, now -> Long.MAX_VALUE, result::completeExceptionally);
        } catch (UnfinishedException e) {
            result.completeExceptionally(e);
            return;
        }
        pending = result;
        lane.execute(() -> {
            T value;
            try {
                value = task.apply(this::checkOpen);
            } finally {
                loop.execute(this::stopLane); // first, so that the caller's next task is not rejected
            }
            result.complete(value);
        });
    }

    private void checkOpen(String file) {
        if (closed) {
            throw new NodeClosedException("the node was closed before " + file + " could be read");
        }
    }

    /** Aborts the task and blocks until it has stopped reading. Must be called before the storage is closed. */
    public void close() {
        closed = true;
        stopLane();
    }

    /**
     * Aborts a task that changes none of the node's files, and abandons it if it does not stop in time.
     *
     * @param failure the message for the caller of an abandoned task
     * @return false if the task was abandoned; it ends at its next step
     */
    public boolean closeWithin(long nanos, String failure) {
        closed = true;
        Lane running = lane;
        lane = null;
        if (running == null || running.stopWithin(nanos)) {
            return true;
        }
        Objects.requireNonNull(pending).completeExceptionally(new NodeClosedException(failure));
        return false;
    }

    private void stopLane() {
        Lane running = lane;
        lane = null;
        pending = null;
        if (running != null) {
            running.stop();
        }
    }
}
