package io.ngrid.simulation;

import io.ngrid.spi.EntryKind;
import io.ngrid.spi.EpochStart;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;

/** The log time of the current entry, and the rules for when a deadline takes effect [Q7] [Q8]. */
final class ModelClock {
    private static final long RESOLUTION_NANOS = 10_000_000;

    /** Whether the rules of feature level 11 for full temporary queues apply to the current entry [Q37]. */
    boolean keepsNewest;

    /** Whether a retry that was blocked stops a strict queue again [Q6]. */
    boolean keepsStrictRetries;

    /** Whether a late call excuses an expired lease [Q45]. */
    boolean excusesExpiries;

    /** Whether a grant of a rate keeps its place when it is late by more than the tolerance [Q56]. */
    boolean makesUpLateGrants;

    private long now;
    private Grace leases = Grace.NONE;
    private Grace timers = Grace.NONE;

    /** Advances to an entry, and returns the downtime that it bridges [T5]. */
    long advance(LogEntry entry, boolean hasGracePeriods, boolean timersContinue) {
        long bridged = Math.min(EpochStart.bridgedBy(entry), entry.time() - now);
        if (entry.kind() == EntryKind.NO_OP && hasGracePeriods) {
            leases = leases.restarted(now, entry.time());
            timers = timersContinue ? timers : timers.restarted(now, entry.time());
        }
        now = entry.time();
        return Math.max(0, bridged);
    }

    long now() {
        return now;
    }

    long after(long nanos) {
        return (now + nanos + RESOLUTION_NANOS - 1) / RESOLUTION_NANOS * RESOLUTION_NANOS;
    }

    /** For leases and deduplication windows. */
    boolean hasLeaseEnded(long end) {
        return now >= leases.earliestEffect(end);
    }

    boolean processesDeadlines(LogEntry entry, int level) {
        return now >= timers.end() && (entry.kind() != EntryKind.NO_OP || level >= FeatureLevel.PROMPT_TIMERS);
    }
}
