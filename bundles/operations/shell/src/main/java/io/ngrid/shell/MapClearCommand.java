package io.ngrid.shell;

import io.ngrid.spi.Units;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "map-clear", description = "Removes all entries of a map on all nodes")
public final class MapClearCommand extends ConfirmedCommand {
    @Argument(index = 0, name = "map", required = true, description = "Name of the map")
    @Completion(MapNameCompleter.class)
    private String map;

    @Override
    void run(Output out) {
        confirm(
                "Remove the " + Units.count(entryCount(map), "entry") + " of map " + map + " on all nodes",
                () -> maps().clear(map),
                out);
    }
}
