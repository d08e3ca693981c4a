package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "queue-resume", description = "Resumes the consumption of a paused queue")
public final class QueueResumeCommand extends NodeCommand {
    @Argument(index = 0, name = "queue", required = true, description = "Name of the queue")
    @Completion(PausedQueueCompleter.class)
    @Destination
    private String queue;

    @Override
    void run(Output out) {
        out.print(queues().resume(queue).text());
    }
}
