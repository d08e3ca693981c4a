package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "schedule-delete",
        description = "Deletes a schedule; a node that still runs it declares it again")
public final class ScheduleDeleteCommand extends ConfirmedCommand {
    @Argument(index = 0, name = "schedule", required = true, description = "Name of the schedule")
    @Completion(ScheduleNameCompleter.class)
    private String schedule;

    @Override
    void run(Output out) {
        String nodes = Formats.join(schedules().get(schedule).nodes());
        confirm(
                "Delete schedule " + schedule + ", which was declared on " + nodes,
                () -> out.note(schedules().delete(schedule).text()),
                out);
    }
}
