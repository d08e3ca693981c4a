package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "element-deliver",
        description = "Ends the delay of a delayed element, unless it waits for its ordering key")
public final class ElementDeliverCommand extends ElementCommand {
    @Override
    void run(Output out) {
        out.print(queues().deliverElement(queue, sequence).text());
    }
}
