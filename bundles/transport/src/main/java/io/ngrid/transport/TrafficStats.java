package io.ngrid.transport;

import java.util.concurrent.atomic.LongAdder;

/** A peer's counters since startup, across all its connections. */
final class TrafficStats {
    final LongAdder bytesIn = new LongAdder();
    final LongAdder bytesOut = new LongAdder();
    final LongAdder framesIn = new LongAdder();
    final LongAdder framesOut = new LongAdder();
    final LongAdder connections = new LongAdder();

    private volatile long lastReceivedNanos;

    void received(int bytes, long nowNanos) {
        bytesIn.add(bytes);
        framesIn.increment();
        lastReceivedNanos = nowNanos == 0 ? 1 : nowNanos; // 0 means never
    }

    void sent(int bytes) {
        bytesOut.add(bytes);
        framesOut.increment();
    }

    /** The time since the last frame was received, or {@link Long#MAX_VALUE} if there was none. */
    long silentNanos(long nowNanos) {
        long last = lastReceivedNanos;
        return last == 0 ? Long.MAX_VALUE : nowNanos - last;
    }

    long lastReceivedNanos() {
        return lastReceivedNanos;
    }
}
