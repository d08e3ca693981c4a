package io.ngrid.shell;

import io.ngrid.spi.Units;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "queue-delete",
        description = "Deletes a queue with its elements and dead letters on all nodes")
public final class QueueDeleteCommand extends ConfirmedCommand {
    @Argument(index = 0, name = "queue", required = true, description = "Name of the queue")
    @Completion(QueueNameCompleter.class)
    @Destination
    private String queue;

    @Override
    void run(Output out) {
        confirm(
                "Delete queue " + queue + " with " + Units.count(elementCount(queue), "element")
                        + " and its dead letters on all nodes",
                () -> noteHeld(out, queues().delete(queue, true)),
                out);
    }
}
