package io.ngrid.shell;

import io.ngrid.spi.storage.StorageReport;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "log-verify", description = "Verifies all files of this node without changing them")
public final class LogVerifyCommand extends TableCommand {

    @Override
    void run(Output out) {
        StorageReport report = cluster().verify();
        report(out, report, NodeTables.files(report));
        if (report.corrupt() > 0) {
            throw new IllegalStateException(report.summary() + ". " + report.advice(true));
        }
        if (!isJson()) {
            out.print(report.summary());
        }
    }
}
