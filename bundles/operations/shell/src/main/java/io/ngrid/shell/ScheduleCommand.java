package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Completion;

/** A command whose argument is a schedule. */
abstract class ScheduleCommand extends NodeCommand {
    @Argument(index = 0, name = "schedule", required = true, description = "Name of the schedule")
    @Completion(ScheduleNameCompleter.class)
    String schedule;
}
