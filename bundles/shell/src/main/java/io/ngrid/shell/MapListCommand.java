package io.ngrid.shell;

import io.ngrid.spi.view.NodeView;
import java.io.PrintStream;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "map-list", description = "Lists the maps")
public final class MapListCommand extends TableCommand {

    @Override
    void run(NodeView node, PrintStream out) {
        printTable(Tables.maps(node.statusNow(), node.node().maps()), out);
    }
}
