package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "map-put", description = "Puts a value into a map and shows the previous one")
public final class MapPutCommand extends MapCommand {

    @Argument(index = 1, name = "key", required = true, description = "The key")
    private String key;

    @Argument(index = 2, name = "value", required = true, description = "The value")
    private String value;

    @Option(
            name = "--keep-expiry",
            description = "Keep the expiry of an existing entry instead of applying the map's ttl")
    private boolean keepExpiry;

    @Override
    void run(Output out) {
        out.printOr(keepExpiry ? maps().putKeepingExpiry(map, key, value) : maps().put(map, key, value), "absent");
    }
}
