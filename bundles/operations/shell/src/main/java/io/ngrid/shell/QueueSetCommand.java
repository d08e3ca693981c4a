package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "queue-set",
        description =
                "Changes the settings of a queue on all nodes: limits at any time, codec and classes only while it is"
                        + " empty")
public final class QueueSetCommand extends QueueSettingsCommand {
    @Argument(index = 0, name = "queue", required = true, description = "Name of the queue")
    @Completion(QueueNameCompleter.class)
    @Destination
    private String queue;

    @Override
    void run(Output out) {
        out.print(options().applyTo(settings -> queues().set(queue, settings)).text());
    }
}
