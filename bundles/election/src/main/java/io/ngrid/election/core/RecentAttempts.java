package io.ngrid.election.core;

import java.util.ArrayDeque;
import java.util.Deque;

/** The automatic leadership transfers that this node has recently started, across epochs. Each doubles the delay of the next [E6]. */
final class RecentAttempts {
    private final long windowNanos;
    private final Deque<Long> startNanos = new ArrayDeque<>();

    RecentAttempts(long windowNanos) {
        this.windowNanos = windowNanos;
    }

    void add(long nowNanos) {
        startNanos.add(nowNanos);
    }

    long delayNanos(long baseNanos, int maxDoublings, long nowNanos) {
        startNanos.removeIf(at -> Deadlines.isReached(at + windowNanos, nowNanos));
        return baseNanos << Math.min(startNanos.size(), maxDoublings);
    }
}
