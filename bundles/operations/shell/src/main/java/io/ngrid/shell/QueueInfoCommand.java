package io.ngrid.shell;

import io.ngrid.api.Names;
import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.view.HeldElement;
import io.ngrid.spi.view.NodeStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "queue-info",
        description = "Shows the settings, statistics, in-flight elements and dead letters of a queue")
public final class QueueInfoCommand extends TableCommand {
    @Argument(index = 0, name = "queue", required = true, description = "Name of the queue")
    @Completion(QueueNameCompleter.class)
    @Destination
    private String queue;

    @Option(name = "--max", description = "Maximum number of dead letters to show, 1 to 10,000")
    private int max = 20;

    @Override
    void run(Output out) {
        NodeStatus.QueueView status = queueStatus(queue);
        if (isJson()) {
            out.printJson(management().json().write(json(status)));
            return;
        }
        // The local figures come first, because the other tables need a leader.
        Table details = QueueTables.details(status);
        summaries().stream()
                .filter(summary -> summary.name().equals(status.name())
                        && !summary.limitedBy().isEmpty())
                .forEach(summary -> details.row("Limited by", summary.limitedBy()));
        long damaged = damaged(status);
        if (damaged > 0) {
            details.row(
                    "Damaged",
                    new Cell(String.valueOf(damaged), damaged + ", counted as delayed or dead: see ngrid:findings"));
        }
        print(out, details);
        if (isForTerminal(out)) {
            out.print("");
        }
        List<HeldElement> held = queues().held(queue);
        print(out, ElementTables.held(held), ElementTables.deadLetters(queues().deadLetters(queue, 0, max)));
        if (held.size() < status.deliveries().inFlight()) {
            note(out, "All elements in flight: ngrid:element-list --state in-flight " + queue);
        }
    }

    private List<QueueSummary> summaries() {
        return Names.isTemporary(queue)
                ? monitoring().temporaryQueues()
                : monitoring().queues();
    }

    private long damaged(NodeStatus.QueueView status) {
        NodeStatus.DeliveryView deliveries = status.deliveries();
        return deliveries.delayed() + deliveries.dead() == 0
                ? 0
                : queues().damagedElements(queue).count();
    }

    private Map<String, Object> json(NodeStatus.QueueView status) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("queue", find("queue", queue, summaries(), QueueSummary::name));
        json.put("settings", queues().settings(queue));
        json.put("deliveries", status.deliveries());
        json.put("held", queues().held(queue));
        json.put("deadLetters", queues().deadLetters(queue, 0, max));
        json.put("damaged", damaged(status));
        return json;
    }
}
