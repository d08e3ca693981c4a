package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "map-remove", description = "Removes an entry from a map and shows its value")
public final class MapRemoveCommand extends MapCommand {

    @Argument(index = 1, name = "key", required = true, description = "The key")
    private String key;

    @Override
    void run(Output out) {
        out.printOr(maps().remove(map, key), "absent");
    }
}
