package io.ngrid.shell;

import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeView;
import java.io.PrintStream;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "map-delete", description = "Deletes a map and its entries on all nodes")
public final class MapDeleteCommand extends ConfirmedCommand {
    @Argument(index = 0, name = "map", required = true, description = "Name of the map")
    @Completion(MapNameCompleter.class)
    private String map;

    @Override
    String role() {
        return "admin";
    }

    @Override
    void run(NodeView node, PrintStream out) {
        NodeStatus.MapView existing = find("map", map, node.statusNow().maps(), NodeStatus.MapView::name);
        confirm(
                "Delete map " + map + " with " + existing.size() + " entries on all nodes",
                () -> node.node().deleteMap(map, true),
                out);
    }
}
