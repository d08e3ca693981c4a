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
        List<Finding> all = monitoring().allFindings();
        List<Finding> shown = isForTerminal(out) && !isWide() ? ClusterTables.grouped(all) : all;
        report(out, Finding.limited(all), ClusterTables.findings(Finding.limited(shown)));
        if (shown.size() < all.size()) {
            note(out, "(--wide lists similar findings separately)");
        }
    }
}
