package io.ngrid.shell;

import io.ngrid.spi.Units;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "queue-purge", description = "Drops all elements of a queue")
public final class QueuePurgeCommand extends ConfirmedCommand {
    @Argument(index = 0, name = "queue", required = true, description = "Name of the queue")
    @Completion(QueueNameCompleter.class)
    @Destination
    private String queue;

    @Override
    void run(Output out) {
        confirm(
                "Drop the " + Units.count(elementCount(queue), "element") + " of queue " + queue + " on all nodes",
                () -> noteHeld(out, queues().purge(queue)),
                out);
    }
}
