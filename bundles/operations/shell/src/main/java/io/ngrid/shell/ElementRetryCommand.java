package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "element-retry",
        description = "Returns one dead letter to its queue, with its attempts reset")
public final class ElementRetryCommand extends ElementCommand {
    @Override
    void run(Output out) {
        out.print(queues().retryElement(queue, sequence).text());
    }
}
