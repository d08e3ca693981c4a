package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "element-move",
        description = "Moves an element atomically to the end of another queue")
public final class ElementMoveCommand extends ElementCommand {
    @Argument(index = 2, name = "target", required = true, description = "Name of a queue with a compatible codec")
    @Completion(QueueNameCompleter.class)
    @Destination
    private String target;

    @Override
    void run(Output out) {
        out.print(queues().moveElement(queue, sequence, target).text());
    }
}
