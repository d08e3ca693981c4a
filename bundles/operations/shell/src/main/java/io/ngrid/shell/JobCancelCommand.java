package io.ngrid.shell;

import io.ngrid.api.JobId;
import io.ngrid.spi.admin.QueueOperations;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "job-cancel",
        description = "Cancels a job by its ID, and reports whether it may have started")
public final class JobCancelCommand extends ConfirmedCommand {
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
        JobId job = QueueOperations.jobId(id, orderingKey);
        confirmAndReport(
                "Cancel " + job + " in queue " + queue,
                () -> queues().cancelJob(queue, job).text(),
                out);
    }
}
