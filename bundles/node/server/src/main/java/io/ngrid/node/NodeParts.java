package io.ngrid.node;

import io.ngrid.api.DistributedLock;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.Printable;
import io.ngrid.node.backup.Backups;
import io.ngrid.node.backup.SavedContent;
import io.ngrid.node.backup.ScheduledBackups;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.CatalogClient;
import io.ngrid.node.client.lock.LeaseClock;
import io.ngrid.node.client.lock.NodeLocks;
import io.ngrid.node.client.map.ClusterLeases;
import io.ngrid.node.client.map.KeyChecks;
import io.ngrid.node.client.session.EventLoopClient;
import io.ngrid.node.client.topic.TemporaryQueues;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.NodeEngine;
import io.ngrid.node.management.FailingListeners;
import io.ngrid.node.management.ManagementAgent;
import io.ngrid.node.schedule.MedianClock;
import io.ngrid.node.schedule.ScheduleStore;
import io.ngrid.node.schedule.Scheduler;
import io.ngrid.runtime.worker.Workers;
import io.ngrid.spi.callback.CallbackExecutor;
import io.ngrid.spi.callback.ListenerThreads;
import io.ngrid.spi.held.HeldEntries;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.Audit;
import io.ngrid.spi.view.BackupStatus;
import io.ngrid.spi.view.LockView;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Constructs, starts and closes the parts of a node. All handles of the node share them. */
final class NodeParts implements ScheduledBackups.Host {
    private static final Logger LOG = LoggerFactory.getLogger(RunningNode.class);
    private static final Runnable CLOSED = () -> {};

    /** Closes the management service of plain Java, if one is attached. */
    private final AtomicReference<@Nullable Runnable> onClose = new AtomicReference<>();

    final NGridConfig config;
    final long timeoutNanos;
    final NodeEngine engine;
    final EventLoopClient client;
    final StorageFactory storage;
    final CatalogClient definitions;
    final BundleClients clients;
    final NodeLocks locks;
    final ClusterLeases leases;
    private final HeldEntries held;
    final TemporaryQueues temporaries;
    final Scheduler scheduler;
    final Backups backups;
    private final @Nullable ScheduledBackups scheduledBackups;
    final CallbackExecutor callbacks;
    final ListenerThreads listenerThreads;

    /** Workers are keyed by the class of their listener. */
    final Workers<Class<?>> workers = new Workers<>();

    final NodeListeners listeners;

    final OpenCodecs codecs = new OpenCodecs();
    final KeyChecks keyChecks;
    final ManagementAgent management;
    private volatile boolean started;

    NodeParts(NGridConfig config, NodeDependencies dependencies) {
        this(config, dependencies, new LeaseClock(), true);
    }

    NodeParts(NGridConfig config, NodeDependencies dependencies, LongSupplier leaseClock, boolean savesEvents) {
        this.config = config;
        this.storage = dependencies.storage();
        this.timeoutNanos = config.operationTimeout().toNanos();
        this.callbacks = new CallbackExecutor("ngrid-" + config.nodeId() + "-callback");
        this.listenerThreads = new ListenerThreads("ngrid-" + config.nodeId() + "-listener");
        this.listeners = new NodeListeners(listenerThreads);
        try {
            this.engine = new NodeEngine(config, dependencies, this::statusChanged);
        } catch (RuntimeException e) { // Otherwise each failed start would leak a thread, just when threads are scarce.
            callbacks.close();
            throw e;
        }
        this.client = new EventLoopClient(config.nodeId(), engine, System::nanoTime, leaseClock, callbacks);
        this.backups = new Backups(config, engine, client, storage, this::reports);
        this.definitions = new CatalogClient(client, timeoutNanos);
        this.leases =
                new ClusterLeases(client, timeoutNanos, () -> currentStatus().clusterId(), this::canServe);
        this.held = new HeldEntries(
                "ngrid-" + config.nodeId() + "-held-entries", () -> leases, System::nanoTime, callbacks);
        this.clients = new BundleClients(client, callbacks, held, timeoutNanos);
        this.locks = new NodeLocks(config.nodeId(), client, timeoutNanos, listenerThreads, leaseClock);
        this.temporaries = new TemporaryQueues(config.nodeId(), client, timeoutNanos, listenerThreads);
        this.scheduler = new Scheduler(
                config.nodeId(),
                new ScheduleStore(client, timeoutNanos),
                new MedianClock(config.nodeId(), dependencies.wallClock(), System::nanoTime));
        this.scheduledBackups = ScheduledBackups.of(config, backups, storage, dependencies.wallClock(), this);
        this.keyChecks = new KeyChecks(engine::state, System::nanoTime);
        this.management = new ManagementAgent(
                config,
                engine,
                client,
                locks::overdueSingletons,
                scheduler,
                scheduledBackups == null ? () -> BackupStatus.OFF : scheduledBackups::status,
                directory -> SavedContent.mayExist(storage, directory),
                savesEvents);
        management.ownConditions.add(status -> FailingListeners.of(listenerThreads));
        management.ownConditions.add(status -> keyChecks.conditions());
        management.ownConditions.add(status -> scheduler.conditions());
        management.ownConditions.add(status -> client.declarations().conditions());
        client.declarations().start(management.auditTrail::audit, this::connectedNodes, timeoutNanos);
        engine.watch().onLocksChanged(state -> locks.changed(state.locks()));
        engine.onClients(management.auditTrail::audit, this::consumedByClient);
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
        management.start();
        if (scheduledBackups != null) {
            scheduledBackups.start();
        }
        started = true;
        LOG.info(
                "started node={} version={}",
                config.nodeId(),
                Objects.requireNonNull(engine.status()).version());
    }

    @Override
    public NodeStatus currentStatus() {
        return Objects.requireNonNull(engine.status());
    }

    @Override
    public int featureLevel() {
        return client.level();
    }

    @Override
    public DistributedLock backupLock() {
        return locks.scope("scheduled backup").lock(LockView.BACKUP, DistributedLock.DEFAULT_LEASE);
    }

    @Override
    public boolean canServe() {
        return engine.canServe();
    }

    private void consumedByClient(String user, String queue) {
        management.consumers.of(queue, "clients of " + Printable.value(user), System::nanoTime).get().called(System.nanoTime(), 0);
    }

    private List<NodeReport> reports() {
        return management.reports();
    }

    private void statusChanged() {
        listeners.changed(engine.changes().take());
        if (started) {
            management.statusChanged();
        }
    }

    /**
     * @param user the name in its audit events, or empty
     * @param bundle the name under which it consumes; empty in plain Java
     */
    Application application(String user, String bundle) {
        return new Application(
                new Audit(management.auditTrail::audit, new Actor(user, Actor.Channel.JAVA)),
                queue -> management.consumers.of(queue, bundle, System::nanoTime));
    }

    /** See {@link io.ngrid.spi.admin.NodeAdmin#attach}. */
    boolean attach(Runnable action) {
        Runnable attached = onClose.compareAndExchange(null, action);
        if (CLOSED.equals(attached)) {
            throw new NodeClosedException("node " + config.nodeId() + " is closed");
        }
        return attached == null;
    }

    void detach() {
        onClose.updateAndGet(attached -> CLOSED.equals(attached) ? CLOSED : null);
    }

    void close() {
        if (scheduledBackups != null) {
            scheduledBackups.close();
        }
        scheduler.close();
        locks.beginStoppingSingletons();
        workers.closeAll();
        locks.close();
        held.close();
        temporaries.close();
        client.declarations().close();
        Runnable attached = onClose.getAndSet(CLOSED);
        if (attached != null) {
            attached.run();
        }
        management.close();
        engine.close();
        callbacks.close();
        listenerThreads.close();
    }

    private List<String> connectedNodes() {
        return Objects.requireNonNull(engine.status()).peers().stream()
                .filter(NodeStatus.PeerView::connected)
                .map(peer -> peer.node().value())
                .toList();
    }
}
