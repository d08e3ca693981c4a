package io.ngrid.shell;

import io.ngrid.spi.admin.ElementView;
import java.util.Map;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "element-get",
        description = "Shows an element in any state with its content, without removing it")
public final class ElementGetCommand extends TableCommand {
    @Argument(index = 0, name = "queue", required = true, description = "Name of the queue")
    @Completion(QueueNameCompleter.class)
    @Destination
    private String queue;

    @Argument(index = 1, name = "sequence", required = true, description = "Sequence of the element, from element-list")
    private long sequence;

    @Option(name = "--stack-trace", description = "Print only the stack trace of a dead letter")
    private boolean onlyStackTrace;

    @Override
    void run(Output out) {
        ElementView element = queues().element(queue, sequence);
        if (onlyStackTrace) {
            printOnlyStackTrace(out);
            return;
        }
        report(out, element, () -> {
            printElement(this, out, element);
            // Scripts expect the content on the last line.
            String trace =
                    isForTerminal(out) && !element.reason().isEmpty() ? queues().stackTrace(queue, sequence) : "";
            if (!trace.isEmpty()) {
                out.print("");
                out.print("Stack trace:");
                trace.lines().forEach(out::print);
            }
        });
    }

    static void printElement(TableCommand command, Output out, ElementView element) {
        command.print(out, ElementTables.details(element));
        if (command.isForTerminal(out)) {
            out.print("");
        }
        out.print(element.content().text()); // outside the table, so that it can be copied
    }

    private void printOnlyStackTrace(Output out) {
        String trace = queues().stackTrace(queue, sequence);
        report(out, Map.of("stackTrace", trace), () -> trace.lines().forEach(out::print));
        if (trace.isEmpty()) {
            note(out, "element " + sequence + " has no stack trace");
        }
    }
}
