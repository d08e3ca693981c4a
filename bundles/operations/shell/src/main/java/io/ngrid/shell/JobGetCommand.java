package io.ngrid.shell;

import io.ngrid.spi.admin.ElementView;
import io.ngrid.spi.admin.QueueOperations;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "job-get",
        description = "Shows the current element with a job ID, without removing it")
public final class JobGetCommand extends TableCommand {
    @Argument(index = 0, name = "queue", required = true, description = "Name of the queue")
    @Completion(QueueNameCompleter.class)
    @Destination
    private String queue;

    @Argument(index = 1, name = "id", required = true, description = "The job ID")
    private String id;

    @Option(name = "--ordering-key", description = "Ordering key of the job; required if it has one")
    private String orderingKey = "";

    @Override
    void run(Output out) {
        ElementView element = queues().job(queue, QueueOperations.jobId(id, orderingKey));
        report(out, element, () -> ElementGetCommand.printElement(this, out, element));
    }
}
