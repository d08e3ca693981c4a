package io.ngrid.shell;

import io.ngrid.api.MapSettings;
import io.ngrid.spi.view.NodeView;
import java.io.PrintStream;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "map-create",
        description = "Creates a map on all nodes, even if a map of that name was deleted")
public final class MapCreateCommand extends MapSettingsCommand {
    @Argument(index = 0, name = "map", required = true, description = "Name of the map")
    private String map;

    @Override
    String role() {
        return "manager";
    }

    @Override
    void run(NodeView node, PrintStream out) {
        node.node().createMap(applyOptions(MapSettings.of(map, "string", "string")));
        out.println("created");
    }
}
