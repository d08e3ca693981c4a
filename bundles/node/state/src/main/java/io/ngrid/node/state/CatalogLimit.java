package io.ngrid.node.state;

import io.ngrid.api.Names;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.spi.ReplayLevels;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the number of queues and maps [Q35]. The leader checks the applied state before it proposes, so creations that
 * are already in flight can exceed the limit. Applying never checks it.
 */
public final class CatalogLimit {
    /** Queues, dead-letter queues and maps together. A topic or a temporary queue counts as one queue. */
    public static final int MAX = 25_000;

    /** The last ones are not available to temporary queues, so that those never prevent all other creations. */
    public static final int RESERVED = 1_000;

    private CatalogLimit() {}

    /** Returns the reason for rejecting an action, or null if it creates nothing or the result fits. */
    public static @Nullable String rejection(GridState state, Action action) {
        return action instanceof CatalogAction change ? rejection(state, change) : null;
    }

    private static @Nullable String rejection(GridState state, CatalogAction action) {
        return switch (action) {
            case CatalogAction.CreateQueue create -> {
                String name = create.settings().name(); // for a deleted name, applying reports the better reason
                yield state.tombstones().queues().containsKey(name) ? null : queueRejection(state, name);
            }
            case CatalogAction.CreateMap create -> {
                String name = create.settings().name();
                yield state.tombstones().maps().containsKey(name) ? null : mapRejection(state, name);
            }
            case CatalogAction.CreateTemporary _ -> rejection(state, "a temporary queue", 1, MAX - RESERVED);
            case CatalogAction.CreateSubscription create ->
                queueRejection(state, create.settings().name());
            case CatalogAction.DefineQueue define ->
                define.exists() ? null : queueRejection(state, define.settings().name());
            case CatalogAction.DefineMap define ->
                define.exists() ? null : mapRejection(state, define.settings().name());
            case CatalogAction.RenewTemporary _,
                    CatalogAction.DeleteQueue _,
                    CatalogAction.DeleteMap _,
                    CatalogAction.DeleteSubscription _ -> null;
        };
    }

    private static @Nullable String queueRejection(GridState state, String name) {
        if (state.queue(name) != null || Names.isTemporary(name)) { // opening a temporary queue never creates it
            return null;
        }
        boolean hasDeadLetters = state.level() >= ReplayLevels.DELIVERIES && !Names.isTopic(name); // [Q13]
        return rejection(state, RejectionMessages.subject(name), hasDeadLetters ? 2 : 1, MAX);
    }

    private static @Nullable String mapRejection(GridState state, String name) {
        return state.map(name) != null ? null : rejection(state, "map " + name, 1, MAX);
    }

    private static @Nullable String rejection(GridState state, String subject, int added, int limit) {
        int count = state.queues().size() + state.maps().size();
        return count + added <= limit
                ? null
                : subject + " cannot be created: the cluster has " + count
                        + " queues, dead-letter queues and maps, and the limit is " + limit
                        + (limit == MAX ? ". Delete" : " for temporary queues. Close or delete")
                        + " unused ones with ngrid:queue-delete or ngrid:map-delete";
    }
}
