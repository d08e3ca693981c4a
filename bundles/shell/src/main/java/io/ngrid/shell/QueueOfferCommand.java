package io.ngrid.shell;

import io.ngrid.spi.view.NodeView;
import java.io.PrintStream;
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
    void run(NodeView node, PrintStream out) {
        out.println(text(node).offer(queue, text) ? "offered" : "full");
    }
}
