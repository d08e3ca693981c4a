package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Completion;

/** A command whose first argument names an existing map. */
abstract class MapCommand extends NodeCommand {
    @Argument(index = 0, name = "map", required = true, description = "Name of the map")
    @Completion(MapNameCompleter.class)
    String map;
}
