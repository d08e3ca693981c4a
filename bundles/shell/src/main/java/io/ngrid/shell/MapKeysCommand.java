package io.ngrid.shell;

import io.ngrid.spi.view.NodeView;
import java.io.PrintStream;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "map-keys", description = "Lists the keys of a map, one per line")
public final class MapKeysCommand extends MapCommand {

    @Option(name = "--max", description = "Maximum number of keys to show")
    private int max = 100;

    @Override
    void run(NodeView node, PrintStream out) {
        text(node).keys(map, max).forEach(each -> print(each, out));
    }
}
