package io.ngrid.shell;

import io.ngrid.spi.admin.NodeSummary;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "node-list", description = "Lists the nodes of the cluster, as seen from this node")
public final class NodeListCommand extends TableCommand {

    @Override
    void run(Output out) {
        NodeStatus status = monitoring().statusNow();
        List<NodeSummary> nodes = monitoring().nodes();
        report(out, nodes, NodeTables.members(status, nodes));
    }
}
