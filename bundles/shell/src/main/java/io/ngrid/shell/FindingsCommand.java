package io.ngrid.shell;

import io.ngrid.spi.admin.Finding;
import java.util.List;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "findings", description = "Lists what needs attention in the cluster, and what to do")
public final class FindingsCommand extends TableCommand {
    @Override
    void run(Output out) {
        monitoring().statusNow();
        List<Finding> findings = monitoring().findings();
        report(out, findings, ClusterTables.findings(findings));
    }
}
