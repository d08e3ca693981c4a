package io.ngrid.shell;

import io.ngrid.spi.admin.GatewaySummary;
import io.ngrid.spi.admin.NodeSummary;
import io.ngrid.spi.view.BackupStatus;
import io.ngrid.spi.view.NodeStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.support.CommandException;

@Service
@Command(scope = "ngrid", name = "status", description = "Shows the state of this node")
public final class StatusCommand extends TableCommand {

    @Override
    void run(Output out) {
        NodeStatus status = monitoring().statusNow();
        List<String> refusedFiles = monitoring().refusedFiles();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("status", status);
        json.put("refusedFiles", refusedFiles);
        List<GatewaySummary> gateways = monitoring().gateways();
        json.put("gateways", gateways);
        BackupStatus backups = monitoring().nodes().stream()
                .filter(NodeSummary::local)
                .map(NodeSummary::backups)
                .findAny()
                .orElse(BackupStatus.OFF);
        json.put("backups", backups);
        Table table = StatusTable.of(status, refusedFiles);
        StatusTable.addBackups(table, status, backups);
        String olderNodes = monitoring().olderNodes();
        json.put("olderNodes", olderNodes);
        if (!olderNodes.isEmpty()) {
            table.row("Level waits", olderNodes);
        }
        Map<String, Long> figures = new LinkedHashMap<>();
        monitoring().figures().forEach((figure, value) -> {
            figures.put(figure.key(), value);
            StatusTable.addFigure(table, figure, value);
        });
        json.put("figures", figures);
        gateways.forEach(gateway -> table.row("Gateway", gateway.describe()));
        if (isForTerminal(out) && !isJson()) {
            StatusVerdict.lines(
                            status,
                            monitoring().allFindings(),
                            monitoring().timeToUpgrade().orElse(null))
                    .forEach(out::note);
            out.print("");
        }
        report(out, json, table);
    }

    @Override
    void starting(Output out) throws CommandException {
        if (isJson()) {
            super.starting(out);
        }
        out.print("The NGrid node is starting. If this persists, see the log and scr:list.");
    }
}
