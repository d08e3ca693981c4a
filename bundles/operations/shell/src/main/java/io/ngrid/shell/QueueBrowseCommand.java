package io.ngrid.shell;

import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "queue-browse", description = "Shows elements of a queue without removing them")
public final class QueueBrowseCommand extends TableCommand {
    @Argument(index = 0, name = "queue", required = true, description = "Name of the queue")
    @Completion(QueueNameCompleter.class)
    @Destination
    private String queue;

    @Option(name = "--offset", description = "Number of elements to skip")
    private long offset;

    @Option(name = "--max", description = "Maximum number of elements to show, 1 to 10,000")
    private int max = 100;

    @Override
    void run(Output out) {
        List<String> elements = queues().browse(queue, offset, max);
        report(out, elements, ElementTables.byPosition(offset, elements, isFormatted()));
    }
}
