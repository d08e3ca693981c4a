package io.ngrid.node.state;

import io.ngrid.node.command.Footprint;
import io.ngrid.node.state.map.MapState;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.view.Schedules;

/** The exemptions of {@link Schedules#MAP}, which has no data of applications [Q53]. */
public final class ScheduleMap {
    /** Enough for the largest number of schedules. Any program can open the map, so its exemption has a limit. */
    private static final long MAX_BYTES = 16 << 20;

    private ScheduleMap() {}

    /** At an earlier level, a map of that name belongs to an application. */
    public static boolean isInternal(String map, int level) {
        return level >= ReplayLevels.SCHEDULES && map.equals(Schedules.MAP);
    }

    /** Whether an action is admitted although the memory for maps is full. */
    static boolean isExempt(GridState state, Footprint footprint) {
        MapState map = state.map(Schedules.MAP);
        return map != null
                && map.memory() + footprint.mapBytes() <= MAX_BYTES
                && footprint.entries().keySet().forAll(entry -> isInternal(entry.map(), state.level()));
    }
}
