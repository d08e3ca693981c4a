package io.ngrid.spi.view;

import java.time.Instant;
import java.util.List;

/**
 * The operator's access to all schedules of the cluster, on any node. The methods that take a name throw
 * {@link java.util.NoSuchElementException} if there is no such schedule.
 */
public interface Schedules {
    /** The map in which the cluster stores the state of all schedules. */
    String MAP = "ngrid.schedules";

    /** Lists the schedules in this node's replica by name. It does not block. */
    List<ScheduleView> list();

    /** Pauses or resumes a schedule, which never offers the occurrences of a pause. Returns false if it already was in that state. */
    boolean setPaused(String name, boolean paused);

    /** Offers an additional element, even during a pause. Returns its due time, which is now. */
    Instant runNow(String name);

    /** Forgets the definition and its nodes. A node that still runs the schedule declares it again. */
    void delete(String name);
}
