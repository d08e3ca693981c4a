package io.ngrid.node.client.queue;

import io.ngrid.api.QueueAdmin;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueScan;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.StateWatch;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.Query;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.ScanCursor;
import io.ngrid.node.state.queue.DeliveryLimits;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.callback.LoopThread;
import io.ngrid.spi.callback.TaskTimer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds candidates in the state of this node, and reads from the leader those that are still ready [Q42]. */
class ClusterScan<E> implements QueueScan<E> {
    private static final long MAX_WAIT_NANOS = Long.MAX_VALUE / 4;

    private final String queue;
    private final GridClient client;
    private final StateWatch watch;
    private final ClusterCalls calls;
    private final Function<GridClient.ReadResult, List<QueueElement<E>>> elements;

    // Guarded by this.
    private List<Long> newlySkipped = new ArrayList<>();

    // Only on the thread of the watch.
    private final ScanCursor cursor = new ScanCursor();

    /** The index of the latest read. An older state would yield candidates that the leader has already refused. */
    private long readIndex;

    /** The creation index of the queue in the latest read. */
    volatile long created;

    ClusterScan(
            String queue,
            GridClient client,
            ClusterCalls calls,
            Function<GridClient.ReadResult, List<QueueElement<E>>> elements) {
        this.queue = queue;
        this.client = client;
        this.watch = client.stateWatch();
        this.calls = calls;
        this.elements = elements;
    }

    @Override
    public CompletableFuture<List<QueueElement<E>>> nextAsync(int max, Duration wait) {
        return new Call(checkMax(max), Math.clamp(TimeUnit.NANOSECONDS.convert(wait), 0, MAX_WAIT_NANOS)).start();
    }

    static int checkMax(int max) {
        if (max < 1 || max > QueueAdmin.MAX_PAGE) {
            throw new IllegalArgumentException("max = " + max + " is not allowed: 1 to " + QueueAdmin.MAX_PAGE);
        }
        return max;
    }

    @Override
    public synchronized void skip(long sequence) {
        newlySkipped.add(sequence);
    }

    /** Whether an element counts as skipped without being read. */
    boolean isUnwanted(long queueCreated, long sequence) {
        return false;
    }

    private synchronized List<Long> takeSkipped() {
        List<Long> taken = newlySkipped;
        newlySkipped = new ArrayList<>();
        return taken;
    }

    @Override
    public String toString() {
        return "QueueScan[" + queue + "]";
    }

    /** One call. It reads before it reports that there is no element, so that it sees every write that was acknowledged before it. */
    private final class Call implements StateWatch.Watcher {
        private final CompletableFuture<List<QueueElement<E>>> future = new CompletableFuture<>();
        private final Executor callbacks = calls.callbackExecutor();
        private final Executor forSmallResults = calls.completionExecutor();
        private final int max;
        private final long deadline;

        // Only on the thread of the watch.
        private boolean hasRead;
        private boolean busy;
        private @Nullable ReadOnlyQueue examined;

        /** Set while a rate or a hold delays the candidates, which no change of the queue ends [Q56]. */
        private volatile TaskTimer.@Nullable Task grantTimer;

        private boolean isGrantDue;

        /** The candidates of the latest read. */
        private List<Long> lastRead = List.of();

        Call(int max, long waitNanos) {
            this.max = max;
            this.deadline = System.nanoTime() + waitNanos;
        }

        CompletableFuture<List<QueueElement<E>>> start() {
            long waitNanos = deadline - System.nanoTime();
            TaskTimer.Task due = watch.schedule(waitNanos, this::check);
            TaskTimer.Task overdue = watch.schedule(waitNanos + calls.timeoutNanos(), this::check);
            watch.add(this);
            var _ = future.whenComplete((result, error) -> {
                watch.remove(this);
                due.cancel();
                overdue.cancel();
                cancelGrantTimer();
            });
            return future;
        }

        @Override
        public void check() {
            try {
                if (!busy && !future.isDone()) {
                    advance();
                }
            } catch (RuntimeException | Error e) { // or the caller would wait forever
                fail(e);
            }
        }

        private void advance() {
            GridState state = client.state();
            long lateNanos = System.nanoTime() - deadline;
            if (hasRead && lateNanos >= calls.timeoutNanos()) {
                complete(List.of(), true); // this node lags, or other consumers take every candidate first
            } else if (state != null && state.appliedIndex() >= readIndex) {
                examine(state, lateNanos >= 0);
            } else if (!hasRead) {
                read(0, List.of()); // this node has no state that is recent enough to yield candidates
            }
        }

        /** Starts a read, completes the call, or leaves it waiting for the next state. */
        private void examine(GridState state, boolean isDue) {
            ReadOnlyQueue current = state.queue(queue);
            List<Long> candidates = current == null ? List.of() : newCandidates(state, current);
            boolean wasDeleted = current == null && examined != null;
            boolean needsFirstRead = !hasRead && (isDue || current == null); // that read creates the queue
            examined = current;
            if (!candidates.isEmpty() || wasDeleted || needsFirstRead) {
                read(current == null ? 0 : current.created(), candidates);
            } else if (isDue) {
                complete(List.of(), true);
            }
        }

        @SuppressWarnings("ReferenceEquality") // comparing the contents would cost more than a needless search
        private List<Long> newCandidates(GridState state, ReadOnlyQueue current) {
            // On a test node, log time can advance without the timer.
            isGrantDue |=
                    grantTimer != null && DeliveryLimits.nextDelivery(current, lastRead, state.time()) <= state.time();
            if (current == examined && !isGrantDue) {
                return List.of();
            }
            isGrantDue = false;
            cancelGrantTimer();
            return cursor.next(state, current, takeSkipped(), sequence -> isUnwanted(current.created(), sequence), max);
        }

        private void read(long queueCreated, List<Long> candidates) {
            busy = true;
            lastRead = candidates;
            var _ = calls.readInternal(new Query.Chosen(queue, queueCreated, candidates))
                    .whenComplete((result, error) -> {
                        if (error != null) {
                            fail(
                                    error instanceof CompletionException && error.getCause() != null
                                            ? error.getCause()
                                            : error);
                        } else {
                            watch.schedule(0, () -> onRead(queueCreated, result));
                        }
                    });
        }

        private void onRead(long queueCreated, GridClient.ReadResult result) {
            try {
                List<QueueElement<E>> found = elements.apply(result);
                readIndex = Math.max(readIndex, result.index());
                hasRead = true;
                if (found.isEmpty()) {
                    busy = false;
                    awaitGrant(((Answer.Listing) result.answer()).next());
                    check();
                } else if (!future.isDone()) {
                    created = queueCreated;
                    complete(found, Action.totalBytes(result.bodies()) <= LoopThread.MAX_BYTES);
                }
            } catch (RuntimeException | Error e) {
                fail(e);
            }
        }

        private void awaitGrant(long nanos) {
            if (nanos != Answer.Listing.END && !future.isDone()) {
                grantTimer = watch.schedule(nanos, () -> {
                    isGrantDue = true;
                    check();
                });
            }
        }

        private void cancelGrantTimer() {
            TaskTimer.Task timer = grantTimer;
            grantTimer = null;
            if (timer != null) {
                timer.cancel();
            }
        }

        private void complete(List<QueueElement<E>> found, boolean isSmall) {
            busy = true;
            (isSmall ? forSmallResults : callbacks).execute(() -> future.complete(found));
        }

        @Override
        public void fail(Throwable error) {
            watch.remove(this);
            callbacks.execute(() -> future.completeExceptionally(error));
        }
    }
}
