package io.ngrid.shell;

import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "map-keys", description = "Lists the keys of a map, one per line")
public final class MapKeysCommand extends ReportCommand {
    @Argument(index = 0, name = "map", required = true, description = "Name of the map")
    @Completion(MapNameCompleter.class)
    private String map;

    @Option(name = "--max", description = "Maximum number of keys to show")
    private int max = 100;

    @Override
    void run(Output out) {
        List<String> keys = maps().keys(map, max);
        report(out, keys, () -> keys.forEach(out::print));
    }
}
