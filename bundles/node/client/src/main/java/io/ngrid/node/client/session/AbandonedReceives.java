package io.ngrid.node.client.session;

import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Result;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.UUID;

/**
 * Receives whose callers stopped waiting before the response arrived. Elements in a late response are released
 * immediately, without counting the attempt [Q9]. If no response arrives, they are redelivered when their leases
 * expire. Event loop only.
 */
final class AbandonedReceives {
    /** The oldest receive is evicted beyond this number. */
    static final int MAX_TRACKED = 1_024;

    private static final long TIMEOUT_NANOS = 10_000_000_000L;

    private static final PendingCall.Owner NO_OWNER = () -> 0;

    private record Key(UUID session, long sequence) {}

    private final SequencedMap<Key, String> queues = new LinkedHashMap<>();

    /** Records an abandoned receive that may have been executed. */
    void add(UUID session, long sequence, DeliveryAction.Leasing receive) {
        queues.put(new Key(session, sequence), receive.queue());
        if (queues.size() > MAX_TRACKED) {
            queues.pollFirstEntry();
        }
    }

    /** Returns the writes that release the elements of a late response; empty for any other response. */
    List<PendingWrite> releasesFor(UUID session, long sequence, Result result, long now) {
        String queue = queues.remove(new Key(session, sequence));
        if (queue == null || !(result instanceof Result.Received received)) {
            return List.of();
        }
        return releases(queue, received, now);
    }

    /** Returns the writes that release the elements of a result. */
    static List<PendingWrite> releases(String queue, Result.Received received, long now) {
        return received.sequences().stream()
                .map(element -> new DeliveryRef(queue, received.queue(), element, received.receipt()))
                .map(delivery -> new DeliveryAction.Nack(delivery, 0, false, ""))
                .map(nack -> new PendingWrite(nack, now, 0, TIMEOUT_NANOS, NO_OWNER))
                .toList();
    }
}
