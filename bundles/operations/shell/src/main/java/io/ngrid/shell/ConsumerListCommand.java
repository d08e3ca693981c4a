package io.ngrid.shell;

import io.ngrid.spi.view.ConsumerReport;
import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.jspecify.annotations.Nullable;

@Service
@Command(
        scope = "ngrid",
        name = "consumer-list",
        description = "Lists the consumers on all connected nodes, with their handling times of the last minute")
public final class ConsumerListCommand extends TableCommand {
    @Argument(index = 0, name = "queue", description = "Name of a queue; defaults to all")
    @Completion(QueueNameCompleter.class)
    @Destination
    private @Nullable String queue;

    @Override
    void run(Output out) {
        String name = queue == null ? null : queueStatus(queue).name();
        List<ConsumerReport> consumers = monitoring().consumers().stream()
                .filter(consumer -> name == null || consumer.queue().equals(name))
                .toList();
        report(out, consumers, QueueTables.consumers(consumers, monitoring().queues()));
    }
}
