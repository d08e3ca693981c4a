package io.ngrid.shell;

import io.ngrid.spi.Units;
import io.ngrid.spi.admin.NodeSummary;
import io.ngrid.spi.view.Integrity;
import java.time.Instant;
import java.util.List;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "node-stats",
        description =
                "Shows the latencies of the last minute, the free disk space, the certificate expiry and the repairs of each node")
public final class NodeStatsCommand extends TableCommand {
    @Override
    void run(Output out) {
        List<NodeSummary> nodes = monitoring().nodes();
        report(out, nodes, NodeTables.statistics(nodes));
        nodes.stream()
                .filter(node -> !node.integrity().equals(Integrity.NONE))
                .forEach(node -> note(out, describe(node.node(), node.integrity())));
    }

    static String describe(String node, Integrity integrity) {
        return "Files of " + node + ": "
                + (integrity.lastCheckMillis() == 0
                        ? "no complete check yet"
                        : "last complete check " + Instant.ofEpochSecond(integrity.lastCheckMillis() / 1_000))
                + "; repaired " + Units.count(integrity.repairedElements(), "element") + " and "
                + Units.count(integrity.repairedFiles(), "file")
                + "; still damaged: " + Units.count(integrity.missingElements(), "element") + " and "
                + Units.count(integrity.damagedFiles(), "file");
    }
}
