package io.ngrid.shell;

import io.ngrid.spi.admin.ConnectionSummary;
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
        description = "Lists the connections of remote clients to this node, oldest first")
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
        List<ConnectionSummary> matching = connections().list(text, destination).stream()
                .filter(connection -> !blocked || connection.blockedProducers() > 0)
                .toList();
        List<ConnectionSummary> shown = matching.stream().limit(max).toList();
        String empty = monitoring().gateways().isEmpty() ? ConnectionTables.NO_GATEWAY : "no connections on this node";
        report(out, shown, ConnectionTables.connections(shown).whenEmpty(empty));
        if (matching.size() > max) {
            note(out, "(--max " + matching.size() + " shows all connections)");
        }
    }
}
