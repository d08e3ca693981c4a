package io.ngrid.shell;

import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(scope = "ngrid", name = "queue-list", description = "Lists the queues")
public final class QueueListCommand extends TableCommand {
    @Option(name = "--temporary", description = "List the temporary queues instead")
    private boolean temporary;

    @Override
    void run(Output out) {
        NodeStatus status = monitoring().statusNow();
        if (temporary) {
            List<QueueSummary> queues = monitoring().temporaryQueues();
            report(out, queues, TopicTables.temporaryQueues(queues));
            return;
        }
        List<QueueSummary> queues = monitoring().queues();
        report(out, queues, QueueTables.list(status, queues));
        List<String> paused = queues.stream()
                .filter(QueueSummary::paused)
                .map(QueueSummary::name)
                .toList();
        if (!paused.isEmpty() && !out.isTerminal()) {
            note(out, "paused: " + Formats.join(paused));
        }
    }
}
