package io.ngrid.node.state.queue;

import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Names of dead-letter queues [Q13]. */
public final class DeadLetterNames {
    private static final String SUFFIX = ".dlq";

    private DeadLetterNames() {}

    /** Whether a name is reserved for dead-letter queues, so that users cannot create a queue with it. */
    public static boolean isReserved(String name) {
        return name.endsWith(SUFFIX);
    }

    /** The name of the queue that a reserved name belongs to. Any other name is returned unchanged. */
    public static String origin(String name) {
        return isReserved(name) ? origin(name.substring(0, name.length() - SUFFIX.length())) : name;
    }

    /**
     * Returns why a creation must not be sent to the leader, or null. Releases up to 1.6.0 become DEGRADED when they apply it, because they
     * derive an invalid name.
     */
    public static @Nullable String refusal(Action action) {
        QueueSettings settings = created(action);
        if (settings == null || settings.deliveries().deadLetters() != null) {
            return null;
        }
        String name = settings.name();
        return name.endsWith(".")
                        && name.length() + SUFFIX.length() <= Names.MAX_NAME
                        && !Names.isTopic(name)
                        && !Names.isTemporary(name)
                ? "queue name '" + name + "' is not allowed: it must not end with a dot"
                : null;
    }

    private static @Nullable QueueSettings created(Action action) {
        if (!(action instanceof CatalogAction change)) {
            return null;
        }
        return switch (change) {
            case CatalogAction.CreateQueue create -> create.settings();
            case CatalogAction.CreateSubscription create -> create.settings();
            case CatalogAction.DefineQueue define -> define.exists() ? null : define.settings();
            case CatalogAction.CreateMap _,
                    CatalogAction.DefineMap _,
                    CatalogAction.DeleteQueue _,
                    CatalogAction.DeleteMap _,
                    CatalogAction.CreateTemporary _,
                    CatalogAction.RenewTemporary _,
                    CatalogAction.DeleteSubscription _ -> null;
        };
    }

    /** The first free name for a queue's dead-letter queue, with a hash if it would be too long or contain two dots. */
    public static String nameFor(String queue, Predicate<String> isTaken) {
        String suffix = SUFFIX;
        for (int number = 2; ; number++) {
            String end = queue.length() + suffix.length() <= Names.MAX_NAME && !queue.endsWith(".")
                    ? suffix
                    : "-" + Integer.toHexString(queue.hashCode()) + suffix;
            String name = queue.substring(0, Math.min(queue.length(), Names.MAX_NAME - end.length())) + end;
            if (!isTaken.test(name)) {
                return name;
            }
            suffix = SUFFIX + number;
        }
    }
}
