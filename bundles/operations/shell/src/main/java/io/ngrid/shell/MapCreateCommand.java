package io.ngrid.shell;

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
    void run(Output out) {
        out.print(SettingsOptions.creationResult(out, options().applyTo(settings -> maps().create(map, settings))));
    }
}
