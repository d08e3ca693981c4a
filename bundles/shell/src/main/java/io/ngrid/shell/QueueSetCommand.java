package io.ngrid.shell;

import io.ngrid.api.QueueSettings;
import io.ngrid.spi.view.NodeView;
import java.io.PrintStream;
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
    private String queue;

    @Override
    String role() {
        return "admin";
    }

    @Override
    void run(NodeView node, PrintStream out) {
        node.statusNow(); // catch up first, so that a recent change on another node is not overwritten
        QueueSettings current = findQueueSettings(node, queue);
        QueueSettings next = applyOptions(current);
        node.node().changeQueue(next);
        out.println(next.equals(current) ? "nothing to change" : "changed");
    }
}
