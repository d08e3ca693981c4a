package io.ngrid.node.client.queue;

import io.ngrid.api.DeliveryId;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.StateWatch;
import io.ngrid.node.command.Query;
import io.ngrid.node.state.DeliveryStanding;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.QueueState;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Watches the local replica for an element that can follow a consumer's deliveries [Q41]. It proposes nothing. */
public final class FollowerWatch implements StateWatch.Watcher {
    private final CompletableFuture<Boolean> result = new CompletableFuture<>();
    private final GridClient client;
    private final String queue;
    private final List<DeliveryId> held;
    private final long timeoutNanos;

    // Only on the thread of the watch.
    private @Nullable QueueState examined;

    /** The index that the replica must reach before the result may be false. */
    private long readIndex = Long.MAX_VALUE;

    private FollowerWatch(GridClient client, String queue, List<DeliveryId> held, long timeoutNanos) {
        this.client = client;
        this.queue = queue;
        this.held = List.copyOf(held);
        this.timeoutNanos = timeoutNanos;
    }

    /** See {@link io.ngrid.spi.gateway.GatewayNode#awaitFollowing}. The result completes on a thread of the node. */
    public static CompletableFuture<Boolean> start(
            GridClient client, String queue, List<DeliveryId> held, CompletionStage<?> stop, long timeoutNanos) {
        FollowerWatch watch = new FollowerWatch(client, queue, held, timeoutNanos);
        client.stateWatch().add(watch);
        var unusedRemoval =
                watch.result.whenComplete((found, error) -> client.stateWatch().remove(watch));
        var unused = stop.whenComplete((ignored, error) -> client.stateWatch().schedule(0, watch::read));
        return watch.result;
    }

    private void read() {
        if (result.isDone()) {
            return;
        }
        // If the replica lags for long, only the leader can answer.
        var timeout = client.stateWatch().schedule(timeoutNanos, () -> result.complete(true));
        var unusedTimeout = result.whenComplete((found, error) -> timeout.cancel());
        var unused = client.read(new Query.QueueSize(queue), timeoutNanos).whenComplete((answer, error) -> {
            if (error != null) {
                fail(error);
            } else {
                client.stateWatch().schedule(0, () -> {
                    readIndex = answer.index();
                    check();
                });
            }
        });
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // an unchanged queue is the same object
    public void check() {
        GridState state = client.state();
        if (state == null) {
            return;
        }
        QueueState current = state.queue(queue);
        if ((current == null || current != examined) && DeliveryStanding.mayHaveFollower(state, queue, held)) {
            result.complete(true);
        } else if (state.appliedIndex() >= readIndex) {
            result.complete(false);
        }
        examined = current;
    }

    @Override
    public void fail(Throwable error) {
        result.completeExceptionally(error);
    }
}
