package io.ngrid.shell;

import io.ngrid.spi.view.NodeView;
import java.io.PrintStream;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "map-list", description = "Lists the maps")
public final class MapListCommand extends NodeCommand {
    @Option(name = "--no-format", description = "Print without borders and headers, for scripts")
    private boolean noFormat;

    @Override
    void run(NodeView node, PrintStream out) {
        Tables.maps(node.statusNow(), node.node().maps()).print(out, !noFormat);
    }
}
