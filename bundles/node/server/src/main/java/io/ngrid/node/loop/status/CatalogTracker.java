package io.ngrid.node.loop.status;

import io.ngrid.api.Names;
import io.ngrid.node.command.QueueCounts;
import io.ngrid.node.state.ChangedNames;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Follows the queues and maps from one status to the next: their rates, and whether their set or settings have changed.
 * It visits only those that entries have changed [Q35]. Event loop only.
 */
final class CatalogTracker {
    private ChangedNames changed = new ChangedNames();

    /** The state of the last update; null if the current state does not descend from it. */
    private @Nullable GridState last;

    private QueueRates rates;

    /** The queues, topics and maps that were created or deleted, or whose settings have changed. Temporary queues do not count. */
    final CatalogChanges changes = new CatalogChanges();

    CatalogTracker(long nowNanos) {
        rates = QueueRates.since(nowNanos);
    }

    void applied(ChangedNames names) {
        changed.addAll(names);
    }

    void stateReplaced() {
        last = null;
    }

    /** Accounts for the entries that were applied since the last update. */
    void update(GridState state, long nowNanos) {
        GridState before = last;
        if (before == null) {
            rates = QueueRates.since(nowNanos);
            changes.add(null);
        } else {
            rates = rates.until(nowNanos);
            withSources(state, changed.queues()).forEach(name -> compareQueue(name, before, state));
            changed.maps().forEach(name -> compareMap(name, before.map(name), state.map(name)));
        }
        changed = new ChangedNames();
        last = state;
    }

    /** A queue's counters include those of its dead-letter queue [Q20]. */
    private static Set<String> withSources(GridState state, Set<String> names) {
        Set<String> all = new HashSet<>(names);
        for (String name : names) {
            ReadOnlyQueue queue = state.queue(name);
            String source = queue == null ? null : queue.origin();
            if (source != null) {
                all.add(source);
            }
        }
        return all;
    }

    private void compareQueue(String name, GridState before, GridState after) {
        ReadOnlyQueue old = before.queue(name);
        ReadOnlyQueue queue = after.queue(name);
        if (!Names.isTemporary(name)
                && (old == null || queue == null || !old.settings().equals(queue.settings()))) {
            changes.add(Set.of(name));
        }
        if (queue == null) {
            return;
        }
        QueueCounts counts = after.counts(queue);
        long offered = queue.offered();
        long taken = queue.polled() + counts.acked();
        if (old != null && old.created() == queue.created()) {
            offered -= old.offered();
            taken -= old.polled() + before.counts(old).acked();
        }
        if (offered > 0 || taken > 0) {
            rates = rates.plus(name, new QueueRates.Traffic(queue.created(), Math.max(0, offered), Math.max(0, taken)));
        }
    }

    private void compareMap(String name, @Nullable MapState old, @Nullable MapState map) {
        if (old == null || map == null || !old.settings().equals(map.settings())) {
            changes.add(Set.of(name));
        }
    }

    QueueRates rates() {
        return rates;
    }
}
