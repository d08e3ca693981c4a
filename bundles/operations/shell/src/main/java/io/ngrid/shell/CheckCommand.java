package io.ngrid.shell;

import io.ngrid.spi.view.HealthCheck;
import java.util.List;
import java.util.Set;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "check",
        description = "Runs health checks and prints an OK or FAIL line for each; fails if any check fails")
public final class CheckCommand extends ReportCommand {
    private static final Set<String> DAMAGE = Set.of("element-damaged", "storage-unrepairable");

    @Option(name = "--ready", description = "Check only whether this node can serve calls")
    private boolean ready;

    @Override
    void run(Output out) {
        if (!ready) {
            monitoring().statusNow(); // a readiness probe must not wait for the leader
        }
        List<HealthCheck> checks =
                ready ? monitoring().readiness() : monitoring().checks();
        report(out, checks, () -> checks.forEach(out::print));
        if (!ready && !isJson()) {
            // Damage fails no check, because a probe could then restart a node that cannot start again.
            monitoring().allFindings().stream()
                    .filter(finding -> DAMAGE.contains(finding.code()))
                    .forEach(finding ->
                            out.print("WARN " + finding.code() + " " + finding.name() + "; see ngrid:findings"));
        }
        long failed = checks.stream().filter(check -> !check.ok()).count();
        if (failed > 0) {
            throw new IllegalStateException(failed + " of " + checks.size() + " checks failed");
        }
    }
}
