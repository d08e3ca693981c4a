package io.ngrid.node;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.Codec;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridListener;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OperationId;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.consumer.Workers;
import io.ngrid.node.backup.Backups;
import io.ngrid.node.backup.Recovery;
import io.ngrid.node.client.AtomicSteps;
import io.ngrid.node.client.CatalogClient;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.ListenerHost;
import io.ngrid.node.client.map.ClusterMap;
import io.ngrid.node.client.map.MapWatch;
import io.ngrid.node.client.queue.ClusterQueue;
import io.ngrid.node.client.session.EventLoopClient;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.NodeEngine;
import io.ngrid.node.loop.NodeOperations;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.QueueState;
import io.ngrid.spi.callback.CallbackExecutor;
import io.ngrid.spi.callback.ListenerThreads;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.view.HeldElement;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeView;
import io.ngrid.spi.view.Selection;
import io.ngrid.spi.view.Transferred;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node as applications see it. Getters read the state that the engine last published; operations are submitted to
 * its event loop.
 */
final class RunningNode implements NGridNode, NodeView, ListenerHost {
    private static final Logger LOG = LoggerFactory.getLogger(RunningNode.class);

    /** How long an iteration waits for this node to catch up before it reads from the leader instead. */
    private static final long CATCH_UP_NANOS = 2_000_000_000L;

    /** Maximum time that {@link #statusNow} waits for an up-to-date status. */
    private static final long STATUS_TIMEOUT_NANOS = 1_000_000_000L;

    /** Additional time for the event loop to respond after that timeout. Only a stuck event loop needs longer. */
    private static final long GRACE_NANOS = 500_000_000L;

    private final NGridConfig config;
    private final long timeoutNanos;
    final NodeEngine engine;
    private final EventLoopClient client;
    private final StorageFactory storage;
    private final CatalogClient definitions;
    private final AtomicSteps steps;
    private final Backups backups;
    private final CallbackExecutor callbacks;
    private final ListenerThreads listenerThreads;

    /** Workers are keyed by the class of their listener. */
    private final Workers<Class<?>> workers = new Workers<>();

    private final NodeListeners listeners;

    RunningNode(NGridConfig config, NodeDependencies dependencies) {
        this.config = config;
        this.storage = dependencies.storage();
        this.timeoutNanos = config.operationTimeout().toNanos();
        this.callbacks = new CallbackExecutor("ngrid-" + config.nodeId() + "-callback");
        this.listenerThreads = new ListenerThreads("ngrid-" + config.nodeId() + "-listener");
        this.listeners = new NodeListeners(listenerThreads);
        try {
            this.engine = new NodeEngine(config, dependencies, listeners::changed);
        } catch (RuntimeException e) { // Otherwise each failed start would leak a thread, just when threads are scarce.
            callbacks.close();
            throw e;
        }
        this.client = new EventLoopClient(engine, System::nanoTime, callbacks);
        this.backups = new Backups(config, engine, client, storage);
        this.definitions = new CatalogClient(client, timeoutNanos);
        this.steps = new AtomicSteps(client, timeoutNanos);
        engine.onCallback(client::enterCallbackThread);
    }

    /** Starts the engine and waits until its storage and port are open. */
    void start() {
        CompletableFuture<@Nullable RuntimeException> opened = new CompletableFuture<>();
        engine.start(opened::complete);
        RuntimeException failure = opened.join(); // uninterruptible, but startup waits only for local work
        if (failure != null) {
            close();
            throw failure;
        }
        LOG.info("started node={} version={}", config.nodeId(), status().version());
    }

    @Override
    public NodeStatus status() {
        return Objects.requireNonNull(engine.status());
    }

    @Override
    public NodeStatus statusNow() {
        long end = System.nanoTime() + STATUS_TIMEOUT_NANOS;
        NodeStatus last = status();
        long index = 0;
        if (last.leader() != null && last.state() != NodeState.DEGRADED) {
            CompletableFuture<GridClient.ReadResult> read =
                    client.read(new Query.QueueSize("any"), STATUS_TIMEOUT_NANOS);
            client.awaited(read);
            GridClient.ReadResult result = getOrNull(read, end);
            index = result == null ? 0 : result.index(); // covers every write that any node has acknowledged
        }
        NodeStatus current = getOrNull(engine.operations().status(index, end - System.nanoTime()), end);
        return current == null ? status() : current;
    }

    /** Returns null on failure or timeout, so that the caller can fall back to the last known status. */
    private static <T> @Nullable T getOrNull(CompletableFuture<T> future, long endNanos) {
        try {
            return future.get(endNanos - System.nanoTime() + GRACE_NANOS, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        } catch (ExecutionException | CancellationException | TimeoutException e) {
            return null;
        }
    }

    @Override
    public StorageReport verify() {
        return await(engine.operations().verify(), "while verifying the files");
    }

    @Override
    public Transferred transferLeadership(@Nullable NodeId to) {
        return await(engine.operations().transferLeadership(to), "while transferring leadership");
    }

    @Override
    public String upgrade(boolean withoutAbsent) {
        return await(engine.operations().upgrade(withoutAbsent), "while upgrading the cluster");
    }

    @Override
    public List<String> refusedFiles() {
        String reason = engine.refusedCredentials();
        return reason.isEmpty() ? List.of() : List.of(reason);
    }

    @Override
    public String promote(NodeId node) {
        return await(engine.operations().promote(node), "while promoting " + node);
    }

    @Override
    public String remove(NodeId node) {
        return await(engine.operations().remove(node), "while removing " + node);
    }

    @Override
    public String replicationQuorum(int value) {
        return await(engine.operations().replicationQuorum(value), "while changing the replication quorum");
    }

    @Override
    public String forceRecover(boolean really) {
        NodeOperations.RecoveryMarker marker =
                (last, epoch) -> Recovery.request(storage, config.dataDirectory(), last, epoch);
        return await(engine.operations().forceRecover(really ? marker : null), "while inspecting the voters");
    }

    @Override
    public List<HeldElement> held(String queue) {
        return definitions.held(queue);
    }

    @Override
    public String backup(Path directory, Consumer<String> progress) {
        return backups.write(directory, progress);
    }

    @Override
    public String restore(Path backup, Selection selection, boolean append, Consumer<String> progress) {
        return backups.restore(backup, selection, append, progress);
    }

    @Override
    public String importLines(Path file, boolean append, Consumer<String> progress) {
        return backups.importLines(file, append, progress);
    }

    private static <T> T await(CompletableFuture<T> future, String activity) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted " + activity, e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        }
    }

    @Override
    public NGridNode node() {
        return this;
    }

    @Override
    public NodeId id() {
        return config.nodeId();
    }

    @Override
    public String cluster() {
        return config.cluster();
    }

    @Override
    public NodeState state() {
        return status().state();
    }

    @Override
    public boolean canServe() {
        NodeStatus.QuorumView quorums = status().quorums();
        // A full disk blocks writes, but consumers must still be able to start and drain the queues.
        return NGridNode.super.canServe() && (quorums.writesAllowed() || quorums.isEnough());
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

    private GridState applied() {
        return Objects.requireNonNullElse(engine.state(), GridState.EMPTY);
    }

    @Override
    public List<QueueSettings> queues() {
        return applied().queues().values().map(QueueState::settings).toJavaList();
    }

    @Override
    public List<MapSettings> maps() {
        return applied().maps().values().map(MapState::settings).toJavaList();
    }

    @Override
    public <E> DistributedQueue<E> queue(String name, Codec<E> codec) {
        return queue(QueueSettings.of(name, codec.name()), codec);
    }

    @Override
    public <E> DistributedQueue<E> queue(QueueSettings settings, Codec<E> codec) {
        return new ClusterQueue<>(settings, codec, client, timeoutNanos, workers::add);
    }

    @Override
    public <K, V> DistributedMap<K, V> map(String name, Codec<K> keys, Codec<V> values) {
        return map(MapSettings.of(name, keys.name(), values.name()), keys, values);
    }

    @Override
    public <K, V> DistributedMap<K, V> map(MapSettings settings, Codec<K> keys, Codec<V> values) {
        return new ClusterMap<>(settings, keys, values, client, new LocalReplica(settings.name()), timeoutNanos);
    }

    @Override
    public AtomicResult atomically(List<? extends AtomicPart> parts) {
        return steps.run(null, parts);
    }

    @Override
    public AtomicResult atomically(OperationId id, List<? extends AtomicPart> parts) {
        return steps.run(Objects.requireNonNull(id, "id"), parts);
    }

    @Override
    public void createQueue(QueueSettings settings) {
        definitions.define(new CatalogAction.DefineQueue(settings, false));
    }

    @Override
    public void changeQueue(QueueSettings settings) {
        definitions.define(new CatalogAction.DefineQueue(settings, true));
    }

    @Override
    public void deleteQueue(String name, boolean force) {
        definitions.deleteQueue(name, force);
    }

    @Override
    public void createMap(MapSettings settings) {
        definitions.define(new CatalogAction.DefineMap(settings, false));
    }

    @Override
    public void changeMap(MapSettings settings) {
        definitions.define(new CatalogAction.DefineMap(settings, true));
    }

    @Override
    public void deleteMap(String name, boolean force) {
        definitions.define(new CatalogAction.DeleteMap(name, force));
    }

    @Override
    public void addListener(NGridListener listener) {
        listeners.add(this, listener);
    }

    @Override
    public void removeListener(NGridListener listener) {
        listeners.remove(listener);
    }

    @Override
    public void closeListeners(Predicate<Class<?>> selected) {
        listenerThreads.closeIf(selected);
        workers.close(selected);
    }

    @Override
    public Workers<Class<?>> workers() {
        return workers;
    }

    @Override
    public void close() {
        workers.closeAll();
        engine.close();
        callbacks.close();
        listenerThreads.close();
    }

    /** The local replica of a map. */
    private final class LocalReplica implements ClusterMap.Local {
        private final String map;

        LocalReplica(String map) {
            this.map = map;
        }

        @Override
        public byte @Nullable [] get(byte[] key) {
            Optional<String> distrust = engine.distrustReason();
            if (distrust.isPresent()) {
                throw new NotExecutedException("not executed: " + distrust.get());
            }
            return applied().query(new Query.Get(map, key)) instanceof Answer.Value found ? found.value() : null;
        }

        @Override
        public MapWatch watch() {
            return engine.watch();
        }

        @Override
        public ListenerThreads listenerThreads() {
            return listenerThreads;
        }

        @Override
        public @Nullable GridState stateIncluding(long index) {
            return engine.distrustReason().isEmpty() ? engine.watch().awaitApplied(index, CATCH_UP_NANOS) : null;
        }
    }
}
