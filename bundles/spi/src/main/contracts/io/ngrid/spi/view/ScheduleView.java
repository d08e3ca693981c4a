package io.ngrid.spi.view;

import java.util.List;
import java.util.Objects;

/**
 * A schedule as the cluster has stored it. Times are in epoch milliseconds, and 0 if there is none.
 *
 * @param dialect {@code unix}, {@code quartz} or {@code spring}
 * @param target a queue, or {@code topic:NAME}
 * @param missed {@code once} or {@code skip}
 * @param lastDueMillis the due time of the last element, which an operator may have requested
 * @param lastRunMillis when that element was offered
 * @param lastDroppedMillis the due time of the last occurrence that was dropped
 * @param nextMillis the next due time, which is in the past while that occurrence waits; 0 if the schedule is paused or has ended
 * @param overdue whether an occurrence has waited for more than a minute
 * @param dropped whether the last drop was within the last day, no element has been offered since, and the schedule is not paused
 * @param blocked whether its target is missing or unsuitable, or has refused the occurrence that waits
 * @param nodes the nodes that have declared it, whether or not they still run it
 */
public record ScheduleView(
        String name,
        String cron,
        String dialect,
        String zone,
        String target,
        String missed,
        boolean paused,
        long lastDueMillis,
        long lastRunMillis,
        long lastDroppedMillis,
        long nextMillis,
        boolean overdue,
        boolean dropped,
        boolean blocked,
        List<String> nodes) {
    /** Supplies the defaults of the components that the stored values of release 1.9.0 lack. */
    public ScheduleView {
        dialect = Objects.requireNonNullElse(dialect, "unix");
    }
}
