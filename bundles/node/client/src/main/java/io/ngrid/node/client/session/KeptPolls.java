package io.ngrid.node.client.session;

import java.util.TreeMap;
import java.util.concurrent.Future;

/**
 * The answered polls of a session that the proxy does not report as settled yet, because their callers may return elements [S3]. They hold the
 * floor, and so take up the window. A slow caller must not stop the other writes, so its poll is given up when they need the room.
 */
final class KeptPolls {
    /** How long a poll can delay other writes. */
    static final long RESERVED_NANOS = 100_000_000L;

    private record Kept(Future<?> processed, long reservedUntil) {}

    private final TreeMap<Long, Kept> bySequence = new TreeMap<>();
    private long now;

    void add(long sequence, Future<?> processed, long nowNanos) {
        now = nowNanos;
        bySequence.put(sequence, new Kept(processed, now + RESERVED_NANOS));
    }

    /** Forgets the polls that their callers have processed, and returns whether there were any. */
    boolean update(long nowNanos) {
        now = nowNanos;
        return !bySequence.isEmpty() && bySequence.values().removeIf(kept -> kept.processed.isDone());
    }

    /** Gives up the polls below a sequence, and returns whether there were any. */
    boolean removeBelow(long sequence) {
        if (lowest() >= sequence) {
            return false;
        }
        bySequence.headMap(sequence).clear();
        return true;
    }

    boolean contains(long sequence) {
        return !bySequence.isEmpty() && bySequence.containsKey(sequence);
    }

    /** {@link Long#MAX_VALUE} if there is none. */
    long lowest() {
        return bySequence.isEmpty() ? Long.MAX_VALUE : bySequence.firstKey();
    }

    /** The lowest poll for which other writes must still wait; {@link Long#MAX_VALUE} if there is none. */
    long lowestReserved() {
        if (!bySequence.isEmpty()) {
            for (var entry : bySequence.entrySet()) {
                if (entry.getValue().reservedUntil - now > 0) {
                    return entry.getKey();
                }
            }
        }
        return Long.MAX_VALUE;
    }

    /** The end of the reservation that limits the window, or the limit if that is earlier. */
    long nextDueNanos(long limit) {
        Kept first = bySequence.isEmpty() ? null : bySequence.get(lowestReserved());
        return first != null && first.reservedUntil - limit < 0 ? first.reservedUntil : limit;
    }
}
