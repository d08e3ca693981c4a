package io.ngrid.node.state;

import io.ngrid.api.MapSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.state.map.MapProfile;
import io.ngrid.node.state.queue.QueueProfile;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the handles of a process know about queues, topics and maps. A node reads it from its replica. A client knows only the objects that it has
 * opened, from the views that its relay sends [K6]. It can be older than the cluster's state. Immutable.
 */
public interface CatalogView {
    /** A queue, or a topic by its qualified name; null if it is not known to exist. */
    @Nullable
    QueueProfile queue(String name);

    @Nullable
    MapProfile map(String name);

    /** The queue whose codec and classes apply to a queue: its source if it holds dead letters, and otherwise itself. */
    @Nullable
    QueueProfile ownerOf(String queue);

    /** Whether any element was ever stored in the {@linkplain #ownerOf owner} of a queue, or in its dead-letter queue. */
    boolean isUsed(String queue);

    /** The subscriptions of a topic, by its qualified name, in alphabetical order. Empty for any other name. */
    List<? extends QueueProfile> subscriptionsOf(String topic);

    /** Like {@link #subscriptionsOf}, but only those with a selector. */
    List<? extends QueueProfile> subscriptionsWithSelectors(String topic);

    /** Whether any topic is known to have a subscription. */
    boolean hasSubscriptions();

    /** The index of an entry whose effects on a queue, topic or map are known, like those of all earlier entries. */
    long indexOf(boolean isMap, String name);

    /** Increases when a queue or map is deleted, or its settings change. */
    long changedIndex();

    /** The last receipt of a queue if it is paused; otherwise 0. A later delivery proves that the pause has ended. */
    long pausedAfter(String queue);

    /** Whether a queue without limits on its deliveries has several ready elements. */
    boolean hasBacklog(String queue);

    /**
     * Whether a creation would be a no-op. A true result remains valid until {@link #changedIndex} increases,
     * because settings otherwise change only by the addition of classes.
     *
     * @param creation a {@link CatalogAction.CreateQueue} or {@link CatalogAction.CreateMap}
     */
    default boolean hasCreated(Action creation) {
        if (creation instanceof CatalogAction.CreateQueue queue) {
            QueueProfile existing = queue(queue.settings().name());
            return existing != null && SettingsCompatibility.isSatisfied(existing.settings(), queue.settings());
        }
        MapSettings requested = ((CatalogAction.CreateMap) creation).settings();
        MapProfile existing = map(requested.name());
        return existing != null && SettingsCompatibility.isSatisfied(existing.settings(), requested);
    }
}
