package io.ngrid.shell;

import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.view.HealthCheck;
import java.util.ArrayList;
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
    /** These fail no check, because a probe could then restart the node. That repairs no database, and a damaged node may not start again. */
    private static final Set<String> WARNINGS = Set.of(
            FindingType.ELEMENT_DAMAGED.code(),
            FindingType.STORAGE_UNREPAIRABLE.code(),
            FindingType.OUTBOX_STALLED.code());

    @Option(name = "--ready", description = "Check only whether this node can serve calls")
    private boolean ready;

    @Option(name = "--may-stop", description = "Check only whether the cluster keeps serving if this node stops now")
    private boolean mayStop;

    @Override
    boolean answersWithoutNode(Output out) {
        boolean answers = mayStop && !ready && !isJson(); // only the management service writes JSON
        if (answers) {
            out.print(new HealthCheck(true, "stop", "no node is running here"));
        }
        return answers;
    }

    @Override
    void run(Output out) {
        boolean all = !ready && !mayStop;
        if (all) {
            monitoring().statusNow(); // a readiness probe must not wait for the leader
        }
        List<HealthCheck> checks = new ArrayList<>(all ? monitoring().checks() : List.of());
        if (ready) {
            checks.addAll(monitoring().readiness());
        }
        if (mayStop) {
            checks.add(monitoring().mayStop());
        }
        report(out, checks, () -> checks.forEach(out::print));
        if (all && !isJson()) {
            monitoring().allFindings().stream()
                    .filter(finding -> WARNINGS.contains(finding.code()))
                    .map(finding -> "WARN " + finding.code() + " " + finding.name() + "; see ngrid:findings")
                    .distinct()
                    .forEach(out::print);
        }
        long failed = checks.stream().filter(check -> !check.ok()).count();
        if (failed > 0) {
            throw new IllegalStateException(failed + " of " + checks.size() + " checks failed");
        }
    }
}
