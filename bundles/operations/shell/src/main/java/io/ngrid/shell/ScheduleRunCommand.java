package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "schedule-run",
        description = "Offers the element of a schedule now, in addition to its occurrences")
public final class ScheduleRunCommand extends ScheduleCommand {
    @Override
    void run(Output out) {
        out.print(schedules().run(schedule));
    }
}
