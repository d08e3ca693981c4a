package io.ngrid.simulation;

import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.VoterSet;
import org.jspecify.annotations.Nullable;

/** Changes of the voters and of W: a joint configuration stands between the old and the new one [M3]. */
final class MemberWatch {
    private final Watch watch;
    private @Nullable Configuration latest;
    private long index;
    private int changes;

    MemberWatch(Watch watch) {
        this.watch = watch;
    }

    void committed(LogEntry entry) {
        if (entry.kind() != EntryKind.CONFIGURATION) {
            return;
        }
        Configuration next = Configuration.decode(entry.payload());
        Configuration before = latest;
        latest = next;
        index = entry.index();
        if (before == null || areSame(before.current(), next.current()) && !next.isJoint()) {
            return;
        }
        changes += next.isJoint() ? 1 : 0;
        boolean begins = next.isJoint() && !before.isJoint() && areSame(before.current(), next.former());
        boolean isRepeated = next.isJoint() && before.isJoint() && areSame(before.current(), next.current());
        boolean isTakenBack = !next.isJoint() && before.isJoint() && areSame(next.current(), before.former());
        watch.require(
                begins || isRepeated || isTakenBack, "[M3]", () -> "the configuration " + next + " follows " + before);
    }

    private static boolean areSame(VoterSet one, @Nullable VoterSet other) {
        return other != null
                && one.members().equals(other.members())
                && one.quorums().equals(other.quorums());
    }

    /** Power cuts have taken the entries behind a configuration. */
    void lost(@Nullable Configuration left) {
        latest = left;
    }

    /** The configuration that is committed, or null before the first one. */
    @Nullable
    Configuration latest() {
        return latest;
    }

    /** The index of the last configuration that was committed. */
    long index() {
        return index;
    }

    /** Changes that have committed. */
    int changes() {
        return changes;
    }
}
