package io.ngrid.outbox;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.NGridNode;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The queues and topics whose handles were used without a quorum. A handle creates its queue and checks its codec on first use, but a row has
 * only a name and bytes, so the relay repeats that use. Thread-safe.
 */
final class PendingCreations {
    private final NGridNode node;
    private final Map<String, Supplier<AtomicPart>> encoders = new ConcurrentHashMap<>();

    PendingCreations(NGridNode node) {
        this.node = node;
    }

    /** @param encoder has just created a part with the handle of that destination */
    void addIfUnconfirmed(String destination, Supplier<AtomicPart> encoder) {
        if (!isConfirmed(destination)) {
            encoders.put(destination, encoder);
        }
    }

    /** Throws what the handle throws, for example if the queue has another codec. */
    void complete(String destination) {
        Supplier<AtomicPart> encoder = encoders.get(destination);
        if (encoder != null) {
            var _ = encoder.get();
            if (isConfirmed(destination)) {
                encoders.remove(destination, encoder);
            }
        }
    }

    private boolean isConfirmed(String destination) {
        return node.canServe() && node.queueSettings(destination).isPresent();
    }
}
