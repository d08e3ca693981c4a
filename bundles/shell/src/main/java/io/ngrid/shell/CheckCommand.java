package io.ngrid.shell;

import io.ngrid.spi.view.HealthCheck;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeView;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** The command ngrid:check. */
@Service
@Command(
        scope = "ngrid",
        name = "check",
        description =
                "Checks this node, for scripts: a line for each check, which begins with OK or FAIL; fails if one does")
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

    /** @param refused why files in etc do not count: a node that runs does without them, but may not start with them */
    static List<HealthCheck> checks(NodeStatus status, List<String> refused) {
        HealthCheck files = new HealthCheck(
                refused.isEmpty(), "files", refused.isEmpty() ? "accepted" : String.join("; ", refused));
        return Stream.concat(HealthCheck.of(status).stream(), Stream.of(files)).toList();
    }
}
