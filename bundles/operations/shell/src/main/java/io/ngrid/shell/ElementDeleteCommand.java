package io.ngrid.shell;

import io.ngrid.spi.admin.DamagedElements;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "element-delete", description = "Deletes an element in any state")
public final class ElementDeleteCommand extends ConfirmedCommand {
    @Argument(index = 0, name = "queue", required = true, description = "Name of the queue")
    @Completion(QueueNameCompleter.class)
    @Destination
    private String queue;

    @Argument(index = 1, name = "sequence", required = true, description = "Sequence of the element, from element-list")
    private long sequence;

    @Override
    void run(Output out) {
        DamagedElements damaged = queues().damagedElement(queue, sequence).orElse(null);
        if (damaged != null) {
            confirm(
                    "Delete the damaged element " + sequence + " of queue " + queue + " (" + damaged.remark() + ")",
                    () -> out.note(queues().deleteElement(queue, sequence).text()),
                    out);
            return;
        }
        String state = Formats.word(queues().element(queue, sequence).state());
        confirm(
                "Delete the " + state + " element " + sequence + " of queue " + queue,
                () -> noteHeld(out, queues().deleteElement(queue, sequence)),
                out);
    }
}
