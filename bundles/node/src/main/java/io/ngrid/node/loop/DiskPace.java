package io.ngrid.node.loop;

import io.ngrid.api.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How long this node's disk takes to make changes of the log durable. One change at a time is timed. A disk is slow after some
 * slow changes in a row: a single delay says nothing. Event loop only.
 */
final class DiskPace {
    private static final Logger LOG = LoggerFactory.getLogger(DiskPace.class);
    private static final int FEWEST = 3;
    private static final int ENOUGH = 8;
    private static final long MILLI = 1_000_000L;

    private final NodeId self;
    private final long timeoutNanos;
    private final long slowNanos;
    private final long hungNanos;
    private int slowChanges;
    private long slowChangesTook;
    private boolean timing;
    private long ticket;
    private long sinceNanos;
    private String note = "";

    /** A change is slow if it takes a fifth of an election time-out, and hangs if it takes two of them. */
    DiskPace(NodeId self, long electionTimeoutNanos) {
        this.self = self;
        timeoutNanos = electionTimeoutNanos;
        slowNanos = electionTimeoutNanos / 5;
        hungNanos = 2 * electionTimeoutNanos;
    }

    void staged(long change, long nowNanos) {
        if (!timing) {
            timing = true;
            ticket = change;
            sinceNanos = nowNanos;
        }
    }

    /** The log waits for a shortage to end [D3]. That time says nothing about the disk. */
    void stalled(long nowNanos) {
        sinceNanos = nowNanos;
    }

    void flushed(long upTo, long nowNanos) {
        if (timing && upTo >= ticket) {
            timing = false;
            boolean isSlow = nowNanos - sinceNanos >= slowNanos;
            slowChanges = isSlow ? slowChanges + 1 : 0;
            slowChangesTook = isSlow ? slowChangesTook + nowNanos - sinceNanos : 0;
        }
    }

    /** Whether a change has been on its way for so long that it may never be durable. */
    boolean hangs(long nowNanos) {
        return timing && nowNanos - sinceNanos >= hungNanos;
    }

    /** Eight slow changes are enough, or three that took as long as eight have to. */
    boolean isSlow() {
        return slowChanges >= FEWEST && slowChangesTook >= ENOUGH * slowNanos;
    }

    /** Logs when the disk becomes slow or hangs, and when that ends. */
    void judge(boolean hangs) {
        String next = "";
        if (hangs) {
            next = "disk hangs: a write has taken longer than " + timeoutNanos / MILLI + " ms and has not ended";
        } else if (isSlow()) {
            next = "disk slow: writes to the log take " + slowNanos / MILLI + " ms or longer";
        }
        if (next.equals(note)) {
            return;
        }
        note = next;
        if (next.isEmpty()) {
            LOG.info("state=disk_ok node={}", self);
        } else {
            LOG.warn("state={} node={} {}", hangs ? "disk_hangs" : "disk_slow", self, next);
        }
    }

    /** What {@link #judge} found, in one sentence; empty if the disk is quick. */
    String note() {
        return note;
    }
}
