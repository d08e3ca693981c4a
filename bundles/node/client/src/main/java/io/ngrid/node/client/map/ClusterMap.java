package io.ngrid.node.client.map;

import io.ngrid.api.Codec;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.HeldEntry;
import io.ngrid.api.LossPolicy;
import io.ngrid.api.MapListener;
import io.ngrid.api.MapPosition;
import io.ngrid.api.MapSettings;
import io.ngrid.api.MapSubscription;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapState;
import io.ngrid.runtime.ResumableMap;
import io.ngrid.spi.callback.ListenerThreads;
import io.ngrid.spi.held.EntryOwner;
import io.ngrid.spi.view.Audit;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A handle to a replicated map, for the callers of this node. It adds the calls that use the node's replica.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
public final class ClusterMap<K, V> extends MapHandle<K, V> implements DistributedMap<K, V>, ResumableMap<K, V> {
    /** Access to the map in the state that this node has applied. Thread-safe. */
    public interface Local {
        /** Returns the value of a key, or null. */
        byte @Nullable [] get(byte[] key);

        /** Throws what {@link #get} throws if the replica must not be read. */
        default void requireTrusted() {}

        /** The source of changes for listeners, which all maps of the node share. */
        MapWatch watch();

        ListenerThreads listenerThreads();

        /** The application that has opened the map. */
        EntryOwner entryOwner();

        /** See {@link KeyChecks#of}. */
        default KeyCheck keyCheck(Codec<?> codec) {
            return KeyCheck.NONE;
        }

        /** How long to wait for the leader in a call that also works without one; 0 if there is none to wait for. */
        default long leaderWaitNanos() {
            return Long.MAX_VALUE;
        }

        /**
         * Waits briefly until this node has applied an entry.
         *
         * @return a state that includes the entry, or null if this node lags or its state is not trusted
         */
        default @Nullable GridState stateIncluding(long index) {
            return null;
        }

        /** Like {@link #stateIncluding}, for a caller that has an alternative. It waits only as long as a node that keeps up may need. */
        default @Nullable GridState stateSoonIncluding(long index) {
            return stateIncluding(index);
        }
    }

    private final Local local;

    /**
     * Creates a handle. Nothing is sent before the first operation.
     *
     * @param settings used if the map does not exist yet
     * @param timeoutNanos the value of {@code operation.timeout}
     */
    public ClusterMap(
            MapSettings settings,
            Codec<K> keys,
            Codec<V> values,
            GridClient client,
            Local local,
            long timeoutNanos,
            Audit audit) {
        ClusterCalls calls =
                new ClusterCalls(client, new CatalogAction.CreateMap(settings), timeoutNanos, keys, values);
        MapEntryCodec<K, V> payloads = new MapEntryCodec<>(
                settings.name(),
                keys,
                values,
                calls::keyLevel,
                calls::level,
                local.keyCheck(keys),
                () -> catchUp(local, calls),
                calls::awaitReplica);
        super(settings.name(), payloads, client, calls, local.watch().turns, audit);
        this.local = local;
    }

    /** A replica that still lags afterwards is examined by a later pass. */
    private static void catchUp(Local local, ClusterCalls calls) {
        var _ = local.stateIncluding(calls.commitIndex());
    }

    @Override
    MapPageIterator pages() {
        return new MapPageIterator(name, calls, local);
    }

    @Override
    Stream<MapPageIterator.StoredEntry> scan(byte[] prefix) {
        return PrefixScan.stream(name, prefix, calls, local);
    }

    @Override
    long knownBytes(byte[] key) {
        MapState replica = local.watch().latest().map(name);
        return replica == null ? 0 : replica.memory(key);
    }

    @Override
    byte[] partKey(K key) {
        Objects.requireNonNull(key, "key");
        return calls.encodeForPart(true, level -> payloads.encodeKey(key, level, calls::awaitReplicaIfAvailable));
    }

    @Override
    public @Nullable V getLocal(K key) {
        Objects.requireNonNull(key, "key");
        int level = client.keyLevel(name);
        if (level == GridClient.UNKNOWN) { // either the map does not exist yet, or the node has dropped its state
            local.requireTrusted();
            level = client.keyLevel(name);
        }
        byte[] value = level == GridClient.UNKNOWN ? null : local.get(payloads.encodeKey(key, level));
        calls.checkClassesLocally();
        return value == null ? null : payloads.decodeValue(value);
    }

    @Override
    public HeldEntry<V> hold(K key, V value, Duration lease) {
        return hold(key, value, lease, LossPolicy.GIVE_UP);
    }

    @Override
    public HeldEntry<V> hold(K key, V value, Duration lease, LossPolicy policy) {
        return local.entryOwner().hold(this, key, value, lease, policy);
    }

    @Override
    public MapSubscription addListener(MapListener<? super K, ? super V> listener) {
        long after = lastOldIndex();
        return follow(listener, List.of(), sink -> local.watch().subscribeFromNow(name, after, sink));
    }

    /**
     * An index that covers all earlier changes, which a node that lags or has just started would otherwise report as new. Without a leader it is
     * 0, so that a listener starts at this node's state, and receives old changes rather than missing new ones.
     */
    private long lastOldIndex() {
        if (!local.watch().latest().maps().containsKey(name)) {
            return calls.commitIndex();
        }
        long nanos = Math.min(local.leaderWaitNanos(), calls.timeoutNanos());
        try {
            return nanos == 0
                    ? 0
                    : ClusterCalls.read(client, new Query.MapSize(name), nanos).index();
        } catch (NotExecutedException | OutcomeUnknownException noLeader) {
            return 0;
        }
    }

    @Override
    public MapSubscription addListener(MapListener<? super K, ? super V> listener, long afterIndex) {
        if (afterIndex < 0) {
            throw new IllegalArgumentException(
                    "afterIndex = " + afterIndex + " is not allowed for a listener of map " + name + ": 0 or more");
        }
        boolean reset = isAheadOfCluster(afterIndex);
        return follow(
                listener,
                afterIndex == 0 ? List.of() : null,
                sink -> local.watch().subscribeAtStoredIndex(name, afterIndex, reset, sink));
    }

    @Override
    public MapSubscription addListener(MapListener<? super K, ? super V> listener, MapPosition after) {
        return resume(listener, after, after.equals(MapPosition.START) ? List.of() : null);
    }

    @Override
    public MapSubscription resume(MapListener<? super K, ? super V> listener, ResumableMap.Subscription ended) {
        List<byte[]> keys = ended.rememberedKeys();
        return keys == null ? addListener(listener, ended.position()) : resume(listener, ended.position(), keys);
    }

    private MapSubscription resume(
            MapListener<? super K, ? super V> listener, MapPosition after, @Nullable List<byte[]> knownKeys) {
        // At index 0 the listener may hold part of an earlier replay, including keys that no longer exist.
        boolean reset = after.index() == 0
                || after.clusterId().equals(MapPosition.START.clusterId())
                || isAheadOfCluster(after.index());
        return follow(listener, knownKeys, sink -> local.watch().subscribe(name, after, reset, sink));
    }

    /** An index ahead of this node is valid if the node merely lags, which only the leader knows. */
    private boolean isAheadOfCluster(long index) {
        return index > local.watch().latest().appliedIndex() && index > calls.commitIndex();
    }

    private MapSubscription follow(
            MapListener<? super K, ? super V> listener,
            @Nullable List<byte[]> knownKeys,
            Function<MapWatch.Sink, MapWatch.Subscription> subscribe) {
        Objects.requireNonNull(listener, "listener");
        calls.ensureCreated();
        return new DecodingMapListener<>(
                local.listenerThreads(),
                name,
                payloads,
                listener,
                knownKeys,
                () -> client.read(new Query.MapSize(name), calls.timeoutNanos()),
                subscribe);
    }

    @Override
    public String toString() {
        return "DistributedMap[" + name + "]";
    }
}
