package io.ngrid.shell;

import io.ngrid.spi.admin.QueueOperations.Redriven;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.jspecify.annotations.Nullable;

@Service
@Command(
        scope = "ngrid",
        name = "queue-redrive",
        description = "Moves dead letters back to their original positions in a queue")
public final class QueueRedriveCommand extends NodeCommand {
    @Argument(index = 0, name = "queue", required = true, description = "Name of the queue, without .dlq")
    @Completion(QueueNameCompleter.class)
    @Destination
    private String queue;

    @Option(name = "--max", description = "Maximum number of dead letters to move; defaults to all")
    private @Nullable Long max;

    @Override
    void run(Output out) {
        Redriven result = queues().redrive(queue, max == null ? Long.MAX_VALUE : max);
        out.print("put back " + result.count()
                + (result.remaining() == 0 ? "" : " of " + (result.count() + result.remaining()))
                + (result.reason().isEmpty() ? "" : ": " + result.reason()));
    }
}
