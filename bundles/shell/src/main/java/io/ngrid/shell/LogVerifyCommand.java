package io.ngrid.shell;

import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.view.NodeView;
import java.io.PrintStream;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "log-verify", description = "Verifies all files of this node without changing them")
public final class LogVerifyCommand extends TableCommand {

    @Override
    void run(NodeView node, PrintStream out) {
        StorageReport report = node.verify();
        printTable(Tables.files(report), out);
        if (report.corrupt() > 0) {
            throw new IllegalStateException(report.summary() + ". " + StorageReport.WAYS_OUT);
        }
        out.println(report.summary());
    }
}
