package io.ngrid.node.state.queue;

import io.vavr.collection.HashMap;
import io.vavr.collection.Map;
import io.vavr.collection.Queue;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The deduplication keys that a queue remembers [Q26]. Immutable.
 *
 * @param byAge the same entries in the order of their offers
 * @param shift the bridged downtime so far. Times are stored without it, so that downtime shortens no window [T5]
 */
public record DedupKeys(Map<UUID, Entry> byKey, Queue<Entry> byAge, long shift) {
    public static final DedupKeys NONE = new DedupKeys(HashMap.empty(), Queue.empty(), 0);

    /** Keys expire in groups, so that a stream of offers causes at most one tick entry per second [Q7]. */
    private static final long RESOLUTION_NANOS = 1_000_000_000L;

    /** A key with the sequence and time of its offer. */
    public record Entry(UUID key, long sequence, long time) {}

    public int size() {
        return byKey.size();
    }

    public @Nullable Entry get(UUID key) {
        return byKey.getOrElse(key, null);
    }

    /** Adds a key that is not present. */
    public DedupKeys with(UUID key, long sequence, long logTime) {
        Entry entry = new Entry(key, sequence, logTime - shift);
        return new DedupKeys(byKey.put(key, entry), byAge.enqueue(entry), shift);
    }

    public long logTime(Entry entry) {
        return entry.time + shift;
    }

    /** The log time at which the oldest key expires. */
    public long deadline(long windowNanos) {
        return byAge.isEmpty()
                ? DeliveryRecord.NO_DEADLINE
                : (Math.floorDiv(logTime(byAge.head()) + windowNanos, RESOLUTION_NANOS) + 1) * RESOLUTION_NANOS;
    }

    public DedupKeys withoutOldest() {
        return byKey.size() == 1 ? NONE : new DedupKeys(byKey.remove(byAge.head().key), byAge.tail(), shift);
    }

    public DedupKeys shifted(long nanos) {
        return new DedupKeys(byKey, byAge, shift + nanos);
    }
}
