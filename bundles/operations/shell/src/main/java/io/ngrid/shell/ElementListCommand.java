package io.ngrid.shell;

import io.ngrid.spi.admin.ElementGroup;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.admin.SearchFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.apache.karaf.shell.support.completers.StringsCompleter;
import org.jspecify.annotations.Nullable;

@Service
@Command(
        scope = "ngrid",
        name = "element-list",
        description = "Lists the ready, delayed, in-flight and dead elements of a queue with their sequences")
public final class ElementListCommand extends TableCommand {
    @Argument(index = 0, name = "queue", required = true, description = "Name of the queue")
    @Completion(QueueNameCompleter.class)
    @Destination
    private String queue;

    @Option(
            name = "--state",
            description = "Show only elements in this state: ready, delayed, scheduled, blocked, in-flight or dead")
    @Completion(
            value = StringsCompleter.class,
            values = {"ready", "delayed", "scheduled", "blocked", "in-flight", "dead"})
    private @Nullable String state;

    @Option(name = "--from", description = "Sequence at which the list starts")
    private long from;

    @Option(name = "--max", description = "Maximum number of elements to show in each state, 1 to 1,000")
    private int max = 20;

    @Override
    void run(Output out) {
        Map<String, QueueOperations.Page> pages = new LinkedHashMap<>();
        for (ElementGroup each : groups()) {
            pages.put(Formats.word(each), queues().elementsIn(queue, each, from, max));
        }
        report(
                out,
                pages,
                ElementTables.list(pages.values().stream()
                        .flatMap(page -> page.elements().stream())
                        .toList()));
        pages.forEach((word, page) -> {
            if (page.next() >= 0) {
                note(out, "Next page: ngrid:element-list --state " + word + " --from " + page.next() + " " + queue);
            }
        });
    }

    private List<ElementGroup> groups() {
        return state == null
                ? List.of(ElementGroup.READY, ElementGroup.DELAYED, ElementGroup.IN_FLIGHT, ElementGroup.DEAD)
                : List.of(SearchFormat.choice("--state", state, ElementGroup.class));
    }
}
