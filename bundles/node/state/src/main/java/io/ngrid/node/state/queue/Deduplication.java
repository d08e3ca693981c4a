package io.ngrid.node.state.queue;

import io.ngrid.api.DeliverySettings;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.function.ObjLongConsumer;

/** Reads and changes the deduplication keys of a queue [Q26]. */
public final class Deduplication {
    /** The result of {@link #sequenceOf} for a key that the queue does not remember. */
    public static final long UNKNOWN_KEY = -1;

    private Deduplication() {}

    public static int keyCount(ReadOnlyQueue queue) {
        return of(queue).size();
    }

    /** The part of {@link ReadOnlyQueue#memoryBytes} that the keys take. */
    public static long memoryBytes(ReadOnlyQueue queue) {
        return of(queue).byAge().memoryBytes();
    }

    public static boolean remembers(ReadOnlyQueue queue, UUID key) {
        return sequenceOf(queue, key) != UNKNOWN_KEY;
    }

    /** The sequence of the element that was offered with a key, or {@link #UNKNOWN_KEY}. */
    public static long sequenceOf(ReadOnlyQueue queue, UUID key) {
        DedupKeys.Entry entry = of(queue).get(key);
        return entry == null ? UNKNOWN_KEY : entry.sequence();
    }

    /** Reports each key with the log time at which its window started, oldest first. */
    public static void forEachKey(ReadOnlyQueue queue, ObjLongConsumer<UUID> consumer) {
        DedupKeys keys = of(queue);
        keys.byAge().forEach(entry -> consumer.accept(entry.key(), keys.logTime(entry)));
    }

    /** Adds a key that the queue does not remember. */
    public static QueueState withKey(QueueState queue, UUID key, long sequence, long logTime) {
        return queue.with(queue.deliveries().with(of(queue).with(key, sequence, logTime)));
    }

    public static QueueState withoutOldestKey(QueueState queue) {
        return queue.with(queue.deliveries().with(of(queue).withoutOldest()));
    }

    /** Postpones the windows of all current keys [T5]. */
    public static QueueState postponeWindows(QueueState queue, long nanos) {
        return keyCount(queue) == 0
                ? queue
                : queue.with(queue.deliveries().with(of(queue).shifted(nanos)));
    }

    /** The log time at which the oldest deduplication key expires. */
    public static long deadline(ReadOnlyQueue queue) {
        if (keyCount(queue) == 0) {
            return DeliveryRecord.NO_DEADLINE;
        }
        Duration window = queue.settings().deliveries().dedupWindow();
        return of(queue)
                .deadline(Objects.requireNonNullElse(window, DeliverySettings.DEFAULT_DEDUP_WINDOW)
                        .toNanos());
    }

    private static DedupKeys of(ReadOnlyQueue queue) {
        return DeliveryState.of(queue).dedup();
    }
}
