package io.ngrid.node.loop;

import io.ngrid.api.MapSettings;
import io.ngrid.api.NodeId;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.StateWatch;
import io.ngrid.node.client.map.MapWatch;
import io.ngrid.node.loop.status.CatalogChanges;
import io.ngrid.node.loop.status.StatusBuilder;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.view.Figure;
import io.ngrid.spi.view.NodeStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** The state of a node that other threads may read. Written by the event loop only. */
final class PublishedState {
    /** Why local reads are blocked. Several causes can apply concurrently; the first one is reported. */
    enum Distrust {
        /** The node has closed. */
        CLOSED,
        /** The node was removed from its cluster [M5]. */
        REMOVED,
        /** Its state differs from that of a majority [R6]. */
        DIVERGED,
        /** No majority agrees on a state [R6]. */
        DIVIDED,
        /** The node is a learner whose memory is too small for the state [M12]. */
        TOO_SMALL,
        /** The state was dropped, so that it can be loaded again [D5]. */
        RELEASED
    }

    final MapWatch watch;
    final StateWatch stateWatch;
    final CatalogChanges changes = new CatalogChanges();
    private final Runnable notifyListeners;
    private volatile @Nullable GridState state;
    private volatile int level;
    private volatile @Nullable NodeStatus status;
    private volatile Map<Figure, Long> figures = Map.of();

    // The queues and maps of a released state. Without them, their OSGi services would be unregistered until it is
    // loaded again.
    private volatile Map<String, QueueSettings> releasedQueues = Map.of();
    private volatile List<MapSettings> releasedMaps = List.of();

    /** The index of the last published state, even if that was released. */
    private long index;

    private final NavigableMap<Distrust, String> distrust = new ConcurrentSkipListMap<>();

    PublishedState(NodeId node, Runnable notifyListeners) {
        this.watch = new MapWatch(node);
        this.stateWatch = new StateWatch(node);
        this.notifyListeners = notifyListeners;
    }

    /** Notifies map listeners that a group was opened with the given state. */
    void groupOpened(GridState initial) {
        if (state == null && index == 0) {
            watch.stateReplaced(initial);
        } else {
            watch.reopened(initial);
        }
    }

    /**
     * Publishes a state unless it is older than the current one. A reopened group replays its log from the checkpoint,
     * but local reads must not go back in time.
     *
     * @return whether the state was published
     */
    boolean advance(GridState next, int nextLevel) {
        if (next.appliedIndex() < index) {
            return false;
        }
        boolean wasAbsent = state == null;
        state = next;
        index = next.appliedIndex();
        level = nextLevel;
        if (wasAbsent) {
            trust(Distrust.RELEASED);
        }
        stateWatch.signal();
        return true;
    }

    /** Drops the state, because the heap may not hold a second copy. Local reads fail until the replay has reached it. */
    void release() {
        Map<String, QueueSettings> settings = new LinkedHashMap<>();
        queues().forEach(queue -> settings.put(queue.name(), queue));
        releasedQueues = settings;
        releasedMaps = maps();
        distrust(Distrust.RELEASED, "this node has dropped its state, because the heap may not hold a second copy");
        watch.release();
        state = null;
    }

    /** Drops the state permanently. */
    void close() {
        distrust(Distrust.CLOSED, "the node is closed");
        release();
    }

    boolean isClosed() {
        return distrust.containsKey(Distrust.CLOSED);
    }

    /** Discards the state, and any doubt about it, after the node has dropped its cluster. */
    void reset() {
        releasedQueues = Map.of();
        releasedMaps = List.of();
        state = null;
        index = 0;
        level = 0;
        trust(Distrust.RELEASED);
        trust(Distrust.DIVERGED);
        trust(Distrust.DIVIDED);
    }

    /** @param catalog see {@link StatusBuilder#takeCatalogChanges} */
    void publish(NodeStatus next, Map<Figure, Long> measured, @Nullable Set<String> catalog) {
        NodeStatus previous = status;
        figures = measured;
        status = next;
        Set<String> changed = previous == null || StatusBuilder.isSignificantChange(previous, next) ? null : catalog;
        if (changed == null || !changed.isEmpty()) {
            changes.add(changed);
            notifyListeners.run();
        }
    }

    Map<Figure, Long> figures() {
        return figures;
    }

    void distrust(Distrust cause, String reason) {
        distrust.put(cause, reason);
    }

    /** Ends one cause, and returns its reason, or null if it did not apply. */
    @Nullable
    String trust(Distrust cause) {
        return distrust.remove(cause);
    }

    Optional<String> distrustReason() {
        return Optional.ofNullable(distrust.firstEntry()).map(Map.Entry::getValue);
    }

    @Nullable
    GridState state() {
        return state;
    }

    List<QueueSettings> queues() {
        GridState current = state;
        return current == null
                ? List.copyOf(releasedQueues.values())
                : current.queues().values().map(ReadOnlyQueue::settings).toJavaList();
    }

    Optional<QueueSettings> queue(String name) {
        GridState current = state;
        return current == null
                ? Optional.ofNullable(releasedQueues.get(name))
                : Optional.ofNullable(current.queue(name)).map(ReadOnlyQueue::settings);
    }

    Optional<MapSettings> map(String name) {
        GridState current = state;
        return current == null
                ? releasedMaps.stream().filter(map -> map.name().equals(name)).findAny()
                : Optional.ofNullable(current.map(name)).map(MapState::settings);
    }

    List<MapSettings> maps() {
        GridState current = state;
        return current == null
                ? releasedMaps
                : current.maps().values().map(MapState::settings).toJavaList();
    }

    int level() {
        return level;
    }

    @Nullable
    NodeStatus status() {
        return status;
    }
}
