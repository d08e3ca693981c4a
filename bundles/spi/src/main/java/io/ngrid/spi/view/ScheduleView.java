package io.ngrid.spi.view;

import java.util.List;

/**
 * A schedule as the cluster has stored it. Times are in epoch milliseconds, and 0 if there is none.
 *
 * @param target a queue, or {@code topic:NAME}
 * @param missed {@code once} or {@code skip}
 * @param lastDueMillis the due time of the last element, which an operator may have requested
 * @param lastRunMillis when that element was offered
 * @param nextMillis the next due time, which is in the past while that occurrence waits; 0 if the schedule is paused
 * @param overdue whether an occurrence has waited for more than a minute
 * @param nodes the nodes that have declared it, whether or not they still run it
 */
public record ScheduleView(
        String name,
        String cron,
        String zone,
        String target,
        String missed,
        boolean paused,
        long lastDueMillis,
        long lastRunMillis,
        long nextMillis,
        boolean overdue,
        List<String> nodes) {}
