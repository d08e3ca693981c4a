package io.ngrid.amqp.consume;

import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryId;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Reads the elements for one link, with one call at a time. Its futures complete on any thread. */
interface QueueReader {
    /**
     * Reads up to {@code max} messages.
     *
     * @param stop ends the wait for the first message. If it is done already, the call does not wait
     */
    CompletableFuture<ReadResult> read(int max, CompletableFuture<?> stop);

    /** Waits until an element is ready, without competing for it. The result is whether one was seen. */
    default CompletableFuture<Boolean> awaitReady(CompletableFuture<?> stop) {
        return CompletableFuture.completedFuture(true);
    }

    /** Waits until {@link #follow} may find a message. It can run in parallel with another call, and be cancelled. */
    default CompletableFuture<?> awaitFollower(List<DeliveryId> held) {
        return new CompletableFuture<>();
    }

    /** Reads the messages that follow some deliveries in their groups, without waiting. */
    default CompletableFuture<ReadResult> follow(List<Delivery<byte[]>> held, int max) {
        return CompletableFuture.completedFuture(ReadResult.NOTHING);
    }
}
