package io.ngrid.node.loop;

import io.ngrid.api.NodeId;
import io.ngrid.api.Printable;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.spi.Backoff;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules the reopening of a group that a shortage interrupted in a step that cannot be retried in place [D3]. The cores may be ahead
 * of the log then, so the node discards them and recovers from its files, as it does after a crash. Event loop only.
 */
final class Suspension {
    private static final Logger LOG = LoggerFactory.getLogger(Suspension.class);

    /** The pauses keep growing if the node fails again within this time: it may be able to reopen, but not to work. */
    private static final long STABLE_NANOS = 10_000_000_000L;

    private final NodeId node;
    private final Backoff backoff = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(4));
    private @Nullable Runnable retry;
    private boolean queued;
    private String reason = "";
    private long pauseNanos = backoff.nextNanos();
    private long dueNanos;

    Suspension(NodeId node) {
        this.node = node;
    }

    /** Schedules a step. If one is already scheduled, only postpones that one. */
    void begin(String cause, Runnable step, long now) {
        reason = "waiting for resources: " + Printable.message(cause) + ". The node resumes without a restart";
        if (retry == null) {
            retry = step;
            if (now - dueNanos > STABLE_NANOS) {
                backoff.reset();
                pauseNanos = backoff.nextNanos();
            }
            LOG.warn("state=suspended node={} reason=\"{}\"", node, reason);
        }
        dueNanos = now + pauseNanos;
    }

    /** Schedules a step that needs no pause, only a task of its own. */
    void beginWithoutPause(String activity, Runnable step, long now) {
        reason = activity;
        retry = step;
        dueNanos = now;
    }

    /**
     * Queues the step if it is due, and returns the time of the next tick. The step runs after all failures that the
     * closed group's lanes have reported, so a failed fsync among them cancels it [D1].
     */
    long tick(Lane loop, long now) {
        if (retry != null && !queued && now - dueNanos >= 0) {
            queued = loop.execute(this::attempt);
        }
        return retry == null || queued ? Long.MAX_VALUE : dueNanos;
    }

    /** A step that throws stays scheduled. */
    private void attempt() {
        queued = false;
        if (retry != null) {
            pauseNanos = backoff.nextNanos();
            retry.run();
        }
        if (isActive()) { // otherwise the node was closed or degraded
            end();
            LOG.info("state=resumed node={}", node);
        }
    }

    void end() {
        retry = null;
    }

    boolean isActive() {
        return retry != null;
    }

    /** Valid only while the suspension is active. */
    String reason() {
        return reason;
    }
}
