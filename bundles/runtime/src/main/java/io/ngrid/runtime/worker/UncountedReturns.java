package io.ngrid.runtime.worker;

import io.ngrid.api.DeliveryId;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Counts how often a consumer has returned each element without an attempt. The cluster does not count these returns,
 * but their backoff must grow. Thread-safe.
 */
final class UncountedReturns {
    /** Beyond this number, the element that was returned longest ago is forgotten, and its backoff starts again. */
    static final int MAX_ELEMENTS = 10_000;

    private record Element(long queue, long sequence) {}

    private final Map<Element, Integer> counts = new LinkedHashMap<>(16, 0.75f, true);

    /** Counts a return, and returns the element's total. */
    synchronized int add(DeliveryId delivery) {
        int count = counts.merge(new Element(delivery.queue(), delivery.sequence()), 1, Integer::sum);
        if (counts.size() > MAX_ELEMENTS) {
            counts.remove(counts.keySet().iterator().next());
        }
        return count;
    }
}
