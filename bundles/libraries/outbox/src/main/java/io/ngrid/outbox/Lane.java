package io.ngrid.outbox;

import io.ngrid.api.Names;
import io.ngrid.api.Printable;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A queue or topic whose rows are sent in batches of their own after a refusal, so that they delay no others. Those batches shrink
 * until they fit the free capacity, or until the refused row comes first.
 */
final class Lane {
    private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);

    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final String destination;
    private int limit = Selection.MAX_ROWS;
    private long pauseNanos;
    private long dueNanos;
    private long blockedSinceNanos;
    private boolean reported;
    private String lastReason = "";

    Lane(String destination, long nowNanos) {
        this.destination = destination;
        this.dueNanos = nowNanos;
    }

    /** Names a destination as the log does elsewhere. */
    static String describe(String destination) {
        return (Names.isTopic(destination) ? "topic=" : "queue=")
                + Printable.value(Names.isTopic(destination) ? Names.unqualified(destination) : destination);
    }

    String destination() {
        return destination;
    }

    Selection selection() {
        return Selection.readyFor(destination, limit);
    }

    long dueNanos() {
        return dueNanos;
    }

    /** Whether its rows have been waiting for longer than ordinary backpressure explains. */
    boolean isBlocked() {
        return reported;
    }

    String problem() {
        return describe(destination) + ": " + lastReason;
    }

    /** Returns whether the destination can share batches again. */
    boolean sent(int rows, long nowNanos) {
        if (reported) {
            LOG.info("{}: its rows in the outbox no longer wait", describe(destination));
        }
        reported = false;
        pauseNanos = 0;
        dueNanos = nowNanos;
        limit = Math.min(2 * limit, Selection.MAX_ROWS);
        return rows == 0 || rows == Selection.MAX_ROWS;
    }

    /** Limits the next batch to this number of rows, or to one. */
    void shrink(int rows, long nowNanos) {
        limit = Math.max(1, rows);
        dueNanos = nowNanos;
    }

    /**
     * Delays the next batch. Returns true if this call has reported the destination as blocked.
     *
     * @param lanes the number of all lanes, whose retries together must not keep the database busy
     */
    boolean pause(String reason, int lanes, long nowNanos) {
        limit = 1;
        lastReason = reason;
        blockedSinceNanos = pauseNanos == 0 ? nowNanos : blockedSinceNanos;
        long longest = Math.max(MAX_PAUSE_NANOS, lanes * 2 * MIN_PAUSE_NANOS);
        pauseNanos = Math.min(Math.max(lanes * MIN_PAUSE_NANOS, 2 * pauseNanos), longest);
        dueNanos = nowNanos + pauseNanos;
        if (reported || nowNanos - blockedSinceNanos < MAX_PAUSE_NANOS) {
            return false;
        }
        reported = true;
        LOG.warn("{}: its rows wait in the outbox, and are retried: {}", describe(destination), reason);
        return true;
    }
}
