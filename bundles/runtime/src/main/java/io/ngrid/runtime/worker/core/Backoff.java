package io.ngrid.runtime.worker.core;

import io.ngrid.runtime.RetryDelays;

/** A pause, which grows with consecutive failures. */
final class Backoff {
    private int failures;
    private long endNanos;

    void fail(long now) {
        endNanos = now + RetryDelays.millisAfterFailedCalls(++failures) * 1_000_000;
    }

    void reset() {
        failures = 0;
    }

    int failures() {
        return failures;
    }

    long remainingNanos(long now) {
        return failures == 0 ? 0 : Math.max(0, endNanos - now);
    }
}
