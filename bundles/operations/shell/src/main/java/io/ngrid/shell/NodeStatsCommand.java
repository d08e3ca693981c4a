package io.ngrid.shell;

import io.ngrid.spi.admin.NodeSummary;
import java.util.List;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "node-stats",
        description =
                "Shows the latencies of the last minute, the free disk space and the certificate expiry of each node")
public final class NodeStatsCommand extends TableCommand {
    @Override
    void run(Output out) {
        List<NodeSummary> nodes = monitoring().nodes();
        report(out, nodes, NodeTables.statistics(nodes));
    }
}
