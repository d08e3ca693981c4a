package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "queue-poll", description = "Removes and shows the head of a queue")
public final class QueuePollCommand extends QueueCommand {

    @Override
    void run(Output out) {
        out.printOr(queues().poll(queue), "empty");
    }
}
