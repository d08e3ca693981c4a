package io.ngrid.shell;

import io.ngrid.spi.admin.ConnectionOperations;
import io.ngrid.spi.admin.ConnectionSummary;
import java.util.ArrayList;
import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "connection-list",
        description = "Lists the connections of remote clients to all nodes, by node and oldest first")
public final class ConnectionListCommand extends TableCommand {
    @Option(name = "--max", description = "Maximum number of connections to show")
    private int max = 100;

    @Option(name = "--destination", description = "Show only the connections that use this queue or topic")
    @Completion(DestinationCompleter.class)
    @Destination
    private String destination = "";

    @Option(name = "--blocked", description = "Show only the connections that have a blocked producer")
    private boolean blocked;

    @Argument(
            index = 0,
            name = "text",
            description = "Part of an ID, client ID, user, address or product; defaults to all")
    private String text = "";

    @Override
    void run(Output out) {
        if (max < 1) {
            throw new IllegalArgumentException("--max " + max + " is not allowed; allowed: 1 or more");
        }
        ConnectionOperations.Listing all = connections().listAll(text, destination);
        List<ConnectionSummary> matching = all.connections().stream()
                .filter(connection -> !blocked || connection.blockedProducers() > 0)
                .toList();
        List<ConnectionSummary> shown = new ArrayList<>(matching.subList(0, Math.min(max, matching.size())));
        if (isJson() || !isFormatted()) { // a script gets no notes, and must not take the list for complete
            all.missing()
                    .forEach(missing -> shown.add(new ConnectionSummary(
                            "?@" + missing.node(), "", "-", "-", missing.describe(), -1, 0, 0, 0, 0, 0, 0)));
        }
        String empty =
                monitoring().gateways().isEmpty() ? "no connections; " + ConnectionTables.NO_GATEWAY : "no connections";
        report(out, shown, ConnectionTables.connections(shown).whenEmpty(empty));
        all.missing().forEach(missing -> note(out, missing.describe()));
        if (matching.size() > max) {
            note(out, "(--max " + matching.size() + " shows all connections)");
        }
    }
}
