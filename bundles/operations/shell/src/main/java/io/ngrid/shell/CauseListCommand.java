package io.ngrid.shell;

import io.ngrid.spi.admin.ElementGroup;
import io.ngrid.spi.admin.SearchFormat;
import io.ngrid.spi.admin.SearchOperations.Cause;
import io.ngrid.spi.admin.SearchOperations.Status;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "cause-list",
        description = "Groups the dead letters of a queue by cause, largest group first")
public final class CauseListCommand extends SearchCommand {

    @Override
    void run(Output out) {
        SearchRun run = newRun(out);
        Status status = search(run, query(Set.of(ElementGroup.DEAD)));
        List<Cause> causes = searches().causes(status.id());
        Table table = new Table(
                Column.name("ID", 0), Column.number("Count", 0), Column.number("Example", 0), Column.text("Cause", 0));
        causes.forEach(cause -> table.row(SearchFormat.id(cause), cause.count(), cause.example(), cause.cause()));
        report(
                out,
                causes.stream().map(CauseListCommand::json).toList(),
                table.whenEmpty(text.isEmpty() ? "no dead letters" : "no matching dead letters"));
        if (!status.message().isEmpty()) {
            throw run.incomplete(status);
        }
        long grouped = causes.stream().mapToLong(Cause::count).sum();
        if (grouped < status.matches()) {
            throw new IllegalStateException("incomplete list: the causes cover " + grouped + " of " + status.matches()
                    + " dead letters; give a text to narrow the search");
        }
        if (!causes.isEmpty() && out.isTerminal()) {
            note(
                    out,
                    "Select a group with --cause ID in ngrid:element-search, element-retry-all, element-move-all or element-delete-all.");
        }
    }

    private static Map<String, Object> json(Cause cause) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("id", SearchFormat.id(cause));
        json.put("count", cause.count());
        json.put("example", cause.example());
        json.put("cause", cause.cause());
        return json;
    }
}
