package io.ngrid.shell;

import io.ngrid.spi.admin.Management;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import org.apache.karaf.shell.api.action.lifecycle.Reference;
import org.apache.karaf.shell.api.console.CommandLine;
import org.apache.karaf.shell.api.console.Completer;
import org.apache.karaf.shell.api.console.Session;
import org.apache.karaf.shell.support.completers.StringsCompleter;
import org.jspecify.annotations.Nullable;

/** Completes names from the node's status. Offers nothing if no node is running. */
abstract class StatusCompleter implements Completer {
    @Reference(optional = true)
    private @Nullable Management management;

    @Override
    public final int complete(Session session, CommandLine commandLine, List<String> candidates) {
        List<String> names =
                management == null ? List.of() : names(management.monitoring().status());
        return new StringsCompleter(names).complete(session, commandLine, candidates);
    }

    abstract List<String> names(NodeStatus status);
}
