package io.ngrid.shell;

import io.ngrid.spi.view.HealthCheck;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeView;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "check",
        description = "Runs health checks and prints an OK or FAIL line for each; fails if any check fails")
public final class CheckCommand extends NodeCommand {
    @Override
    void run(NodeView node, PrintStream out) {
        List<HealthCheck> checks = checks(node.statusNow(), refusedFiles(node));
        checks.forEach(check -> print(check, out));
        long failed = checks.stream().filter(check -> !check.ok()).count();
        if (failed > 0) {
            throw new IllegalStateException(failed + " of " + checks.size() + " checks failed");
        }
    }

    /**
     * @param refused errors in configuration files, which a running node ignores but which may prevent a restart
     */
    static List<HealthCheck> checks(NodeStatus status, List<String> refused) {
        HealthCheck files = new HealthCheck(
                refused.isEmpty(), "files", refused.isEmpty() ? "accepted" : String.join("; ", refused));
        return Stream.concat(HealthCheck.of(status).stream(), Stream.of(files)).toList();
    }
}
