package io.ngrid.shell;

import io.ngrid.spi.view.LockView;
import java.util.List;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "lock-list",
        description = "Lists the held locks and running singletons with their nodes and tokens")
public final class LockListCommand extends TableCommand {
    @Override
    void run(Output out) {
        monitoring().statusNow(); // waits for the changes made on other nodes
        List<LockView> locks = monitoring().locks();
        report(out, locks, ClusterTables.locks(locks));
    }
}
