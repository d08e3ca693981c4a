package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "schedule-pause",
        description = "Omits the occurrences of a schedule on all nodes until it is resumed")
public final class SchedulePauseCommand extends ScheduleCommand {
    @Override
    void run(Output out) {
        out.print(schedules().pause(schedule).text());
    }
}
