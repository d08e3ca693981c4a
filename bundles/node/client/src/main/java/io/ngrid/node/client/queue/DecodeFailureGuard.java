package io.ngrid.node.client.queue;

import io.ngrid.api.CodecException;
import io.ngrid.api.Names;
import io.ngrid.runtime.FailureReason;
import io.ngrid.runtime.TraceLimiter;
import io.ngrid.spi.Backoff;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents a consumer that cannot decode anything, perhaps for lack of a class, from turning a whole queue into dead
 * letters [Q15]. After {@value #FAILURE_THRESHOLD} consecutive failures it probes other elements without receiving them. If one
 * decodes, the elements are at fault and the consumer resumes. Otherwise the consumer is limited to one element a
 * minute, and probes again with backoff. Thread-safe.
 */
final class DecodeFailureGuard {
    /** Number of consecutive failures that are blamed on the elements. */
    static final int FAILURE_THRESHOLD = 10;

    /** Additional failures allowed after a successful probe; also the number of elements probed at the head. */
    static final int PROBE_SIZE = 100;

    static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);
    static final long MIN_PROBE_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    static final long MAX_PROBE_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The next step of a caller that wants to receive. */
    enum Decision {
        RECEIVE,
        PROBE,
        TIMED_OUT
    }

    private static final Logger LOG = LoggerFactory.getLogger(DecodeFailureGuard.class);

    private final String queue;
    private final Supplier<String> node;
    private final LongSupplier nanoTime;
    private final TraceLimiter traces = new TraceLimiter();
    private final Backoff probeBackoff = new Backoff(MIN_PROBE_PAUSE_NANOS, MAX_PROBE_PAUSE_NANOS);
    private int failures;
    private long failedProbes;
    private int maxFailures = FAILURE_THRESHOLD;
    private String lastError = "";
    private boolean pauseLogged;
    private long nextReceiveNanos;
    private long nextProbeNanos;

    DecodeFailureGuard(String queue, Supplier<String> node, LongSupplier nanoTime) {
        this.node = node;
        this.queue = queue;
        this.nanoTime = nanoTime;
    }

    synchronized boolean isPaused() {
        return failures >= maxFailures;
    }

    synchronized long failedProbes() {
        return failedProbes;
    }

    synchronized void onDecoded() {
        failures = 0;
        resume(FAILURE_THRESHOLD);
    }

    /** A probe has decoded an element, although the last ones received could not be decoded. */
    synchronized void onProbeSucceeded() {
        resume(failures + PROBE_SIZE);
    }

    private void resume(int limit) {
        maxFailures = limit;
        if (pauseLogged) {
            pauseLogged = false;
            LOG.info("queue={}: its elements can be decoded again", queue);
        }
        notifyAll();
    }

    /** A probe could not decode any element. */
    synchronized void onProbeFailed() {
        failedProbes++;
        if (!pauseLogged && isPaused()) {
            pauseLogged = true;
            LOG.error(
                    "queue={}: {} consecutive elements and a sample of others cannot be decoded, so only one a minute is received until one can."
                            + " Make sure that this consumer has the classes and the codec of the queue: {}",
                    queue,
                    failures,
                    lastError);
        }
    }

    /** A probe has found the queue empty, so the next element should be probed without delay. */
    synchronized void onQueueEmpty() {
        probeSoon(nanoTime.getAsLong());
    }

    private void probeSoon(long now) {
        nextProbeNanos = now;
        probeBackoff.reset();
    }

    /**
     * Records a failure, and returns the reason with which the element becomes a dead letter. Returns null if it must be
     * left to other consumers.
     *
     * @param cause the description of what the codec has thrown
     */
    synchronized @Nullable String reject(CodecException failure, FailureReason cause) {
        long now = nanoTime.getAsLong();
        if (isPaused() && nextReceiveNanos - now > 0) {
            return null;
        }
        boolean wasPaused = isPaused();
        failures++;
        lastError = String.valueOf(failure.getMessage());
        String fate = Names.isTemporary(queue) ? "dropped" : "dead_letters";
        TraceLimiter.Decision decision = traces.decide(cause, now);
        if (decision == TraceLimiter.Decision.LOG) {
            LOG.warn("queue={} {}=1 reason=\"{}\"", queue, fate, lastError, cause.trace());
        } else {
            LOG.warn("queue={} {}=1 reason=\"{}\"", queue, fate, lastError);
        }
        if (isPaused()) {
            nextReceiveNanos = now + PAUSE_NANOS;
            if (!wasPaused) {
                probeSoon(now);
            }
        }
        boolean logged = decision != TraceLimiter.Decision.OMIT;
        return cause.text(ElementDecoder.NOTE + (logged ? "; " + FailureReason.traceOn(node.get()) : ""));
    }

    /** The batch size. After a failure it is limited to the number of elements that may still become dead letters. */
    synchronized int batchSize(int max) {
        return failures == 0 ? max : Math.max(1, Math.min(max, maxFailures - failures));
    }

    /** Waits until a receive is allowed, a probe is due, or the deadline passes. */
    synchronized Decision awaitDecision(long deadline) throws InterruptedException {
        while (isPaused()) {
            long now = nanoTime.getAsLong();
            if (nextProbeNanos - now <= 0) {
                nextProbeNanos = now + probeBackoff.nextNanos();
                return Decision.PROBE;
            }
            if (nextReceiveNanos - now <= 0) {
                return Decision.RECEIVE;
            }
            if (deadline - now <= 0) {
                return Decision.TIMED_OUT;
            }
            long remaining = Math.min(deadline - now, Math.min(nextReceiveNanos, nextProbeNanos) - now);
            TimeUnit.NANOSECONDS.timedWait(this, Math.max(1_000_000, remaining));
        }
        return Decision.RECEIVE;
    }
}
