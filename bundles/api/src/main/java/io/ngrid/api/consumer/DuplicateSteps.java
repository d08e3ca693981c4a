package io.ngrid.api.consumer;

import io.ngrid.api.DeliveryId;
import java.util.List;

/**
 * Tells a worker that an atomic operation with its delivery was a duplicate. The listener can run that operation through the node as well as through the delivery, so the result is passed by thread.
 */
public final class DuplicateSteps {
    private static final ThreadLocal<List<DeliveryId>> LAST = new ThreadLocal<>();

    private DuplicateSteps() {}

    /**
     * Records the result of this thread's latest atomic operation.
     *
     * @param acks the deliveries that it would have acknowledged if it was a duplicate; otherwise empty
     */
    public static void record(List<DeliveryId> acks) {
        if (acks.isEmpty()) {
            LAST.remove();
        } else {
            LAST.set(acks);
        }
    }

    static boolean includes(DeliveryId delivery) {
        List<DeliveryId> acks = LAST.get();
        return acks != null && acks.contains(delivery);
    }
}
