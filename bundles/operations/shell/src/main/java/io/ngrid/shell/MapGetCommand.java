package io.ngrid.shell;

import io.ngrid.spi.Units;
import io.ngrid.spi.admin.MapOperations;
import java.time.Duration;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.jspecify.annotations.Nullable;

@Service
@Command(scope = "ngrid", name = "map-get", description = "Shows the value of a key in a map")
public final class MapGetCommand extends MapCommand {

    @Argument(index = 1, name = "key", required = true, description = "The key")
    private String key;

    @Option(name = "--ttl", description = "Show the remaining time to live instead of the value")
    private boolean ttl;

    @Override
    void run(Output out) {
        out.printOr(ttl ? timeToLive(out) : maps().get(map, key), "absent");
    }

    private @Nullable String timeToLive(Output out) {
        MapOperations.Entry entry = maps().entry(map, key);
        if (entry == null) {
            return null;
        }
        long millis = entry.ttlMillis();
        if (millis < 0) {
            return "none";
        }
        return out.isTerminal()
                ? Units.duration(millis)
                : Duration.ofMillis(millis).toString();
    }
}
