package io.ngrid.shell;

import io.ngrid.spi.admin.ElementView;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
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

    @Override
    void run(Output out) {
        ElementView element = queues().element(queue, sequence);
        report(out, element, () -> {
            print(out, ElementTables.details(element));
            if (isForTerminal(out)) {
                out.print("");
            }
            out.print(element.content().text()); // outside the table, so that it can be copied
        });
    }
}
