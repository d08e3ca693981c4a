package io.ngrid.shell;

import io.ngrid.spi.admin.SearchOperations.Action;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "element-move-all",
        description = "Moves all matching elements to the end of another queue")
public final class ElementMoveAllCommand extends BulkCommand {
    @Option(name = "--to", required = true, description = "Name of a queue with a compatible codec")
    @Completion(QueueNameCompleter.class)
    @Destination
    private String target;

    public ElementMoveAllCommand() {
        super(Action.MOVE);
    }

    @Override
    String target() {
        return target;
    }
}
