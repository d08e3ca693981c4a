package io.ngrid.node.state;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.Footprint;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the state that every node keeps on its heap: maps [Q16], and the element state of queues [Q33]. The leader checks the applied state
 * before it proposes. Not thread-safe.
 */
public final class MemoryLimits {
    private final MapBudget maps;
    private QueueBudget budget;

    /** Creates the limits for a value of {@code maps.memory.max} and a budget for queues. */
    public MemoryLimits(long maxMapBytes, QueueBudget budget) {
        this.maps = new MapBudget(maxMapBytes);
        this.budget = budget;
    }

    public QueueBudget budget() {
        return budget;
    }

    public boolean areMapsFull(GridState state) {
        return maps.isFull(state);
    }

    public void setBudget(QueueBudget changed) {
        budget = changed;
    }

    /**
     * Returns the reason for rejecting an action, or null if it uses no more of an exhausted resource.
     *
     * @param growth see {@link WriteCost#growth}
     * @param toEmpty receives the temporary subscriptions that must be emptied to make room for it [Q37]
     */
    public @Nullable String rejection(GridState state, Action action, long growth, Consumer<ReadOnlyQueue> toEmpty) {
        boolean mapsFull = maps.isFull(state);
        boolean ample = growth == 0 || budget.isAmple(state, growth);
        if (!mapsFull && ample) {
            return null;
        }
        SettingsGrowth change = ample ? null : SettingsGrowth.atMost(state, action);
        if (change != null) {
            return budget.rejection(state, change, action);
        }
        Footprint footprint = FanOut.footprint(state, action);
        String noRoom = mapsFull ? maps.rejection(state, footprint) : null;
        if (noRoom != null
                && !GatewayClaims.isExempt(state, action)
                && !ScheduleMap.isExempt(state, footprint)
                && !expectsReplacedValue(state, action)) {
            return noRoom;
        }
        return ample ? null : budget.rejection(state, footprint, action, toEmpty);
    }

    /** Such a step can never take effect, and its caller needs the verdict in order to try again. */
    private static boolean expectsReplacedValue(GridState state, Action action) {
        if (action instanceof CompositeAction.Idempotent once) {
            return expectsReplacedValue(state, once.action());
        }
        return action instanceof CompositeAction.Atomically step
                && step.conditions().stream().anyMatch(condition -> isReplaced(state, condition));
    }

    private static boolean isReplaced(GridState state, CompositeAction.Condition expected) {
        StoredValue current = state.value(expected.map(), expected.key());
        return expected.version() > 0
                && expected.version() <= state.appliedIndex()
                && (current == null || current.version() != expected.version());
    }
}
