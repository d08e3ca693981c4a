package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "queue-pause",
        description = "Stops polls and deliveries of a queue on all nodes; offers and acknowledgements continue")
public final class QueuePauseCommand extends QueueCommand {

    @Override
    void run(Output out) {
        out.print(queues().pause(queue).text());
    }
}
