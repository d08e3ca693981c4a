package io.ngrid.amqp.transaction;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Loop;
import io.ngrid.spi.Backoff;
import io.ngrid.spi.gateway.GatewayNode.Turn;
import io.ngrid.spi.gateway.StepResult;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a blocked step is repeated. Use it only on the connection's loop.
 *
 * <p>For a full queue, it waits for the leader's wake. Any other obstacle is reported before anything is written to the
 * log, so the step is repeated after a backoff.
 */
public final class RoomWait {
    private final Loop loop;
    private final Grid grid;
    private final Backoff backoff = new Backoff(Duration.ofMillis(10), Duration.ofSeconds(1));
    private CompletableFuture<@Nullable Turn> current = CompletableFuture.completedFuture(null);
    private boolean failedBefore;

    /** Whether the latest wait has ended with a turn for which it had not gone first, and no step has committed since. */
    private boolean mayGoFirst;

    /** Creates the wait of one sequence of steps. */
    public RoomWait(Loop loop, Grid grid) {
        this.loop = loop;
        this.grid = grid;
    }

    /**
     * Starts to wait.
     *
     * @param then runs on the loop, and gets null if the wait has ended without a turn
     */
    public void start(Step.Blocked blocked, Duration max, Consumer<@Nullable Turn> then) {
        CompletableFuture<@Nullable Turn> wait = new CompletableFuture<>();
        current = wait;
        StepResult.Full full = blocked.full();
        // The leader gathers room for a step whose turn has failed. Going first only once lets smaller ones pass if
        // none comes.
        boolean first = mayGoFirst;
        // A turn does not guarantee room for the whole step, so one that has failed again pauses.
        Duration pause =
                full == null || (failedBefore && !first) ? Duration.ofNanos(backoff.nextNanos()) : Duration.ZERO;
        failedBefore = true;
        Future<?> paused = loop.schedule(pause, () -> {
            if (full == null) {
                wait.complete(null);
            } else {
                CompletableFuture<Turn> turn = grid.call(node -> node.awaitRoom(full.queue(), first));
                var _ = turn.whenComplete((given, failure) -> wait.complete(given));
                var _ = wait.thenRun(() -> turn.cancel(false));
            }
        });
        Future<?> timeout = loop.schedule(max, () -> wait.complete(null));
        var _ = wait.thenAcceptAsync(
                turn -> {
                    paused.cancel(false);
                    timeout.cancel(false);
                    mayGoFirst = turn != null && !first;
                    then.accept(turn);
                },
                loop);
    }

    /** Ends the current wait, if there is one. */
    public void end() {
        current.complete(null);
    }

    /** Notes that a step has been committed, so that the next wait has no backoff. */
    public void committed() {
        failedBefore = false;
        mayGoFirst = false;
        backoff.reset();
    }
}
