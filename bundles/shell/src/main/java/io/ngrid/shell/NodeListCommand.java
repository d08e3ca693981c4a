package io.ngrid.shell;

import io.ngrid.spi.view.NodeView;
import java.io.PrintStream;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "node-list", description = "Lists the nodes of the cluster, as seen from this node")
public final class NodeListCommand extends TableCommand {

    @Override
    void run(NodeView node, PrintStream out) {
        printTable(Tables.nodes(node.statusNow()), out);
    }
}
