package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "map-set",
        description = "Changes the settings of a map on all nodes: the TTL at any time, codecs and classes only while"
                + " it is empty")
public final class MapSetCommand extends MapSettingsCommand {
    @Argument(index = 0, name = "map", required = true, description = "Name of the map")
    @Completion(MapNameCompleter.class)
    private String map;

    @Override
    void run(Output out) {
        out.print(options().applyTo(settings -> maps().set(map, settings)).text());
    }
}
