package io.ngrid.node.client.map;

import io.ngrid.api.MapPosition;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NodeId;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.spi.Configuration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Buffers the changes of maps for this node's listeners, in log order [L3]. A listener that resumes, or whose buffer overflows, catches up
 * from the state instead. Thread-safe. It starts no threads, so it also runs in the simulator.
 */
public final class MapWatch {
    /** Maximum number of buffered changes per listener. */
    static final int MAX_CHANGES = 10_000;

    /** Maximum size of the buffered keys, values and previous values of all listeners together. */
    static final long MAX_BYTES = Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 8);

    private static final UUID UNKNOWN_CLUSTER = MapPosition.START.clusterId();
    private static final Logger LOG = LoggerFactory.getLogger(MapWatch.class);

    /** Receives changes. */
    public interface Sink {
        /**
         * Handles a change.
         *
         * @throws InterruptedException if the sink was closed before it handled the change
         */
        void accept(MapChange change) throws InterruptedException;

        /** Reports that {@link Subscription#deliverPending} has work. Must not block. */
        default void signal() {}

        /** Whether to buffer previous values, which makes the buffer overflow sooner. Must be constant. */
        default boolean needsPreviousValues() {
            return false;
        }

        /** If this is not null, the sink receives a clear only if it cannot be replaced by removals. Must be constant. */
        default @Nullable RememberedKeys keys() {
            return null;
        }

        /**
         * Reports that the sink has handled all changes up to an index; see {@link Subscription#reportCaughtUpFrom}.
         *
         * @throws InterruptedException if the sink was closed
         */
        default void caughtUp(long index) throws InterruptedException {}
    }

    /** Here because all map handles of a node share this object. */
    final UpdateTurns turns = new UpdateTurns();

    private final NodeId node;

    // Guarded by this, including the fields of the subscriptions.
    private final List<Subscription> subscriptions = new ArrayList<>();
    private GridState latest = GridState.EMPTY;
    private Consumer<GridState> lockWatcher = state -> {};
    private boolean replaying;

    /** The index of the state that {@link #release} has dropped, or 0. */
    private long releasedIndex;

    private boolean closed;

    public MapWatch(NodeId node) {
        this.node = node;
    }

    /** Publishes the state after a batch of entries, and the changes that the batch made to maps. */
    public synchronized void applied(GridState state, List<MapChange> changes) {
        if (releasedIndex > 0) {
            reopened(state);
            return;
        }
        if (replaying) {
            long published = latest.appliedIndex();
            if (state.appliedIndex() > published) {
                List<MapChange> unseen = changes.stream()
                        .filter(change -> change.index() > published)
                        .toList();
                replaying = false;
                applied(state, unseen);
            }
            return;
        }
        try {
            publishWithChanges(state, changes);
        } catch (Error e) { // the replay skips this batch, so the listeners must get it from the state [D5]
            for (int i = 0; i < subscriptions.size(); i++) {
                subscriptions.get(i).fallBehind();
            }
            throw e;
        }
    }

    private void publishWithChanges(GridState state, List<MapChange> changes) {
        publish(state);
        if (changes.isEmpty() || subscriptions.isEmpty()) {
            return;
        }
        long upperBound = 0;
        for (Subscription subscription : subscriptions) {
            subscription.add(changes);
            upperBound += subscription.buffer.bytes() + subscription.buffer.skippedBytes();
        }
        while (upperBound > MAX_BYTES && bufferedBytes() > MAX_BYTES) {
            Collections.max(
                            subscriptions,
                            Comparator.comparingLong(each -> each.countedBytes() + each.buffer.skippedBytes()))
                    .overflow();
        }
    }

    /** Listeners that share their changes, so that only the longest of their buffers counts. */
    private record Sharing(String map, boolean previousValues) {}

    private long bufferedBytes() {
        Map<Sharing, Long> longest = new HashMap<>();
        long unshared = 0;
        for (Subscription each : subscriptions) {
            longest.merge(new Sharing(each.map, each.sink.needsPreviousValues()), each.countedBytes(), Math::max);
            unshared += each.buffer.skippedBytes();
        }
        return unshared + longest.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Switches to another state, without the entries in between having been applied. */
    public synchronized void stateReplaced(GridState state) {
        subscriptions.forEach(Subscription::fallBehind); // first, because a failure may follow the publication
        publish(state);
        replaying = false;
        releasedIndex = 0;
    }

    /** Drops all references to the state until a replay has reached its index. Listeners then catch up from the state. */
    public synchronized void release() {
        subscriptions.forEach(Subscription::fallBehind);
        releasedIndex = Math.max(releasedIndex, latest.appliedIndex());
        latest = GridState.EMPTY;
    }

    /**
     * Called with the checkpoint's state after the node has reopened its files. If the node replays its log from an
     * earlier state, listeners do not receive those changes twice.
     */
    public synchronized void reopened(GridState state) {
        if (state.appliedIndex() > latest.appliedIndex() && state.appliedIndex() >= releasedIndex) {
            stateReplaced(state);
        } else {
            replaying = true;
        }
    }

    /** Sets the observer of changes to locks. It runs on the applying lane, so it must not block. */
    public synchronized void onLocksChanged(Consumer<GridState> watcher) {
        lockWatcher = watcher;
    }

    @SuppressWarnings("ReferenceEquality") // comparing the contents would cost more than a needless notification
    private void publish(GridState state) {
        if (state.locks() != latest.locks()) {
            lockWatcher.accept(state);
        }
        boolean otherCluster = !clusterOf(state).equals(clusterOf(latest));
        latest = state;
        if (otherCluster) {
            subscriptions.forEach(Subscription::checkCluster);
        }
        subscriptions.forEach(Subscription::checkLoad);
        subscriptions.forEach(Subscription::signalIfCaughtUpIsDue);
        notifyAll();
    }

    private static UUID clusterOf(GridState state) {
        Configuration configuration = state.configuration();
        return configuration == null ? UNKNOWN_CLUSTER : configuration.cluster().value();
    }

    /** Ends all subscriptions. */
    public synchronized void close() {
        closed = true;
        List.copyOf(subscriptions).forEach(Subscription::close);
        notifyAll();
    }

    synchronized GridState latest() {
        return latest;
    }

    /**
     * Waits until this node has applied an entry. Preserves the interrupt flag.
     *
     * @return a state that includes the entry, or null after the timeout
     */
    public synchronized @Nullable GridState awaitApplied(long index, long timeoutNanos) {
        long deadline = System.nanoTime() + timeoutNanos;
        boolean interrupted = false;
        while (latest.appliedIndex() < index && !closed && deadline - System.nanoTime() > 0) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return latest.appliedIndex() < index ? null : latest;
    }

    /**
     * Subscribes to the changes after an index, which this node may not have applied yet. An index from before a restore causes a reset.
     *
     * @param sink receives the changes during {@link Subscription#deliverPending}
     */
    public Subscription subscribe(String map, long after, Sink sink) {
        return subscribe(map, new MapPosition(UNKNOWN_CLUSTER, after), false, sink);
    }

    /** Subscribes to the changes that this node applies from now on, except those up to an index. */
    synchronized Subscription subscribeFromNow(String map, long atLeastAfter, Sink sink) {
        return subscribe(map, Math.max(atLeastAfter, latest.appliedIndex()), sink);
    }

    /**
     * Subscribes to the changes after an index that an application has stored without its cluster. If the map was loaded, the index may be
     * one of the source, so it causes a reset.
     */
    synchronized Subscription subscribeAtStoredIndex(String map, long after, boolean reset, Sink sink) {
        Subscription added = subscribe(map, new MapPosition(UNKNOWN_CLUSTER, after), reset, sink);
        added.mayBeOfSource = after > 0 && !reset;
        added.checkLoad();
        return added;
    }

    /**
     * Subscribes to the changes after a position.
     *
     * @param reset whether the position is known to be invalid; the cluster ID is checked here
     */
    synchronized Subscription subscribe(String map, MapPosition after, boolean reset, Sink sink) {
        if (closed) {
            throw new NodeClosedException("not executed: the node " + node + " is closed");
        }
        Subscription added = new Subscription(map, after, reset, sink);
        added.checkCluster();
        added.catchUp();
        subscriptions.add(added);
        return added;
    }

    /** Changes to deliver, and the position after the last of them. */
    private record Batch(ArrayDeque<MapChange> changes, UUID cluster, long upTo, boolean resets, boolean caughtUp) {}

    /** A sink and its position. */
    public final class Subscription {
        private final String map;
        private final Sink sink;

        private final @Nullable RememberedKeys keys;
        private final ChangeBuffer buffer;
        private UUID cluster;
        private long index;

        /** The state to catch up with. The buffer holds the changes after it. */
        private @Nullable GridState base;

        /** Changes were dropped, so buffering is pointless until a new base is chosen. */
        private boolean behind;

        /** The position is invalid in this cluster. */
        private boolean reset;

        /** The index has yet to be checked against a load of the map, which needs a state that has reached it. */
        private boolean mayBeOfSource;

        /** The lowest index at which the sink counts as caught up. */
        private long caughtUpFrom = Long.MAX_VALUE;

        private boolean owesCaughtUp;
        private boolean lagLogged;
        private boolean cancelled;

        private Subscription(String map, MapPosition after, boolean reset, Sink sink) {
            this.map = map;
            this.cluster = after.clusterId();
            this.index = after.index();
            this.reset = reset;
            this.sink = sink;
            this.keys = sink.keys();
            this.buffer = new ChangeBuffer(sink.needsPreviousValues());
        }

        /** The index up to which the sink has handled all changes. */
        public long index() {
            synchronized (MapWatch.this) {
                return index;
            }
        }

        /** Enables {@link Sink#caughtUp}: when the sink has reached an index, and after each later catch-up from the state. */
        public void reportCaughtUpFrom(long commitIndex) {
            synchronized (MapWatch.this) {
                caughtUpFrom = Math.max(1, commitIndex);
                signalIfCaughtUpIsDue();
            }
        }

        /** The entry that the sink waits for need not change its map. */
        private void signalIfCaughtUpIsDue() {
            if (isCaughtUpDue(latest.appliedIndex())) {
                sink.signal();
            }
        }

        private boolean isCaughtUpDue(long handled) {
            return owesCaughtUp && handled >= Math.max(caughtUpFrom, index);
        }

        /** Whether this node has applied a later change of a put's key, which the sink will therefore receive. */
        boolean isSuperseded(MapChange put) {
            GridState state = latest();
            byte[] key = put.key();
            if (key == null || state.appliedIndex() < put.index()) { // the node may have dropped its state
                return false;
            }
            MapState content = state.map(map);
            StoredValue stored = content == null ? null : content.entries().get(new ByteKey(key));
            // One entry of the log can write a key twice.
            return stored == null || stored.version() != put.index() || !Arrays.equals(stored.value(), put.value());
        }

        MapPosition position() {
            synchronized (MapWatch.this) {
                if (reset) { // START would claim that a listener with remembered keys has none
                    return keys == null || (index == 0 && keys.isComplete())
                            ? MapPosition.START
                            : new MapPosition(UNKNOWN_CLUSTER, Math.max(1, index));
                }
                return new MapPosition(cluster, index);
            }
        }

        void close() {
            synchronized (MapWatch.this) {
                cancelled = true;
                subscriptions.remove(this);
                fallBehind();
            }
        }

        private void checkCluster() {
            UUID current = clusterOf(latest);
            boolean foreign;
            if (cluster.equals(UNKNOWN_CLUSTER)) {
                cluster = current;
                foreign = index > 0 && latest.predatesCluster(index); // without an ID, only the index can tell
            } else {
                foreign = !current.equals(UNKNOWN_CLUSTER) && !current.equals(cluster);
            }
            if (foreign) {
                reset = true;
                fallBehind();
            }
        }

        private void checkLoad() {
            if (mayBeOfSource && latest.appliedIndex() >= index) {
                mayBeOfSource = false;
                MapState content = latest.map(map);
                if (content != null && content.history().loaded()) {
                    reset = true;
                    fallBehind();
                }
            }
        }

        private void add(List<MapChange> changes) {
            if (behind) {
                return;
            }
            for (MapChange change : changes) {
                if (change.map().equals(map) && (reset || change.index() > index || keys != null)) {
                    buffer.add(change);
                }
            }
            if (buffer.size() > MAX_CHANGES && !buffer.isCompacted()) {
                overflow();
            } else if (buffer.size() > 0) {
                sink.signal();
            }
        }

        /**
         * The part of its buffer that counts against {@link #MAX_BYTES}. Removals up to the size of the map are exempt. So a listener reloads the map
         * only if that is less work than its backlog, and one that is faster than the changes catches up.
         */
        private long countedBytes() {
            MapState state = buffer.isCompacted() ? latest.map(map) : null;
            return Math.max(0, buffer.bytes() - (state == null ? 0 : state.memory()));
        }

        private void overflow() {
            if (buffer.skippedBytes() > 0) {
                buffer.takeSkipped(); // losing previous values costs the listener less than a reload
                return;
            }
            if (buffer.isCompacted()) {
                fallBehind();
                return;
            }
            if (!lagLogged) {
                lagLogged = true;
                LOG.warn(
                        "event=listener_lags map={} listener={} changes={} bytes={}: whenever it is this far behind, it receives"
                                + " only the latest change of each key",
                        map,
                        sink,
                        buffer.size(),
                        buffer.bytes());
            }
            buffer.compact();
            sink.signal();
        }

        private void fallBehind() {
            behind = true;
            base = null;
            buffer.clear();
            sink.signal();
        }

        private void catchUp() {
            behind = false;
            base = latest;
            owesCaughtUp = true;
        }

        /**
         * Delivers changes until none is pending. One thread at a time.
         *
         * @throws InterruptedException if the sink was closed
         */
        public void deliverPending() throws InterruptedException {
            try {
                for (Batch batch = next(); batch != null; batch = next()) {
                    deliver(batch);
                }
            } catch (RuntimeException | Error e) { // out of memory, for example: the batch must not be skipped
                synchronized (MapWatch.this) {
                    fallBehind();
                }
                throw e;
            }
        }

        private void deliver(Batch batch) throws InterruptedException {
            if (batch.resets) {
                deliver(new MapChange(map, keys == null ? 0 : batch.upTo, null, null), batch);
                synchronized (MapWatch.this) {
                    reset = false;
                    index = 0;
                    cluster = batch.cluster;
                    checkCluster();
                }
            }
            while (!batch.changes.isEmpty()) {
                deliver(batch.changes.remove(), batch);
            }
            synchronized (MapWatch.this) {
                index = Math.max(index, batch.upTo);
            }
            if (batch.caughtUp) {
                sink.caughtUp(batch.upTo);
            }
        }

        private void deliver(MapChange change, Batch batch) throws InterruptedException {
            if (keys == null) {
                sink.accept(change);
                return;
            }
            List<ByteKey> removed = change.key() == null ? keys.removedByClear(batch.changes) : null;
            if (removed != null) {
                for (ByteKey key : removed) {
                    deliver(new MapChange(map, change.index(), key.bytes(), null), batch);
                }
            } else if (change.value() != null) { // an interrupted call may have stored the key
                keys.apply(change);
                sink.accept(change);
            } else {
                sink.accept(change);
                keys.apply(change);
            }
        }

        private @Nullable Batch next() {
            GridState state;
            boolean resets;
            long after;
            List<MapChange> removals = null;
            PreviousValues skipped = null;
            synchronized (MapWatch.this) {
                if (cancelled) {
                    return null;
                }
                if (behind) {
                    catchUp();
                } else if (base == null && buffer.isCompacted()) {
                    skipped = buffer.takeSkipped();
                    removals = buffer.takeAll();
                    catchUp();
                }
                state = base;
                if (state == null) {
                    return nextEntry();
                }
                base = null;
                resets = reset;
                after = reset ? 0 : index;
            }
            // Outside the lock, because this reads the whole map.
            MapState content = state.map(map);
            if (keys != null && removals != null) { // only then does the buffer have changes up to the position
                removals.stream().filter(change -> change.index() <= after).forEach(keys::apply);
                removals = removals.stream()
                        .filter(change -> change.index() > after)
                        .toList();
            }
            List<MapChange> merged = removals == null || content == null
                    ? state.changesAfter(map, after)
                    : content.changesAfter(after, removals);
            ArrayDeque<MapChange> changes =
                    (skipped == null ? new PreviousValues() : skipped).complete(merged, after == 0);
            if (resets) {
                changes.removeIf(change -> change.value() == null);
            } else if (after > 0 && after < state.appliedIndex() && content == null) {
                changes.add(new MapChange(map, state.appliedIndex(), null, null)); // deleted in the meantime
            }
            if (keys != null) {
                boolean clears = resets || changes.stream().anyMatch(change -> change.key() == null);
                keys.catchUp(content, after, state.appliedIndex() < after, clears);
            }
            return new Batch(changes, clusterOf(state), state.appliedIndex(), resets, false);
        }

        /** Takes the changes of one log entry only, so that the rest still counts against the limits. */
        private @Nullable Batch nextEntry() {
            long handled = buffer.size() == 0 ? latest.appliedIndex() : buffer.firstIndex() - 1;
            if (isCaughtUpDue(handled)) {
                owesCaughtUp = false;
                return new Batch(new ArrayDeque<>(0), cluster, handled, false, true);
            }
            if (buffer.size() == 0) {
                return null;
            }
            ArrayDeque<MapChange> changes = buffer.takeEntry();
            long entry = changes.element().index();
            if (keys != null && entry <= index) { // this node lagged when the listener was added
                changes.forEach(keys::apply);
                changes.clear();
            } else if (keys != null) {
                keys.positionReached();
            }
            index = Math.max(index, entry - 1);
            return new Batch(changes, cluster, entry, false, false);
        }
    }
}
