package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "queue-create",
        description = "Creates a queue on all nodes, even if a queue of that name was deleted")
public final class QueueCreateCommand extends QueueSettingsCommand {
    @Argument(index = 0, name = "queue", required = true, description = "Name of the queue")
    @Destination
    private String queue;

    @Override
    void run(Output out) {
        out.print(SettingsOptions.creationResult(out, options().applyTo(settings -> queues().create(queue, settings))));
    }
}
