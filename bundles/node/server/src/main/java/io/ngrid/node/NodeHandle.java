package io.ngrid.node;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.Codec;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridListener;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OperationId;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.Schedule;
import io.ngrid.api.ScheduleRegistration;
import io.ngrid.api.SingletonRegistration;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.api.TopicSettings;
import io.ngrid.api.Versioned;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.lock.LockScope;
import io.ngrid.node.client.map.ClusterMap;
import io.ngrid.node.client.map.KeyCheck;
import io.ngrid.node.client.map.MapWatch;
import io.ngrid.node.client.queue.ClusterQueue;
import io.ngrid.node.client.queue.ReplicaElements;
import io.ngrid.node.client.topic.ClusterTopic;
import io.ngrid.node.client.topic.TemporaryQueues;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.runtime.BundleWrites;
import io.ngrid.spi.callback.ListenerThreads;
import io.ngrid.spi.gateway.GatewayHost;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.held.EntryOwner;
import io.ngrid.spi.settings.Topics;
import io.ngrid.spi.view.ElementStore;
import io.ngrid.spi.view.NodeStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** The node as one application sees it. Getters read the state that the engine last published; operations are submitted to its event loop. */
class NodeHandle implements NGridNode, GatewayHost {
    /** How long an iteration waits for this node to catch up before it reads from the leader instead. */
    private static final long CATCH_UP_NANOS = 2_000_000_000L;

    private static final long KEEP_UP_NANOS = 200_000_000L;

    final NodeParts parts;
    private final Application application;
    private final String bundle;
    /** False for the handles of NGrid's own bundles, which pass settings that they have read or derived [Q57]. */
    private final boolean declares;

    private final LockScope locks;
    private final TemporaryQueues.Scope temporaries;
    private volatile @Nullable GatewayNode gateway;

    NodeHandle(NodeParts parts, Application application, String bundle, boolean declares) {
        this.declares = declares;
        this.parts = parts;
        this.application = application;
        this.bundle = bundle;
        this.locks = parts.locks.scope(bundle);
        this.temporaries = parts.temporaries.new Scope(this, bundle);
    }

    /** Looked up for each use, because a bundle that starts again gets new threads. */
    BundleClients.Client client() {
        return parts.clients.of(bundle);
    }

    @Override
    public GatewayNode gateway() {
        GatewayNode existing = gateway;
        return existing != null ? existing : createGateway();
    }

    private synchronized GatewayNode createGateway() {
        GatewayNode created = gateway != null ? gateway : new GatewayHandle(parts, bundle);
        gateway = created;
        return created;
    }

    public final NodeStatus status() {
        return Objects.requireNonNull(parts.engine.status());
    }

    @Override
    public NodeId id() {
        return parts.config.nodeId();
    }

    @Override
    public String cluster() {
        return parts.config.cluster();
    }

    @Override
    public Optional<UUID> clusterId() {
        return Optional.of(status().clusterId()).filter(id -> !id.isEmpty()).map(UUID::fromString);
    }

    @Override
    public NodeState state() {
        return status().state();
    }

    @Override
    public boolean canServe() {
        return parts.canServe();
    }

    @Override
    public String reason() {
        return status().reason();
    }

    @Override
    public Optional<NodeId> leader() {
        return Optional.ofNullable(status().leader());
    }

    @Override
    public long epoch() {
        return status().epoch();
    }

    @Override
    public List<NodeId> members() {
        return status().voters();
    }

    /** The state for reports and estimates. It is empty if the node has none. */
    final GridState applied() {
        return Objects.requireNonNullElse(parts.engine.state(), GridState.EMPTY);
    }

    /** The state for decisions. A closed node must not answer that something does not exist, because the next node may have it. */
    final GridState appliedIfOpen() {
        GridState state = parts.engine.state();
        if (state == null) {
            requireOpen();
            return GridState.EMPTY;
        }
        return state;
    }

    private void requireOpen() {
        if (parts.engine.isClosed()) {
            throw new NodeClosedException("not executed: the node " + id() + " is closed");
        }
    }

    @Override
    public List<QueueSettings> queues() {
        return parts.engine.queues().stream()
                .filter(queue -> !Names.isTopic(queue.name()) && !Names.isTemporary(queue.name()))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    @Override
    public List<TopicSettings> topics() {
        return parts.engine.queues().stream()
                .filter(queue -> Names.isTopic(queue.name()))
                .map(Topics::fromQueue)
                .toList();
    }

    @Override
    public List<MapSettings> maps() {
        return parts.engine.maps();
    }

    @Override
    public <E> DistributedQueue<E> queue(String name, Codec<E> codec) {
        parts.codecs.add("queue", name, codec);
        return open(QueueSettings.of(name, codec.name()), codec);
    }

    @Override
    public <E> DistributedQueue<E> queue(QueueSettings settings, Codec<E> codec) {
        parts.codecs.add("queue", settings.name(), codec);
        ClusterQueue<E> queue = open(settings, codec);
        declare(settings);
        return queue;
    }

    private void declare(Object settings) {
        if (declares) {
            parts.client.declarations().declareOpened(settings, bundle);
        }
    }

    final <E> ClusterQueue<E> open(QueueSettings settings, Codec<E> codec) {
        return new ClusterQueue<>(
                settings, codec, client().calls(), parts.timeoutNanos, parts.workers::add, application);
    }

    @Override
    public <E> DistributedTopic<E> topic(String name, Codec<E> codec) {
        return topic(TopicSettings.of(name, codec.name()), codec);
    }

    @Override
    public <E> DistributedTopic<E> topic(TopicSettings settings, Codec<E> codec) {
        return new ClusterTopic<>(settings, codec, this, bundle, parts.client, parts.definitions, temporaries);
    }

    @Override
    public <E> TemporaryQueue<E> temporaryQueue(Codec<E> codec) {
        return temporaries.create(
                DeliverySettings.UNSET.withCapacityBytes(TemporaryQueue.DEFAULT_CAPACITY_BYTES), codec);
    }

    @Override
    public <E> TemporaryQueue<E> resumeTemporaryQueue(String name, Codec<E> codec) {
        return temporaries.resume(name, codec);
    }

    @Override
    public <K, V> DistributedMap<K, V> map(String name, Codec<K> keys, Codec<V> values) {
        return open(MapSettings.of(name, keys.name(), values.name()), keys, values);
    }

    @Override
    public <K, V> DistributedMap<K, V> map(MapSettings settings, Codec<K> keys, Codec<V> values) {
        declare(settings);
        return open(settings, keys, values);
    }

    private <K, V> DistributedMap<K, V> open(MapSettings settings, Codec<K> keys, Codec<V> values) {
        parts.codecs.add("map", settings.name(), values);
        return new ClusterMap<>(
                settings,
                keys,
                values,
                client().calls(),
                new LocalReplica(settings.name()),
                parts.timeoutNanos,
                application.audit());
    }

    @Override
    public AtomicResult atomically(List<? extends AtomicPart> parts) {
        return client().steps().run(null, parts);
    }

    @Override
    public Optional<QueueSettings> queueSettings(String name) {
        return parts.engine.queue(name);
    }

    @Override
    public Optional<MapSettings> mapSettings(String name) {
        return parts.engine.map(name);
    }

    @Override
    public final void catchUp() { // final, because BundleAware has a method with the same signature
        awaitAcknowledged();
    }

    private void awaitAcknowledged() {
        ClusterCalls.catchUp(parts.client, parts.timeoutNanos);
    }

    /** See {@link io.ngrid.spi.admin.NodeAdmin#elements}. */
    public final ElementStore elements(String queue) {
        return new ReplicaElements(
                queue, parts.client, parts.engine.replica(), this::awaitAcknowledged, parts.timeoutNanos);
    }

    /** See {@link io.ngrid.spi.admin.NodeAdmin#mapKeys}. */
    public final Stream<byte[]> mapKeys(String map, byte[] from) {
        awaitAcknowledged();
        MapState found = trusted().map(map);
        if (found == null) {
            throw new NotExecutedException("not executed: map " + map + " has been deleted");
        }
        ByteKey first = new ByteKey(from);
        Iterable<Map.Entry<ByteKey, StoredValue>> later = () -> found.entries().after(first);
        return Stream.concat(
                        Stream.of(first).filter(key -> found.entries().get(key) != null),
                        StreamSupport.stream(later.spliterator(), false).map(Map.Entry::getKey))
                .map(key -> key.bytes().clone());
    }

    /** See {@link io.ngrid.spi.admin.NodeAdmin#mapValue}. */
    public final Versioned<byte[]> mapValue(String map, byte[] key) {
        StoredValue found = trusted().value(map, key);
        return found == null
                ? new Versioned<>(null, 0)
                : new Versioned<>(found.value().clone(), found.version());
    }

    /** Reads the state before the reason to distrust it, because the event loop sets that reason before it drops the state. */
    final GridState trusted() {
        GridState state = parts.engine.state();
        Optional<String> distrust = parts.engine.distrustReason();
        if (distrust.isPresent()) {
            requireOpen();
            throw new NotExecutedException("not executed: " + distrust.get());
        }
        return state == null ? applied() : state; // it may have been loaded again in between
    }

    @Override
    public int featureLevel() {
        return parts.engine.level();
    }

    @Override
    public CompletableFuture<AtomicResult> atomicallyAsync(List<? extends AtomicPart> parts) {
        return client().steps().runAsync(parts);
    }

    @Override
    public AtomicResult atomically(OperationId id, List<? extends AtomicPart> parts) {
        return client().steps().run(Objects.requireNonNull(id, "id"), parts);
    }

    @Override
    public DistributedLock lock(String name, Duration lease) {
        return locks.lock(name, lease);
    }

    @Override
    public SingletonRegistration singleton(
            String name, Duration lease, Duration shutdownGrace, ClusterSingleton singleton) {
        return locks.singleton(name, lease, shutdownGrace, singleton);
    }

    @Override
    public ScheduleRegistration schedule(Schedule schedule, AtomicPart offer) {
        return parts.scheduler.schedule(schedule, offer, bundle);
    }

    @Override
    public void createQueue(QueueSettings settings) {
        define("queue-create", settings.name(), "defined", new CatalogAction.DefineQueue(settings, false));
    }

    @Override
    public void changeQueue(QueueSettings settings) {
        define("queue-set", settings.name(), "changed", new CatalogAction.DefineQueue(settings, true));
    }

    @Override
    public void deleteQueue(String name, boolean force) {
        change("queue-delete", name, "deleted", () -> parts.definitions.deleteQueue(name, force));
    }

    @Override
    public void createTopic(TopicSettings settings) {
        define(
                "topic-create",
                settings.name(),
                "defined",
                new CatalogAction.DefineQueue(Topics.asQueue(settings), false));
    }

    @Override
    public void changeTopic(TopicSettings settings) {
        define("topic-set", settings.name(), "changed", new CatalogAction.DefineQueue(Topics.asQueue(settings), true));
    }

    @Override
    public void deleteTopic(String name, boolean force) {
        change("topic-delete", name, "deleted", () -> parts.definitions.deleteTopic(name, force));
    }

    @Override
    public void createMap(MapSettings settings) {
        define("map-create", settings.name(), "defined", new CatalogAction.DefineMap(settings, false));
    }

    @Override
    public void changeMap(MapSettings settings) {
        define("map-set", settings.name(), "changed", new CatalogAction.DefineMap(settings, true));
    }

    @Override
    public void deleteMap(String name, boolean force) {
        define("map-delete", name, "deleted", new CatalogAction.DeleteMap(name, force));
    }

    /** Changes the catalog, which does not go through the client of the bundle. */
    private void change(String action, String name, String result, Runnable change) {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        BundleWrites.of(bundle).add(outcome);
        try {
            application.audit().run(action, name, result, change);
        } catch (NotExecutedException e) {
            outcome.completeExceptionally(e);
            throw e;
        } finally {
            outcome.complete(result);
        }
    }

    private void define(String operation, String name, String result, Action action) {
        change(operation, name, result, () -> parts.definitions.define(action));
    }

    @Override
    public void addListener(NGridListener listener) {
        parts.listeners.add(this, listener);
    }

    @Override
    public void removeListener(NGridListener listener) {
        parts.listeners.remove(listener);
    }

    @Override
    public void close() {
        parts.close();
    }

    /** The local replica of a map. */
    private final class LocalReplica implements ClusterMap.Local {
        private final String map;

        private final EntryOwner owner = client().entries();

        LocalReplica(String map) {
            this.map = map;
        }

        @Override
        public EntryOwner entryOwner() {
            return owner;
        }

        @Override
        public byte @Nullable [] get(byte[] key) {
            return trusted().query(new Query.Get(map, key)) instanceof Answer.Value found ? found.value() : null;
        }

        @Override
        public void requireTrusted() {
            var _ = trusted();
        }

        @Override
        public MapWatch watch() {
            return parts.engine.watch();
        }

        @Override
        public ListenerThreads listenerThreads() {
            return parts.listenerThreads;
        }

        @Override
        public KeyCheck keyCheck(Codec<?> keys) {
            return parts.keyChecks.of(map, keys);
        }

        @Override
        public long leaderWaitNanos() {
            return parts.engine.leaderWaitNanos();
        }

        @Override
        public @Nullable GridState stateIncluding(long index) {
            return awaitApplied(index, CATCH_UP_NANOS);
        }

        @Override
        public @Nullable GridState stateSoonIncluding(long index) {
            return awaitApplied(index, KEEP_UP_NANOS);
        }

        private @Nullable GridState awaitApplied(long index, long nanos) {
            return parts.engine.distrustReason().isEmpty()
                    ? parts.engine.watch().awaitApplied(index, nanos)
                    : null;
        }
    }
}
