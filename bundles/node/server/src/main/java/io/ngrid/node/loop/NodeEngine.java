package io.ngrid.node.loop;

import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.StateWatch;
import io.ngrid.node.client.map.MapWatch;
import io.ngrid.node.client.queue.ReplicaReader;
import io.ngrid.node.client.session.BacklogLimit;
import io.ngrid.node.client.session.ClientProxy;
import io.ngrid.node.client.session.EventLoopClient;
import io.ngrid.node.client.session.PendingCall;
import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.lanes.Lanes;
import io.ngrid.node.loop.relay.Relay;
import io.ngrid.node.loop.status.CatalogChanges;
import io.ngrid.node.loop.status.StatusBuilder;
import io.ngrid.node.metrics.NodeMeters;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.admin.KeyWaits;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.KeptCopy;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.spi.transport.LocalIdentity;
import io.ngrid.spi.transport.Refusal;
import io.ngrid.spi.transport.Transport;
import io.ngrid.spi.view.Audit;
import io.ngrid.spi.view.Figure;
import io.ngrid.spi.view.Integrity;
import io.ngrid.spi.view.NodeStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node on its event loop: creates its components, starts and closes it, and drives each turn. The public methods
 * may be called from any thread; all other state is confined to the event loop.
 *
 * <p>{@link NodeContext} holds the shared parts, {@link GroupSupervisor} manages the replicated group, and
 * {@link PeerDispatcher} handles network events.
 */
public final class NodeEngine implements EventLoopClient.Inbox {
    private static final Logger LOG = LoggerFactory.getLogger(NodeEngine.class);
    private static final long BACKPRESSURE_RETRY_NANOS = 5_000_000L;
    private static final int MAX_LOCAL_ROUNDS = 64;

    /** The local messages that follow each other: an offer, its wake, and the woken receive. */
    private static final int WAKE_STEPS = 3;

    /** Maximum time that {@link #close} waits for leadership transfer and pending writes. */
    private static final long CLOSE_TIMEOUT_NANOS = 2_000_000_000L;

    /** The election timeouts in which a node that can reach a quorum connects and finds a leader. */
    private static final int LEADER_TIMEOUTS = 3;

    /** A starting node connects to a running leader within this time, however long the election timeout is. */
    private static final long CONNECT_NANOS = 5_000_000_000L;

    private final Lane callback;
    private final Lane loop;
    private final NodeContext node;
    private final RemovedPeers removedPeers;
    private final DepartedPeers departedPeers;
    private final GroupSupervisor supervisor;

    private final NodeOperations operations;
    private final ReplicaLane replica;
    private final CountDownLatch drained = new CountDownLatch(1);

    /** Nothing runs in a tick before this is set. The first tick may even precede the end of the constructor. */
    private boolean storageOpened;

    private boolean retired;
    private volatile long startedNanos;

    /**
     * Creates a node, which {@link #start} opens.
     *
     * @param dependencies factories for storage, transport and threads
     * @param listener run on the callback lane when the state, leader, epoch, or the set of queues and maps changed
     */
    public NodeEngine(NGridConfig config, NodeDependencies dependencies, Runnable listener) {
        Lanes lanes = dependencies.lanes();
        callback = lanes.start(
                "completion",
                at -> Long.MAX_VALUE,
                e -> LOG.error("a call could not be completed", Printable.trace(e)));
        try {
            loop = lanes.start("loop", this::tick, this::handleFailure);
        } catch (UnfinishedException e) {
            callback.stop();
            throw e;
        }
        node = new NodeContext(config, dependencies, loop, () -> callback.execute(listener));
        removedPeers = new RemovedPeers(node);
        departedPeers = new DepartedPeers(node);
        supervisor = new GroupSupervisor(node);
        operations = new NodeOperations(node, supervisor);
        replica = new ReplicaLane(node, supervisor);
    }

    // ---- start and close

    /**
     * Opens the storage and the port on the event loop.
     *
     * @param done called on the event loop with null on success, or with the failure after everything has been closed
     */
    public void start(Consumer<@Nullable RuntimeException> done) {
        loop.execute(() -> {
            RuntimeException failure = null;
            try {
                long now = node.now();
                node.openStorage(callback);
                storageOpened = true;
                supervisor.start(now);
                startedNanos = node.now();
            } catch (Throwable e) { // Errors such as NoClassDefFoundError too, or the caller would wait forever
                failure = e instanceof RuntimeException unchecked
                        ? unchecked
                        : new IllegalStateException("node " + node.config.nodeId() + " could not start: " + e, e);
                release();
                supervisor.lifecycle.close("could not start: " + e.getMessage());
            }
            publishStatus();
            done.accept(failure);
        });
    }

    /**
     * Closes the node. Calls {@link #retire}, waits up to two seconds for the calls still in flight (not at all if the
     * thread is interrupted), and then releases all resources. Returns when all lanes have stopped. Must not be called
     * on the event loop.
     */
    public void close() {
        boolean interrupted = false;
        if (retire()) {
            try {
                drained.await(CLOSE_TIMEOUT_NANOS, TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        CompletableFuture<@Nullable Void> released = new CompletableFuture<>();
        if (loop.execute(() -> closeOnLoop(released))) { // false if the node is already closed
            released.join();
            interrupted |= Thread.interrupted();
        }
        loop.stop();
        node.published.watch.close();
        node.published.stateWatch.close();
        callback.stop();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void closeOnLoop(CompletableFuture<@Nullable Void> released) {
        try {
            supervisor.lifecycle.close("closed");
            if (storageOpened) {
                node.proxy().close(node.now());
            }
        } finally {
            try {
                release();
                publishStatus();
            } finally {
                released.complete(null);
            }
        }
    }

    /**
     * Starts a graceful shutdown. A leader first transfers leadership [E6], and keeps serving in the meantime. The node
     * then fails the calls that cannot have taken effect, and all later calls.
     *
     * @return false if the node is already closed
     */
    public boolean retire() {
        return loop.execute(() -> {
            node.relays.relay.retire("node " + node.config.nodeId() + " is closing");
            node.transfers.beginShutdown(node.group(), node.now());
            if (storageOpened) {
                node.learners.close();
            } else {
                drained.countDown();
            }
        });
    }

    private void publishStatus() {
        if (storageOpened) {
            supervisor.publishStatus(node.now());
        }
    }

    private void release() {
        supervisor.suspension.end();
        operations.close();
        replica.close();
        node.close();
        supervisor.closed();
    }

    /** Runs inline rather than as a task, so that the next task cannot act on a vote whose write failed [E1]. */
    private void handleFailure(Throwable failure) {
        supervisor.handleFailure(failure);
    }

    // ---- one turn of the event loop

    private long tick(long now) {
        if (!storageOpened) {
            return Long.MAX_VALUE;
        }
        try {
            node.checkTransport();
            long next = turn(now);
            node.transfers.tick(node.group(), now);
            if (!retired && node.transfers.isReadyToClose(node.group())) {
                retired = true;
                node.proxy().retire(now);
                next = turn(now);
            }
            if (retired && node.proxy().pendingCount() == 0 && node.learners.arePeersInformed()) {
                drained.countDown();
            }
            return Math.min(next, supervisor.suspension.tick(loop, now));
        } finally {
            node.link().completeCalls();
        }
    }

    private long turn(long now) {
        if (node.storage() == null) {
            return Long.MAX_VALUE;
        }
        supervisor.checkMemory(now);
        ProxyLink link = node.link();
        ClientProxy proxy = link.proxy();
        LocalIdentity identity = node.identity.get();
        ReplicatedGroup group = node.group();
        if (identity.removed().contains(node.self()) && (group == null || group.leadership() == null)) {
            supervisor.removed(Refusal.removed(node.config.nodeId().value()));
        }
        supervisor.formation.admits(identity.provisional() || group == null ? 0 : identity.level());
        long next = supervisor.formation.tick(now);
        group = node.group(); // formation may have just opened it
        if (group != null && supervisor.lifecycle.isOpen()) {
            supervisor.restore.tick(group);
        }
        boolean inService = StatusBuilder.isInService(supervisor.state());
        link.updateLeader(supervisor.leader(), group == null ? 0 : group.epoch(), supervisor.reason(), inService, now);
        try {
            if (group != null) {
                next = Math.min(next, group.tick(now));
                node.upgrades.tick(group, now);
                node.membership.tick(
                        group, supervisor.restore.isFounder(), supervisor.formation::hasAmbiguousAddress, now);
            }
        } catch (RuntimeException | Error e) { // calls must time out even if the group fails
            if (!OutOfMemory.caused(e)) { // otherwise the proxy must be repaired first [D5]
                tickIfDue(proxy, now);
            }
            throw e;
        }
        tickIfDue(proxy, now);
        next = Math.min(next, link.tick());
        if (status() != null) {
            node.relays.beginTurn(link);
        }
        for (int i = 0; i < MAX_LOCAL_ROUNDS && (i == 0 || hasLocalWork()); i++) {
            // The receive that an offer wakes on this node joins the offer's batch, and so its fsync [S5].
            for (int step = 0; step < WAKE_STEPS && (step == 0 || hasLocalWork()); step++) {
                link.drain();
                node.relays.drain();
            }
            if (group != null) {
                group.endTurn(now);
            }
        }
        link.flush();
        next = Math.min(next, node.relays.endTurn(now, BACKPRESSURE_RETRY_NANOS));
        removedPeers.tick(identity.removed(), supervisor.leader(), now);
        departedPeers.tick(identity.voters(), now);
        next = Math.min(next, proxy.nextTickNanos());
        if (link.isBackpressured()) {
            next = Math.min(next, now + BACKPRESSURE_RETRY_NANOS);
        }
        if (link.hasLocalWork()) {
            next = now;
        }
        GridState applied = node.published.state();
        next = Math.min(next, operations.tick(applied == null ? 0 : applied.appliedIndex(), now));
        if (node.status.isDue(now, supervisor.state(), group, applied, proxy.pendingCount())) {
            supervisor.publishStatus(now);
        }
        NodeStatus status = status();
        proxy.onQuorum(status != null && StatusBuilder.canServe(status));
        return Math.min(next, node.status.deadlineNanos());
    }

    private boolean hasLocalWork() {
        return node.link().hasLocalWork() || node.relays.hasLocalWork();
    }

    private static void tickIfDue(ClientProxy proxy, long now) {
        if (proxy.nextTickNanos() - now <= 0) {
            proxy.tick(now);
        }
    }

    // ---- any thread

    @Override
    public boolean submit(PendingCall<?> operation) {
        return loop.execute(() -> node.proxy().submit(operation, node.now()));
    }

    @Override
    public void cancel(PendingCall<?> operation) {
        loop.execute(() -> node.proxy().cancel(operation, node.now()));
    }

    @Override
    public void flush() {
        loop.execute(() -> node.proxy().release(node.now()));
    }

    @Override
    public BacklogLimit backlogLimit() {
        return node.backlogLimit();
    }

    @Override
    public boolean canServe() {
        NodeStatus current = status();
        return current != null && StatusBuilder.canServe(current);
    }

    /** See {@link ClientProxy.Out#olderNodes}. */
    public String olderNodes() {
        return node.olderNodes();
    }

    /** See {@link io.ngrid.spi.view.NodeReport#upgradeMillis}. */
    public long upgradeMillis() {
        return node.upgrades.upgradeMillis();
    }

    @Override
    public @Nullable GridState state() {
        return node.published.state();
    }

    @Override
    public StateWatch stateWatch() {
        return node.published.stateWatch;
    }

    @Override
    public int level() {
        return node.published.level();
    }

    /** The relay of this node's clients. Only {@link Relay#connect} is thread-safe. */
    public Relay relay() {
        return node.relays.relay;
    }

    /** The source of the map changes that this node applies. */
    public MapWatch watch() {
        return node.published.watch;
    }

    /** How long to wait for the leader in a call that also works without one. It is 0 if the node has had time to find one, and has none. */
    public long leaderWaitNanos() {
        long wait = LEADER_TIMEOUTS * node.config.electionTimeout().toNanos();
        NodeStatus status = status();
        return status != null && status.leader() != null
                ? wait
                : Math.max(0, Math.min(wait, CONNECT_NANOS) - (node.now() - startedNanos));
    }

    /** Runs a task on the callback lane. */
    public void onCallback(Runnable task) {
        callback.execute(task);
    }

    /** The reason why the locally applied state must not be read, if any [R6]. */
    public Optional<String> distrustReason() {
        return node.published.distrustReason();
    }

    /** Whether the node has closed. It then has no {@link #state}. */
    public boolean isClosed() {
        return node.published.isClosed();
    }

    /** The settings of a queue that this node knows, even while it has no state. */
    public Optional<QueueSettings> queue(String name) {
        return node.published.queue(name);
    }

    /** The settings of a map, if this node knows it. */
    public Optional<MapSettings> map(String name) {
        return node.published.map(name);
    }

    /** What has changed since the listener last took it. */
    public CatalogChanges changes() {
        return node.published.changes;
    }

    /** The data directory of a started node, only for reading its space. */
    public Disk disk() {
        return Objects.requireNonNull(node.disk);
    }

    /** The reason why the TLS files on disk are not in use; empty if they are. */
    public String refusedCredentials() {
        Transport transport = node.transport();
        return transport == null ? "" : transport.refusedCredentials();
    }

    /** The figures of the most recently published status. */
    public Map<Figure, Long> figures() {
        return node.published.figures();
    }

    public Map<String, String> reachedLimits() {
        return node.status.reachedLimits();
    }

    public Map<String, KeyWaits> keyWaits() {
        return node.status.keyWaits();
    }

    /** The most recently published status, or null before the first. */
    public @Nullable NodeStatus status() {
        return node.published.status();
    }

    /** The settings of the queues that this node knows, with topics and temporary queues, sorted by name. Unmodifiable. */
    public List<QueueSettings> queues() {
        return Collections.unmodifiableList(node.published.queues());
    }

    /** The settings of the maps that this node knows, sorted by name. */
    public List<MapSettings> maps() {
        return new ArrayList<>(node.published.maps());
    }

    public NodeOperations operations() {
        return operations;
    }

    public ReplicaReader replica() {
        return replica;
    }

    public NodeMeters meters() {
        return node.meters;
    }

    /** See {@link Transport#certificateExpiryMillis}. */
    public long certificateExpiryMillis() {
        Transport transport = node.transport();
        return transport == null ? 0 : transport.certificateExpiryMillis();
    }

    /**
     * Sets the receivers of what clients do. They run on the callback lane.
     *
     * @param sink gets their administrative calls
     * @param consumers gets the user of a client, and a queue that it is consuming
     */
    public void onClients(Audit.Sink sink, BiConsumer<String, String> consumers) {
        node.relays.consumers = (user, queue) -> callback.execute(() -> consumers.accept(user, queue));
        node.relays.audit = (actor, action, target, succeeded, result) ->
                callback.execute(() -> sink.audit(actor, action, target, succeeded, result));
    }

    /** Sets the receiver of management messages. It runs on the event loop and must not block. */
    public void onManagement(BiConsumer<NodeId, byte[]> receiver) {
        node.management = receiver;
    }

    /** Connects to the voters at these addresses too, which an earlier run has seen [M6]. */
    public void remember(List<NodeInfo> voters) {
        loop.execute(() -> node.remember(voters));
    }

    /** The nodes last seen at the addresses in {@code peers}, which may include this node. */
    public Set<NodeId> listedNodes() {
        return node.configuredPeers.answering();
    }

    /** The known damage to this node's files. Any thread. */
    public Integrity integrity() {
        return node.integrity.get();
    }

    /** Lists the files from before this node's refills [D2]. Reads the disk, so the thread must never be interrupted [D4]. */
    public List<KeptCopy> keptCopies() {
        Storage storage = node.storage();
        return storage == null ? List.of() : storage.keptCopies();
    }
}
