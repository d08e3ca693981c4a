package io.ngrid.shell;

import io.ngrid.spi.view.NodeView;
import java.io.PrintStream;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "status", description = "Shows the state of this node")
public final class StatusCommand extends TableCommand {

    @Override
    void run(NodeView node, PrintStream out) {
        printTable(Tables.status(node.statusNow(), refusedFiles(node)), out);
    }

    @Override
    void starting(PrintStream out) {
        out.println("The NGrid node is starting. If this persists, see the log and scr:list.");
    }
}
