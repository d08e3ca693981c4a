package io.ngrid.shell;

import io.ngrid.api.QueueSettings;
import io.ngrid.spi.view.NodeView;
import java.io.PrintStream;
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
    private String queue;

    @Override
    String role() {
        return "manager";
    }

    @Override
    void run(NodeView node, PrintStream out) {
        node.node().createQueue(applyOptions(QueueSettings.of(queue, "string")));
        out.println("created");
    }
}
