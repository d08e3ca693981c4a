package io.ngrid.runtime.worker.core;

import io.ngrid.api.DeliveryId;
import java.util.LinkedHashMap;

/** Counts events per element, across its deliveries. Beyond its capacity, it forgets the element that was counted longest ago. */
final class RecentElements {
    private record Key(long queue, long sequence) {
        Key(DeliveryId delivery) {
            this(delivery.queue(), delivery.sequence());
        }
    }

    private final LinkedHashMap<Key, Integer> counts = new LinkedHashMap<>();
    private final int capacity;

    RecentElements(int capacity) {
        this.capacity = capacity;
    }

    /** Counts an event, and returns the element's total. */
    int add(DeliveryId delivery) {
        Key key = new Key(delivery);
        int count = counts.getOrDefault(key, 0) + 1;
        counts.putLast(key, count);
        if (counts.size() > capacity) {
            counts.pollFirstEntry();
        }
        return count;
    }

    boolean contains(DeliveryId delivery) {
        return !counts.isEmpty() && counts.containsKey(new Key(delivery));
    }

    void remove(DeliveryId delivery) {
        if (!counts.isEmpty()) {
            counts.remove(new Key(delivery));
        }
    }
}
