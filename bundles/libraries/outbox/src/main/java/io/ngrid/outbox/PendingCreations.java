package io.ngrid.outbox;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Grid;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The queues and topics whose handles were used without a quorum. The first step with such a handle's part creates its queue and checks its
 * codec, but a row has only a name and bytes. So one part is kept for each. Thread-safe.
 */
final class PendingCreations {
    private final Grid grid;
    private final Map<String, AtomicPart> parts = new ConcurrentHashMap<>();

    PendingCreations(Grid grid) {
        this.grid = grid;
    }

    void addIfUnconfirmed(AtomicPart.OfferWithOptions offer) {
        if (!grid.canServe() || grid.queueSettings(offer.queue()).isEmpty()) {
            // The node recognizes the array. The options could make the step fail for a reason of that one row.
            parts.put(offer.queue(), new AtomicPart.Offer(offer.queue(), offer.element(), Duration.ZERO));
        }
    }

    /**
     * Throws what the handle would, for example if the queue has another codec.
     *
     * @param unmet a condition that fails, so that the step offers nothing
     */
    void complete(String destination, Supplier<AtomicPart> unmet) {
        AtomicPart offer = parts.get(destination);
        if (offer != null) {
            var _ = grid.atomically(unmet.get(), offer);
            parts.remove(destination, offer);
        }
    }
}
