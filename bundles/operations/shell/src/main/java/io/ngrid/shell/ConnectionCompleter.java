package io.ngrid.shell;

import io.ngrid.spi.admin.ConnectionSummary;
import io.ngrid.spi.admin.Management;
import java.util.List;
import org.apache.karaf.shell.api.action.lifecycle.Reference;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.api.console.CommandLine;
import org.apache.karaf.shell.api.console.Completer;
import org.apache.karaf.shell.api.console.Session;
import org.apache.karaf.shell.support.completers.StringsCompleter;
import org.jspecify.annotations.Nullable;

/** Completes the IDs of connections. Offers nothing if no node is running. */
@Service
public final class ConnectionCompleter implements Completer {
    @Reference(optional = true)
    private @Nullable Management management;

    @Override
    public int complete(Session session, CommandLine commandLine, List<String> candidates) {
        List<String> ids = management == null
                ? List.of()
                : management.connections(CurrentUser.actor()).listAll("", "").connections().stream()
                        .map(ConnectionSummary::id)
                        .toList();
        return new StringsCompleter(ids).complete(session, commandLine, candidates);
    }
}
