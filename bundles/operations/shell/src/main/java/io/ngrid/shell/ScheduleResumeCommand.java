package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "schedule-resume",
        description = "Continues a paused schedule with its next occurrence")
public final class ScheduleResumeCommand extends ScheduleCommand {
    @Override
    void run(Output out) {
        out.print(schedules().resume(schedule).text());
    }
}
