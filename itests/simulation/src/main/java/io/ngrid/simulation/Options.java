package io.ngrid.simulation;

import io.ngrid.api.Durability;
import org.jspecify.annotations.Nullable;

/**
 * Parameters of a run that override what the seed would choose.
 *
 * @param nodes N, or 0 to let the seed choose
 * @param quorum W, 0 for a majority, or -1 to let the seed choose
 * @param faultNanos duration of the fault phase, or 0 to let the seed choose
 * @param thinkTimeFactor factor applied to each client's think time
 * @param durability when an entry counts as durable, or null to let the seed choose
 * @param persistentFault whether one disk or link fault persists after the others have healed
 * @param noRollbacks whether disk rollbacks are disabled
 * @param noKeysAndLocks whether offer options and locks are unused, whatever the seed
 * @param components the factories that nodes are built from
 */
public record Options(
        int nodes,
        int quorum,
        long faultNanos,
        int thinkTimeFactor,
        @Nullable Durability durability,
        boolean persistentFault,
        boolean noRollbacks,
        boolean noKeysAndLocks,
        Components components) {
    /** Options for runs that never lose data: every entry is fsynced, and no disk is rolled back. */
    public Options(int nodes, int quorum, long faultNanos, int thinkTimeFactor, Components components) {
        this(nodes, quorum, faultNanos, thinkTimeFactor, Durability.FSYNC, false, true, false, components);
    }

    /** Options for runs in which disks may be rolled back. */
    public Options(
            int nodes,
            int quorum,
            long faultNanos,
            int thinkTimeFactor,
            @Nullable Durability durability,
            boolean persistentFault,
            Components components) {
        this(nodes, quorum, faultNanos, thinkTimeFactor, durability, persistentFault, false, false, components);
    }

    /**
     * Lets the seed choose everything.
     *
     * @return the options
     */
    public static Options any() {
        return new Options(0, -1, 0, 1, null, false, Components.real());
    }

    /**
     * Reproduces seeds that were recorded before offer options and locks were simulated.
     *
     * @return a copy without that workload
     */
    public Options withoutKeysAndLocks() {
        return new Options(
                nodes, quorum, faultNanos, thinkTimeFactor, durability, persistentFault, noRollbacks, true, components);
    }
}
