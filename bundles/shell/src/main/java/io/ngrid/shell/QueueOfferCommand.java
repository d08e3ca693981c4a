package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "queue-offer", description = "Appends a text element to a queue")
public final class QueueOfferCommand extends QueueCommand {

    @Argument(index = 1, name = "text", required = true, description = "The element")
    private String text;

    @Override
    String role() {
        return "manager";
    }

    @Override
    void run(Output out) {
        out.print(queues().offer(queue, text) ? "offered" : "full");
    }
}
