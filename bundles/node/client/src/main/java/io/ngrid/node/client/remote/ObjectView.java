package io.ngrid.node.client.remote;

import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.SettingsCodec;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.lock.LockState;
import io.ngrid.node.state.map.MapProfile;
import io.ngrid.node.state.queue.QueueProfile;
import io.ngrid.spi.settings.Settings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a client knows about one object [K6]. A relay computes it from its replica. */
public sealed interface ObjectView {
    /** A queue, topic or map that does not exist, or that the user may not use. The relay stops following it. */
    record Absent() implements ObjectView {}

    /**
     * A queue or topic. The other components are those of {@link CatalogView}.
     *
     * @param queue null for a topic that has only subscriptions
     */
    record OfQueue(
            @Nullable Queue queue,
            @Nullable Queue owner,
            boolean used,
            long pausedAfter,
            boolean hasBacklog,
            List<Queue> subscriptions)
            implements ObjectView {}

    record Queue(
            long created,
            QueueSettings settings,
            @Nullable String deadLetters,
            @Nullable String origin,
            boolean isPaused,
            boolean isFair,
            boolean hasConcurrentKeys,
            boolean usesPriorities)
            implements QueueProfile {
        private static Queue of(QueueProfile queue, int level) {
            return new Queue(
                    queue.created(),
                    SettingsCodec.knownAt(level, Settings.QUEUE, queue.settings()),
                    queue.deadLetters(),
                    queue.origin(),
                    queue.isPaused(),
                    queue.isFair(),
                    queue.hasConcurrentKeys(),
                    queue.usesPriorities());
        }
    }

    record OfMap(long created, MapSettings settings, int keyLevel, boolean hasEntries)
            implements ObjectView, MapProfile {}

    /** @param lock null while it is neither held nor awaited */
    record OfLock(@Nullable LockState lock) implements ObjectView {}

    /** The view of a queue, topic or map for a client with this feature level. */
    static ObjectView of(GridState state, ObjectName object, int level) {
        String name = object.name();
        if (object.kind() == ObjectName.Kind.MAP) {
            MapProfile map = state.map(name);
            return map == null
                    ? new Absent()
                    : new OfMap(
                            map.created(),
                            SettingsCodec.knownAt(level, Settings.MAP, map.settings()),
                            map.keyLevel(),
                            map.hasEntries());
        }
        QueueProfile queue = state.queue(name);
        QueueProfile owner = state.ownerOf(name);
        List<Queue> subscriptions = state.subscriptionsOf(name).stream()
                .map(each -> Queue.of(each, level))
                .toList();
        return queue == null && subscriptions.isEmpty()
                ? new Absent()
                : new OfQueue(
                        queue == null ? null : Queue.of(queue, level),
                        owner == null ? null : Queue.of(owner, level),
                        state.isUsed(name),
                        state.pausedAfter(name),
                        state.hasBacklog(name),
                        subscriptions);
    }
}
