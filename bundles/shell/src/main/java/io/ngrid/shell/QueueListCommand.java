package io.ngrid.shell;

import io.ngrid.spi.view.NodeView;
import java.io.PrintStream;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "queue-list", description = "Lists the queues")
public final class QueueListCommand extends TableCommand {

    @Override
    void run(NodeView node, PrintStream out) {
        printTable(Tables.queues(node.statusNow()), out);
    }
}
