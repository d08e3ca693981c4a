package io.ngrid.shell;

import io.ngrid.spi.admin.DamagedElements;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "element-delete-damaged",
        description = "Deletes all elements of a queue that have no intact copy")
public final class ElementDeleteDamagedCommand extends ConfirmedCommand {
    @Argument(index = 0, name = "queue", required = true, description = "Name of the queue")
    @Completion(QueueNameCompleter.class)
    @Destination
    private String queue;

    @Override
    void run(Output out) {
        DamagedElements damaged = queues().damagedElements(queue);
        confirm(
                "Delete the " + damaged.countText() + " of queue " + queue
                        + (damaged.count() == 0 ? "" : " (" + damaged.remark() + ")"),
                () -> out.print(
                        queues().deleteDamagedElements(queue, damaged.count()).text()),
                out);
    }
}
