package io.ngrid.node.client.queue;

import io.ngrid.api.DeliveryId;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.StateWatch;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.Query;
import io.ngrid.node.state.DeliveryStanding;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.callback.TaskTimer;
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
    private @Nullable ReadOnlyQueue examined;

    /** The index that the replica must reach before the result may be false. */
    private long readIndex = Long.MAX_VALUE;

    /** The latest question to the leader about followers that wait for a rate or hold. An answer to an earlier one is ignored. */
    private @Nullable CompletableFuture<?> question;

    /** Runs when the first of those followers is due. */
    private volatile TaskTimer.@Nullable Task timer;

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
        var _ = watch.result.whenComplete((found, error) -> {
            client.stateWatch().remove(watch);
            watch.cancelTimer();
        });
        var _ = stop.whenComplete((ignored, error) -> client.stateWatch().schedule(0, watch::read));
        return watch.result;
    }

    private void read() {
        if (result.isDone()) {
            return;
        }
        // If the replica lags for long, only the leader can answer.
        var timeout = client.stateWatch().schedule(timeoutNanos, () -> result.complete(true));
        var _ = result.whenComplete((found, error) -> timeout.cancel());
        var _ = client.read(new Query.QueueSize(queue), timeoutNanos).whenComplete((answer, error) -> {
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
        ReadOnlyQueue current = state.queue(queue);
        if (current == null || current != examined) {
            examine(state, current);
        }
        if (question == null && state.appliedIndex() >= readIndex) {
            result.complete(false);
        }
        examined = current;
    }

    private void examine(GridState state, @Nullable ReadOnlyQueue current) {
        DeliveryStanding.Followers followers = DeliveryStanding.followers(state, queue, held);
        if (followers.isDue()) {
            result.complete(true);
        } else if (current == null || followers.waiting().isEmpty()) {
            question = null;
            cancelTimer();
        } else if (question == null) {
            askForDelay(current.created(), followers.waiting());
        }
    }

    private void askForDelay(long created, List<Long> followers) {
        var asked = client.read(new Query.Chosen(queue, created, followers), timeoutNanos);
        question = asked;
        var _ = asked.whenComplete((read, error) -> {
            if (error != null) {
                fail(error);
            } else {
                client.stateWatch().schedule(0, () -> onDelay(asked, read.answer()));
            }
        });
    }

    private void onDelay(CompletableFuture<?> asked, Answer answer) {
        if (!asked.equals(question) || result.isDone()) {
            return;
        }
        question = null;
        if (answer instanceof Answer.Listing listing && listing.next() != Answer.Listing.END) {
            cancelTimer();
            timer = client.stateWatch().schedule(listing.next(), () -> result.complete(true));
            check();
        } else {
            result.complete(true);
        }
    }

    private void cancelTimer() {
        TaskTimer.Task running = timer;
        if (running != null) {
            running.cancel();
        }
    }

    @Override
    public void fail(Throwable error) {
        result.completeExceptionally(error);
    }
}
