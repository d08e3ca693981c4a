package io.ngrid.node.state;

import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Processes the deadlines that have passed at the time of an entry, lowest sequence first in each queue and map [Q7]. */
final class DeadlineExecution {
    /** An entry with calls adapts fewer elements than a tick, so that its calls are not delayed [Q60]. */
    private static final int ADAPTED_WITH_CALLS = 100;

    private final Execution execution;
    private final MapExecution maps;

    DeadlineExecution(Execution execution, MapExecution maps) {
        this.execution = execution;
        this.maps = maps;
    }

    void process(LogEntry entry) {
        if (execution.expiry().firstEffect() > execution.now()) {
            return;
        }
        int left = Execution.MAX_TRANSITIONS;
        for (String name;
                left > 0 && (name = execution.expiry().firstDue(execution.now(), this::isAdapting)) != null; ) {
            left -= process(name, left);
        }
        List<String> adapting =
                execution.expiry().overdue().filter(this::isAdapting).toList();
        if (!adapting.isEmpty()) { // they take turns, so that a small queue does not wait for a large one
            QueueState queue =
                    Objects.requireNonNull(execution.queue(adapting.get((int) (entry.index() % adapting.size()))));
            execution
                    .deliveries()
                    .adapt(queue, entry.kind() == EntryKind.TICK ? Execution.MAX_TRANSITIONS : ADAPTED_WITH_CALLS);
        }
    }

    /** Whether a queue has a separate limit per entry. Otherwise, its work would precede the deadlines of all others. */
    private boolean isAdapting(String name) {
        QueueState queue = execution.hasPromptTimers() ? execution.queue(name) : null;
        return queue != null && queue.isAdapting();
    }

    /** Returns the number of transitions. */
    private int process(String name, int limit) {
        MapState map = map(name);
        if (map != null) {
            if (map.owners().earliestDeadline() <= map.history().earliestDeadline()) {
                execution.owners().expireFirst(map);
            } else {
                maps.expireFirst(map);
            }
            return 1;
        }
        QueueState queue = execution.queue(name);
        if (queue == null) {
            throw new IllegalStateException("the expiry index refers to " + name + ", which does not exist");
        }
        return queue.isAdapting() && !execution.hasPromptTimers()
                ? execution.deliveries().adapt(queue, limit)
                : execution.deliveries().processDue(queue, limit);
    }

    private @Nullable MapState map(String name) {
        return name.startsWith(ExpiryIndex.MAP_PREFIX)
                ? execution.map(name.substring(ExpiryIndex.MAP_PREFIX.length()))
                : null;
    }
}
