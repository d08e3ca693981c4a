package io.ngrid.node.client.lock;

import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.Result;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.callback.Uninterruptibly;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Releases locks in the background, and retries until the cluster answers or the node closes. Thread-safe. */
@SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
final class Releases {
    private final GridClient client;
    private final long timeoutNanos;
    private final TaskTimer sender;
    private final LockTurns turns;
    private final Set<CompletableFuture<?>> pending = ConcurrentHashMap.newKeySet();

    Releases(GridClient client, long timeoutNanos, TaskTimer sender, LockTurns turns) {
        this.client = client;
        this.timeoutNanos = timeoutNanos;
        this.sender = sender;
        this.turns = turns;
    }

    Future<?> release(String lock, long token) {
        CompletableFuture<Boolean> done = track();
        try {
            // Another thread sends it, and it must not overtake the holder's asynchronous writes.
            ClusterCalls.afterEarlierCalls(client, () -> send(new LockAction.Release(lock, token), 0, done));
        } catch (Error e) {
            done.cancel(false); // a closing node must not wait for it
            throw e;
        }
        return done;
    }

    /**
     * Releases whatever an acquisition obtains after its caller has left.
     *
     * @param last the last attempt, which may still be pending
     * @param uncertain whether an earlier attempt may have been granted
     */
    void abandon(LockAction.Acquire acquire, CompletableFuture<WriteResult> last, boolean uncertain) {
        CompletableFuture<Boolean> done = track();
        client.withdraw(last);
        var _ = last.whenComplete((response, error) -> {
            if (error == null && response.result() instanceof Result.Locked) {
                answered(acquire, response, done);
            } else if (uncertain || error instanceof OutcomeUnknownException) {
                // Only the response to an acquisition reveals the token. This one is ordered after the earlier ones.
                send(
                        new LockAction.Acquire(
                                acquire.lock(), acquire.holder(), acquire.owner(), LockAction.MIN_LEASE_NANOS),
                        0,
                        done);
            } else {
                done.complete(true);
            }
        });
    }

    /** Returns a future for which {@link #finish} waits. */
    CompletableFuture<Boolean> track() {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        pending.add(done);
        var _ = done.thenRun(() -> pending.remove(done));
        if (sender.isClosed()) {
            done.complete(false);
        }
        return done;
    }

    private void send(LockAction action, long delayNanos, CompletableFuture<Boolean> done) {
        Runnable write = () -> {
            var _ = write(action).whenComplete((response, error) -> {
                if (error == null) {
                    answered(action, response, done);
                } else if (isOutage(error)) {
                    send(action, Waits.SECOND, done);
                } else {
                    done.complete(false);
                }
            });
        };
        sender.schedule(delayNanos, write);
    }

    /** The attempt of the next thread follows a release in the same commit. The session's order keeps it from overtaking [Q54]. */
    private CompletableFuture<WriteResult> write(LockAction action) {
        Runnable successor = action instanceof LockAction.Release release
                ? turns.successorOf(release.lock(), release.token())
                : null;
        if (successor == null) {
            return client.write(action, timeoutNanos);
        }
        try {
            return client.writeWithNext(action, timeoutNanos);
        } finally {
            successor.run();
        }
    }

    private void answered(LockAction action, WriteResult response, CompletableFuture<Boolean> done) {
        if (action instanceof LockAction.Acquire acquire
                && response.result() instanceof Result.Locked locked
                && locked.token() != 0) {
            send(new LockAction.Release(acquire.lock(), locked.token()), 0, done);
        } else {
            done.complete(true);
        }
    }

    private static boolean isOutage(@Nullable Throwable error) {
        return error instanceof OutcomeUnknownException
                || (error instanceof NotExecutedException && !(error instanceof NodeClosedException));
    }

    /** Waits for the pending releases, and then gives them up. Returns how many locks are left to expire. */
    int finish(long deadline) {
        int unfinished = 0;
        while (!pending.isEmpty()) { // an acquisition may add a release as it ends
            for (CompletableFuture<?> release : Set.copyOf(pending)) {
                if (!Uninterruptibly.until(deadline, nanos -> Waits.done(release, nanos))) {
                    release.cancel(false);
                    unfinished++;
                }
                pending.remove(release);
            }
        }
        return unfinished;
    }
}
