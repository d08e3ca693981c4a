package io.ngrid.amqp.grid;

import io.ngrid.spi.gateway.GatewayNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Collects the callers that need a current replica for a short time, so that one leader read serves all of them. Thread-safe. */
final class SharedCatchUp {
    private static final Duration INTERVAL = Duration.ofMillis(100);

    /** Fewer callers per read save little, and may be a few threads that wait for one read after the other. */
    private static final int MIN_CALLERS = 5;

    private static final Duration PAUSE = Duration.ofSeconds(5);

    private final Grid grid;

    /** The read that has not started yet. */
    private @Nullable CompletableFuture<GatewayNode> next;

    private int callers;
    private long startedNanos = System.nanoTime() - INTERVAL.toNanos();
    private long pauseEndsNanos = System.nanoTime();

    SharedCatchUp(Grid grid) {
        this.grid = grid;
    }

    synchronized CompletableFuture<GatewayNode> join() {
        long now = System.nanoTime();
        long delay = startedNanos + INTERVAL.toNanos() - now;
        if (next == null && (delay <= 0 || pauseEndsNanos - now > 0)) {
            startedNanos = now;
            return grid.catchUp();
        }
        callers++;
        if (next == null) {
            // The timer starts last, because it can be due at once, and then clears the field.
            CompletableFuture<Duration> assigned = new CompletableFuture<>();
            next = assigned.thenCompose(grid::after).thenCompose(due -> start());
            CompletableFuture<GatewayNode> joined = next;
            assigned.complete(Duration.ofNanos(delay));
            return joined;
        }
        return next;
    }

    private synchronized CompletableFuture<GatewayNode> start() {
        startedNanos = System.nanoTime();
        pauseEndsNanos = callers < MIN_CALLERS ? startedNanos + PAUSE.toNanos() : startedNanos;
        callers = 0;
        next = null;
        return grid.catchUp();
    }
}
