package io.ngrid.election.core;

import io.ngrid.spi.Member;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Numbers this node's heartbeat rounds, and tracks which voters have echoed them in the epoch that it leads [E5].
 *
 * <p>A voter is active while a round that it echoed was first sent less than an election timeout ago. The send time
 * counts rather than the arrival time, because a delayed echo does not prove that the voter is still there.
 */
final class HeartbeatRounds {
    /** The number of send times kept per window. Bounds the map regardless of the read rate. */
    private static final int STEPS = 64;

    private final long windowNanos;
    private long current;
    private long firstOfEpoch;

    /**
     * Maps a round to the time it was first sent. A missing round counts as the one before it, which errs on the old
     * side.
     */
    private final TreeMap<Long, Long> firstSent = new TreeMap<>();

    private final Map<Member, Long> echoed = new HashMap<>();
    private final Map<Member, Long> activeUntil = new HashMap<>();

    HeartbeatRounds(long windowNanos) {
        this.windowNanos = windowNanos;
    }

    /** The last round sent, or 0 before the first. */
    long current() {
        return current;
    }

    /** Starts a new round. */
    void begin(long nowNanos) {
        current++;
        while (!firstSent.isEmpty() && nowNanos - firstSent.firstEntry().getValue() >= windowNanos) {
            firstSent.pollFirstEntry();
        }
        if (firstSent.isEmpty() || nowNanos - firstSent.lastEntry().getValue() >= windowNanos / STEPS) {
            firstSent.put(current, nowNanos);
        }
    }

    /** Discards all echoes, because those of another epoch are meaningless. */
    void startEpoch() {
        firstOfEpoch = current + 1;
        firstSent.clear();
        echoed.clear();
        activeUntil.clear();
    }

    /**
     * Records a voter's echo in the epoch that this node leads.
     *
     * @return whether the round is higher than any that it echoed before
     */
    boolean echo(Member voter, long round) {
        if (round < firstOfEpoch || round > current || round <= echoed.getOrDefault(voter, 0L)) {
            return false;
        }
        echoed.put(voter, round);
        Map.Entry<Long, Long> sent = firstSent.floorEntry(round);
        if (sent != null) {
            activeUntil.put(voter, sent.getValue() + windowNanos);
        }
        return true;
    }

    /** Stops counting a degraded voter until it echoes again. */
    void forget(Member voter) {
        activeUntil.remove(voter);
    }

    boolean isActive(Member voter, long nowNanos) {
        Long until = activeUntil.get(voter);
        return until != null && nowNanos - until < 0;
    }

    /** When the next voter times out unless it echoes again, or the given time if that is earlier. */
    long nextTimeout(long nowNanos, long limitNanos) {
        long next = limitNanos;
        for (long until : activeUntil.values()) {
            if (nowNanos - until < 0) {
                next = Deadlines.earlier(next, until);
            }
        }
        return next;
    }

    /** The number of send times kept. For tests. */
    int remembered() {
        return firstSent.size();
    }
}
