package io.ngrid.simulation;

import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.VoterSet;
import org.jspecify.annotations.Nullable;

/** Checks that every change of the voters or of W passes through a joint configuration [M3]. */
final class MembershipMonitor {
    private final InvariantMonitor monitor;
    private @Nullable Configuration latest;
    private long index;
    private int changes;

    MembershipMonitor(InvariantMonitor monitor) {
        this.monitor = monitor;
    }

    void committed(LogEntry entry) {
        if (entry.kind() != EntryKind.CONFIGURATION) {
            return;
        }
        Configuration next = Configuration.decode(entry.payload());
        Configuration previous = latest;
        latest = next;
        index = entry.index();
        if (previous == null || areSame(previous.current(), next.current()) && !next.isJoint()) {
            return;
        }
        changes += next.isJoint() ? 1 : 0;
        boolean begins = next.isJoint() && !previous.isJoint() && areSame(previous.current(), next.former());
        boolean isRepeated = next.isJoint() && previous.isJoint() && areSame(previous.current(), next.current());
        boolean isReverted = !next.isJoint() && previous.isJoint() && areSame(next.current(), previous.former());
        monitor.require(
                begins || isRepeated || isReverted, "[M3]", () -> "the configuration " + next + " follows " + previous);
    }

    private static boolean areSame(VoterSet one, @Nullable VoterSet other) {
        return other != null
                && one.members().equals(other.members())
                && one.quorums().equals(other.quorums());
    }

    /** Reverts to an earlier configuration after power cuts have lost the entries that follow it. */
    void lost(@Nullable Configuration remaining) {
        latest = remaining;
    }

    /** The latest committed configuration, or null if there is none yet. */
    @Nullable
    Configuration latest() {
        return latest;
    }

    /** Index of the latest committed configuration. */
    long index() {
        return index;
    }

    /** Number of committed changes. */
    int changes() {
        return changes;
    }
}
