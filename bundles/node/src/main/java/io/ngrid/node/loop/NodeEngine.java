package io.ngrid.node.loop;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.Printable;
import io.ngrid.node.client.map.MapWatch;
import io.ngrid.node.client.session.ClientProxy;
import io.ngrid.node.client.session.EventLoopClient;
import io.ngrid.node.client.session.PendingCall;
import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.lanes.Lanes;
import io.ngrid.node.loop.membership.LeadershipTransferTracker;
import io.ngrid.node.loop.membership.MembershipController;
import io.ngrid.node.loop.membership.QuorumLossAnalyzer;
import io.ngrid.node.loop.membership.UpgradeCoordinator;
import io.ngrid.node.loop.peer.ConfiguredPeers;
import io.ngrid.node.loop.peer.Connections;
import io.ngrid.node.loop.peer.PeerTracker;
import io.ngrid.node.loop.status.MembershipWarning;
import io.ngrid.node.loop.status.StatusBuilder;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.spi.transport.LocalIdentity;
import io.ngrid.spi.transport.Refusal;
import io.ngrid.spi.transport.Transport;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node on its event loop: creates its components, starts and closes it, and drives each turn. The public methods
 * may be called from any thread; all other state is confined to the event loop.
 *
 * <p>{@link NodeResources} holds storage and transport, {@link GroupSupervisor} manages the replicated group, and
 * {@link PeerDispatcher} handles network events.
 */
public final class NodeEngine implements EventLoopClient.Inbox {
    private static final Logger LOG = LoggerFactory.getLogger(NodeEngine.class);
    private static final long BACKPRESSURE_RETRY_NANOS = 5_000_000L;
    private static final int MAX_LOCAL_ROUNDS = 64;
    /** Maximum time that {@link #close} waits for leadership transfer and pending writes. */
    private static final long CLOSE_TIMEOUT_NANOS = 2_000_000_000L;

    /** Notified on the callback lane. */
    public interface Listener {
        /** The state, leader, epoch, or the set of queues and maps changed. */
        void changed();
    }

    private final NGridConfig config;
    private final Lane callback;
    private final Lane loop;
    private final PublishedState published;
    private final StatusBuilder statusBuilder;
    private final NodeResources node;
    private final LeadershipTransferTracker transfers;
    private final UpgradeCoordinator upgrades;
    private final MembershipController membership;
    private final RemovedPeers removedPeers;
    private final GroupSupervisor supervisor;
    private final PeerDispatcher dispatcher;
    private final NodeOperations operations;
    private final CountDownLatch drained = new CountDownLatch(1);

    /** The event loop starts ticking while the constructor is still creating the components that need it. */
    private volatile boolean constructed;

    private boolean retired;

    /**
     * Creates a node, which {@link #start} opens.
     *
     * @param dependencies factories for storage, transport and threads
     */
    public NodeEngine(NGridConfig config, NodeDependencies dependencies, Listener listener) {
        this.config = config;
        NodeId self = config.nodeId();
        Lanes lanes = dependencies.lanes();
        long timeoutNanos = config.electionTimeout().toNanos();
        long now = lanes.nanoTime();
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
        Connections connections = new Connections();
        ConfiguredPeers configuredPeers = new ConfiguredPeers(config);
        PeerTracker peers = new PeerTracker();
        published = new PublishedState(self, () -> callback.execute(listener::changed));
        statusBuilder =
                new StatusBuilder(config, peers, new MembershipWarning(config, configuredPeers, connections), now);
        node = new NodeResources(config, dependencies, loop, connections, statusBuilder);
        transfers = new LeadershipTransferTracker(self, timeoutNanos);
        upgrades = new UpgradeCoordinator(
                self, dependencies.knownLevel(), config.upgradeSettle().toNanos(), now);
        membership = new MembershipController(config, configuredPeers, now);
        removedPeers = new RemovedPeers(node, timeoutNanos);
        supervisor = new GroupSupervisor(config, dependencies, loop, node, published, upgrades, transfers);
        dispatcher = new PeerDispatcher(self, loop, node, supervisor, peers, configuredPeers, upgrades, membership);
        operations = new NodeOperations(
                self,
                node,
                supervisor,
                this::freshStatus,
                loop,
                transfers,
                upgrades,
                membership,
                new QuorumLossAnalyzer(peers, timeoutNanos, now),
                lanes);
        constructed = true;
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
                supervisor.start(callback, dispatcher);
            } catch (Throwable e) { // Errors such as NoClassDefFoundError too, or the caller would wait forever
                failure = e instanceof RuntimeException unchecked
                        ? unchecked
                        : new IllegalStateException("node " + config.nodeId() + " could not start: " + e, e);
                release();
                supervisor.lifecycle.close("could not start: " + e.getMessage());
            }
            publishStatus(node.now());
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
        published.watch().close();
        callback.stop();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void closeOnLoop(CompletableFuture<@Nullable Void> released) {
        try {
            supervisor.lifecycle.close("closed");
            if (node.link() != null) {
                node.proxy().close(node.now());
            }
        } finally {
            try {
                release();
                publishStatus(node.now());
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
        return loop.execute(() -> transfers.beginShutdown(node.group(), node.now()));
    }

    private void release() {
        supervisor.suspension.end();
        operations.close();
        node.close();
    }

    /** Runs inline rather than as a task, so that the next task cannot act on a vote whose write failed [E1]. */
    private void handleFailure(Throwable failure) {
        supervisor.handleFailure(failure);
    }

    // ---- one turn of the event loop

    private long tick(long now) {
        if (!constructed) {
            return Long.MAX_VALUE;
        }
        try {
            long next = turn(now);
            transfers.tick(node.group(), now);
            if (!retired && transfers.isReadyToClose(node.group())) {
                retired = true;
                if (node.link() != null) {
                    node.proxy().retire(now);
                }
                next = turn(now);
            }
            if (retired && (node.link() == null || node.proxy().pendingCount() == 0)) {
                drained.countDown();
            }
            return Math.min(next, supervisor.suspension.tick(loop, now));
        } finally {
            if (node.link() != null) {
                node.link().completeCalls();
            }
        }
    }

    private long turn(long now) {
        ProxyLink link = node.link();
        if (node.storage() == null || link == null) {
            return Long.MAX_VALUE;
        }
        ClientProxy proxy = link.proxy();
        LocalIdentity identity = node.identity().get();
        ReplicatedGroup group = node.group();
        if (identity.removed().contains(node.self()) && (group == null || group.leadership() == null)) {
            supervisor.removed(Refusal.removed(config.nodeId().value()));
        }
        supervisor.formation.admits(identity.provisional() || group == null ? 0 : identity.level());
        long next = supervisor.formation.tick(now);
        group = node.group(); // formation may have just opened it
        boolean inService = StatusBuilder.isInService(supervisor.state());
        link.updateLeader(supervisor.leader(), group == null ? 0 : group.epoch(), supervisor.reason(), inService, now);
        try {
            if (group != null) {
                next = Math.min(next, group.tick(now));
                upgrades.tick(group, node.connections(), now);
                membership.tick(group, node.connections(), now);
            }
        } finally { // calls must time out even if the group fails
            if (proxy.nextTickNanos() - now <= 0) {
                proxy.tick(now);
            }
        }
        for (int i = 0; i < MAX_LOCAL_ROUNDS && (i == 0 || link.hasLocalWork()); i++) {
            link.drain();
            if (group != null) {
                group.endTurn(now);
            }
        }
        link.flush();
        removedPeers.tick(identity.removed(), supervisor.leader(), now);
        next = Math.min(next, proxy.nextTickNanos());
        if (link.isBackpressured()) {
            next = Math.min(next, now + BACKPRESSURE_RETRY_NANOS);
        }
        if (link.hasLocalWork()) {
            next = now;
        }
        GridState applied = published.state();
        next = Math.min(next, operations.tick(applied == null ? 0 : applied.appliedIndex(), now));
        if (statusBuilder.isDue(now, supervisor.state(), group, applied, proxy.pendingCount())) {
            publishStatus(now);
        }
        return Math.min(next, statusBuilder.deadlineNanos());
    }

    private void publishStatus(long now) {
        if (!node.identity().isKnown()) {
            return; // the storage could not be opened
        }
        Transport transport = node.transport();
        published.publish(statusBuilder.build(
                now,
                supervisor.state(),
                supervisor.reason(),
                node.identity().get(),
                node.group(),
                transport == null ? List.of() : transport.peers(),
                node.link() == null ? null : node.proxy(),
                published.state()));
    }

    private NodeStatus freshStatus() {
        publishStatus(node.now());
        return Objects.requireNonNull(published.status());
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
    public String olderNodes() {
        return upgrades.olderNodes();
    }

    @Override
    public @Nullable GridState state() {
        return published.state();
    }

    @Override
    public int level() {
        return published.level();
    }

    /** The source of the map changes that this node applies. */
    public MapWatch watch() {
        return published.watch();
    }

    /** Runs a task on the callback lane. */
    public void onCallback(Runnable task) {
        callback.execute(task);
    }

    /** The reason why the locally applied state must not be read, if any [R6]. */
    public Optional<String> distrustReason() {
        return published.distrustReason();
    }

    /** The reason why the TLS files on disk are not in use; empty if they are. */
    public String refusedCredentials() {
        Transport transport = node.transport();
        return transport == null ? "" : transport.refusedCredentials();
    }

    /** The most recently published status, or null before the first. */
    public @Nullable NodeStatus status() {
        return published.status();
    }

    public NodeOperations operations() {
        return operations;
    }
}
