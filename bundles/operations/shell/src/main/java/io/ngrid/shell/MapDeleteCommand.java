package io.ngrid.shell;

import io.ngrid.spi.Units;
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
    void run(Output out) {
        confirm(
                "Delete map " + map + " with " + Units.count(entryCount(map), "entry") + " on all nodes",
                () -> maps().delete(map, true),
                out);
    }
}
