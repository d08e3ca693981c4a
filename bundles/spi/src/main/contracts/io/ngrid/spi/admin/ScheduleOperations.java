package io.ngrid.spi.admin;

import io.ngrid.spi.view.ScheduleView;
import java.util.List;

/**
 * Operations on the schedules of the cluster. Those that take a name throw {@link NotFoundException} if there is no such schedule.
 *
 * @since 1.9
 */
public interface ScheduleOperations {
    /** Like {@link Monitoring#schedules}, but first waits briefly for the latest changes if the leader is reachable. */
    List<ScheduleView> list();

    /** Returns one schedule of the {@link #list}. */
    ScheduleView get(String schedule);

    /** Omits all occurrences until the schedule is resumed. */
    ChangeResult pause(String schedule);

    /** Continues with the first occurrence after now. */
    ChangeResult resume(String schedule);

    /** Offers an additional element, even during a pause, and describes the result. */
    String run(String schedule);

    /** Deletes the stored definition. A node that still runs the schedule declares it again. */
    ChangeResult delete(String schedule);
}
