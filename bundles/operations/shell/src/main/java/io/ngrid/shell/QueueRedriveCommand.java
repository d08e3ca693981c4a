package io.ngrid.shell;

import io.ngrid.spi.Units;
import io.ngrid.spi.view.NodeStatus;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.jspecify.annotations.Nullable;

@Service
@Command(
        scope = "ngrid",
        name = "queue-redrive",
        description = "Moves dead letters back to their original positions in a queue")
public final class QueueRedriveCommand extends NodeCommand {
    @Argument(index = 0, name = "queue", required = true, description = "Name of the queue, without .dlq")
    @Completion(QueueNameCompleter.class)
    @Destination
    private String queue;

    @Option(name = "--max", description = "Maximum number of dead letters to move; defaults to all")
    private @Nullable Long max;

    @Override
    void run(Output out) {
        long count = queues().redrive(queue, max == null ? Long.MAX_VALUE : max);
        String remainder = monitoring().statusNow().queues().stream()
                .filter(view -> view.name().equals(queue))
                .findAny()
                .map(view -> remainder(view, count))
                .orElse("");
        out.print("put back " + count + remainder);
    }

    /** Describes the total, and why the remaining dead letters were not moved. */
    private String remainder(NodeStatus.QueueView view, long count) {
        NodeStatus.DeliveryView deliveries = view.deliveries();
        if (deliveries.dead() == 0) {
            return "";
        }
        String total = " of " + (count + deliveries.dead());
        if (max != null && count >= max) {
            return total;
        }
        Long bytes = view.settings().capacityBytes();
        if (view.size() + deliveries.inFlight() + deliveries.delayed() >= view.capacity()) {
            return total + ": queue " + queue + " is full, its capacity is " + Units.count(view.capacity(), "element");
        }
        return total + ": "
                + (bytes == null
                        ? "the others are in flight, or there was no room for them; try again"
                        : "queue " + queue + " has no room for the next one, its capacity is " + bytes + " bytes");
    }
}
