package io.ngrid.amqp.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryId;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A reader whose calls stay in flight until the test answers them, even after they were stopped. */
final class ScriptedReader implements QueueReader {
    /** @param kind "wait", "poll", "follow" or "watch"; only the last leases nothing */
    record Call(String kind, int max, CompletableFuture<?> stop, CompletableFuture<ReadResult> result) {}

    final CompletableFuture<Boolean> follower = new CompletableFuture<>();
    int followerWatches;
    private @Nullable Call last;

    @Override
    public CompletableFuture<ReadResult> read(int max, CompletableFuture<?> stop) {
        return start(stop.isDone() ? "poll" : "wait", max, stop);
    }

    @Override
    public CompletableFuture<Boolean> awaitReady(CompletableFuture<?> stop) {
        return start("watch", 0, stop).thenApply(result -> !result.items().isEmpty());
    }

    @Override
    public CompletableFuture<?> awaitFollower(List<DeliveryId> held) {
        followerWatches++;
        return follower.copy();
    }

    @Override
    public CompletableFuture<ReadResult> follow(List<Delivery<byte[]>> held, int max) {
        return start("follow", max, CompletableFuture.completedFuture(true));
    }

    private CompletableFuture<ReadResult> start(String kind, int max, CompletableFuture<?> stop) {
        assertThat(inFlight()).isEqualTo("none");
        last = new Call(kind, max, stop, new CompletableFuture<>());
        return last.result();
    }

    Call lastCall() {
        return Objects.requireNonNull(last);
    }

    /** Returns the kind of the call in flight, or "none". */
    String inFlight() {
        return last == null || last.result().isDone() ? "none" : last.kind();
    }
}
