package io.ngrid.node.state;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.spi.FeatureLevel;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the number of queues and maps [Q35]. The leader checks the applied state before it proposes, so creations that
 * are already in flight can exceed the limit. Applying never checks it.
 */
public final class CatalogLimit {
    /** Queues, dead-letter queues and maps together. */
    public static final int MAX = 25_000;

    private CatalogLimit() {}

    /** Returns the reason for rejecting an action, or null if it creates nothing or the result fits. */
    public static @Nullable String rejection(GridState state, Action action) {
        if (action instanceof CatalogAction.CreateQueue create) {
            String name = create.settings().name(); // for a deleted name, applying reports the better reason
            return state.tombstones().queues().containsKey(name) ? null : queueRejection(state, name);
        }
        if (action instanceof CatalogAction.CreateMap create) {
            String name = create.settings().name();
            return state.tombstones().maps().containsKey(name) ? null : mapRejection(state, name);
        }
        if (action instanceof CatalogAction.DefineQueue define && !define.exists()) {
            return queueRejection(state, define.settings().name());
        }
        if (action instanceof CatalogAction.DefineMap define && !define.exists()) {
            return mapRejection(state, define.settings().name());
        }
        return null;
    }

    private static @Nullable String queueRejection(GridState state, String name) {
        int added = state.level() >= FeatureLevel.DELIVERIES ? 2 : 1; // with its dead-letter queue [Q13]
        return state.queue(name) != null ? null : rejection(state, "queue " + name, added);
    }

    private static @Nullable String mapRejection(GridState state, String name) {
        return state.map(name) != null ? null : rejection(state, "map " + name, 1);
    }

    private static @Nullable String rejection(GridState state, String subject, int added) {
        int count = state.queues().size() + state.maps().size();
        return count + added <= MAX
                ? null
                : subject + " cannot be created: the cluster has " + count
                        + " queues, dead-letter queues and maps, and the limit is " + MAX
                        + ". Delete unused ones with ngrid:queue-delete or ngrid:map-delete";
    }
}
