package io.ngrid.runtime.worker.core;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.runtime.RetryDelays;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Decides on the delay of an element whose work is not done, and slows the worker down while NGrid refuses its work. */
final class Retries {
    /** The backoff of a further element starts again when it is returned next. */
    static final int MAX_ELEMENTS = 10_000;

    /** A few consecutive refusals cause no pause, because the other elements may have other targets. */
    static final int REFUSALS_WITHOUT_PAUSE = 3;

    static final long MAX_PAUSE_MILLIS = 1_000;

    private final ConsumerSettings settings;
    private final RandomGenerator random;

    /** The cluster does not count these returns, but their backoff must grow. */
    private final RecentElements returns = new RecentElements(MAX_ELEMENTS);

    /** The elements that were refused for the first time since the last success. */
    private int refusals;

    private long pauseMillis;

    Retries(ConsumerSettings settings, RandomGenerator random) {
        this.settings = settings;
        this.random = random;
    }

    void record(Verdict verdict) {
        if (verdict == Verdict.DONE || verdict == Verdict.SETTLED) {
            refusals = 0;
        }
    }

    Duration afterFailure(Element element) {
        return RetryDelays.afterAttempt(settings, element.attempt, random);
    }

    /**
     * Without a pause, the worker would turn a whole backlog into delayed elements. An element that was returned before causes
     * none, or a few of them would delay all later ones.
     */
    Duration afterReturn(Element element, Verdict verdict) {
        int count = returns.add(element.id);
        if (verdict == Verdict.REFUSED && count == 1 && ++refusals > REFUSALS_WITHOUT_PAUSE) {
            long millis = RetryDelays.millisAfterFailedCalls(refusals - REFUSALS_WITHOUT_PAUSE);
            pauseMillis = Math.clamp(millis, pauseMillis, MAX_PAUSE_MILLIS);
        }
        return RetryDelays.afterReturn(count, random);
    }

    /** Returns the time for which a handler must still pause before its next call. The acknowledger must not, because it would keep other elements in flight. */
    long pauseNanos(Agent handler, long now) {
        if (pauseMillis > 0 && !handler.isPausing && !handler.isIdle) {
            handler.isPausing = true;
            handler.pauseEndNanos = now + pauseMillis * 1_000_000;
            pauseMillis = 0;
        }
        handler.isPausing &= handler.pauseEndNanos - now > 0;
        return handler.isPausing ? handler.pauseEndNanos - now : 0;
    }
}
