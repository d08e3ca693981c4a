package io.ngrid.amqp.destination;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.End;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Tracks the resources of one link or connection, such as claims, and the steps that are acquiring more. Thread-safe. No method blocks. */
final class AcquiredResources {
    private final Grid grid;

    // Guarded by this.
    private final Deque<Function<End, CompletableFuture<?>>> cleanups = new ArrayDeque<>();
    private final Set<CompletableFuture<?>> steps = new HashSet<>();
    private boolean released;

    AcquiredResources(Grid grid) {
        this.grid = grid;
    }

    /** Runs a blocking step that is safe to repeat, unless the resources are released first. */
    <T> CompletableFuture<T> step(Function<GatewayNode, T> operation) {
        CompletableFuture<T> started = grid.idempotent(operation);
        synchronized (this) {
            if (!released) {
                steps.add(started);
                var _ = started.whenComplete((value, failure) -> forget(started));
                return started;
            }
        }
        started.cancel(false);
        return started;
    }

    private synchronized void forget(CompletableFuture<?> step) {
        steps.remove(step);
    }

    /** Adds the cleanup of a resource. It runs immediately after a {@link #release}, because a step can finish later than that. */
    void add(Function<End, CompletableFuture<?>> cleanup) {
        synchronized (this) {
            if (!released) {
                cleanups.push(cleanup);
                return;
            }
        }
        var _ = cleanup.apply(End.LOST);
    }

    synchronized boolean isReleased() {
        return released;
    }

    /** Runs the cleanups one after the other, the latest first. One that fails does not stop the rest, but fails the result. */
    CompletableFuture<?> release(End end) {
        List<Function<End, CompletableFuture<?>>> due;
        List<CompletableFuture<?>> running;
        synchronized (this) {
            released = true;
            running = List.copyOf(steps);
            due = List.copyOf(cleanups);
            cleanups.clear();
        }
        running.forEach(step -> step.cancel(false));
        CompletableFuture<?> all = CompletableFuture.completedFuture(true);
        for (Function<End, CompletableFuture<?>> cleanup : due) {
            CompletableFuture<?> next = all.handle((value, failure) -> end).thenCompose(cleanup::apply);
            all = CompletableFuture.allOf(all, next);
        }
        return all;
    }
}
