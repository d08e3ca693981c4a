package io.ngrid.shell;

import io.ngrid.spi.admin.ListBudget;
import io.ngrid.spi.admin.MapOperations;
import java.util.ArrayList;
import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.jspecify.annotations.Nullable;

@Service
@Command(scope = "ngrid", name = "map-keys", description = "Lists the keys of a map, one per line")
public final class MapKeysCommand extends ReportCommand {
    private static final int PAGE = 1_000;

    @Argument(index = 0, name = "map", required = true, description = "Name of the map")
    @Completion(MapNameCompleter.class)
    private String map;

    @Option(name = "--max", description = "Maximum number of keys to show")
    private int max = 100;

    @Option(name = "--prefix", description = "Show only keys that begin with this text")
    private String prefix = "";

    @Option(
            name = "--from",
            description = "Position at which the list starts, from the previous page; '' for the first page")
    private @Nullable String from;

    @Override
    void run(Output out) {
        if (max < 0) {
            throw new IllegalArgumentException("--max " + max + " is not allowed; allowed: 0 or more");
        }
        MapOperations.KeyPage page = max == 0 ? new MapOperations.KeyPage(maps().keys(map, 0), "") : read();
        // Scripts that do not ask for pages expect only keys.
        boolean paged = from != null;
        report(out, paged ? page : page.keys(), () -> {
            page.keys().forEach(key -> out.print(out.isTerminal() ? visible(key) : key));
            if (!page.next().isEmpty() && (paged || out.isTerminal())) {
                out.note("Next page: --from " + page.next());
            }
        });
    }

    private MapOperations.KeyPage read() {
        ListBudget budget = new ListBudget("keys of map " + map);
        List<String> keys = new ArrayList<>();
        String next = from == null ? "" : from;
        do {
            MapOperations.KeyPage page = maps().keys(map, prefix, next, Math.min(PAGE, max - keys.size()));
            page.keys().forEach(key -> keys.add(budget.add(key)));
            next = page.next();
        } while (!next.isEmpty() && keys.size() < max);
        return new MapOperations.KeyPage(keys, next);
    }

    /** Quotes a key whose ends would be invisible, and one that could be mistaken for such a quoted key. */
    private static String visible(String key) {
        return key.matches("(?s)|[\\p{Z}'].*|.*\\p{Z}") ? "'" + key + "'" : key;
    }
}
