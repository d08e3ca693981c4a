package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "map-get", description = "Shows the value of a key in a map")
public final class MapGetCommand extends MapCommand {

    @Argument(index = 1, name = "key", required = true, description = "The key")
    private String key;

    @Override
    void run(Output out) {
        out.printOr(maps().get(map, key), "absent");
    }
}
