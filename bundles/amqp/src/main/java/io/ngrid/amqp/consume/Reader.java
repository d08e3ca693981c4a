package io.ngrid.amqp.consume;

import io.ngrid.api.Delivery;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Reads the elements for one link, with one call at a time. Its futures complete on any thread. */
interface Reader {
    /**
     * Reads up to {@code max} messages.
     *
     * @param stop ends the wait for the first message. If it is done already, the call does not wait
     */
    CompletableFuture<Batch> read(int max, CompletableFuture<?> stop);

    /** Reads the messages that follow some deliveries in their groups, without waiting. */
    default CompletableFuture<Batch> follow(List<Delivery<byte[]>> held, int max) {
        return CompletableFuture.completedFuture(Batch.NOTHING);
    }
}
