package io.ngrid.node.loop;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.api.Printable;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.map.MapWatch;
import io.ngrid.node.client.session.EventLoopClient;
import io.ngrid.node.client.session.PendingCall;
import io.ngrid.node.loop.apply.Applier;
import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.lanes.GroupLanes;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.membership.InitialVoters;
import io.ngrid.node.loop.membership.LeadershipTransferTracker;
import io.ngrid.node.loop.membership.MembershipController;
import io.ngrid.node.loop.membership.QuorumLossAnalyzer;
import io.ngrid.node.loop.membership.RefillPolicy;
import io.ngrid.node.loop.membership.UpgradeCoordinator;
import io.ngrid.node.loop.peer.ConfiguredPeers;
import io.ngrid.node.loop.peer.Connections;
import io.ngrid.node.loop.snapshot.BackgroundFileTask;
import io.ngrid.node.loop.status.MembershipWarning;
import io.ngrid.node.loop.status.StatusBuilder;
import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.ClientResponse;
import io.ngrid.spi.message.FormationNotice;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.replication.FormationEvent;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.IncomingSnapshot;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.spi.transport.LocalIdentity;
import io.ngrid.spi.transport.Peer;
import io.ngrid.spi.transport.Refusal;
import io.ngrid.spi.transport.Transport;
import io.ngrid.spi.transport.TransportListener;
import io.ngrid.spi.transport.TransportOptions;
import io.ngrid.spi.view.NodeStatus;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A whole node on its event loop: storage, transport, formation, the replicated group, and the proxy of its callers. All
 * fields without {@code volatile} belong to the event loop. Where it is in its life: {@link NodeLifecycle}.
 *
 * <p>Long, as the one place that knows all of these parts: what comes from any of them is handed on from here.
 */
public final class NodeEngine implements EventLoopClient.Inbox {
    private static final Logger LOG = LoggerFactory.getLogger(NodeEngine.class);
    private static final long RETRY_NANOS = 5_000_000L;
    private static final int MAX_ROUNDS = 64;

    /** So long {@link #close} waits for a successor and for answers to writes. */
    private static final long CLOSE_NANOS = 2_000_000_000L;

    /** Hears of changes, on the callback lane. */
    public interface Listener {
        /** State, leader, epoch, or the set of queues and maps changed. */
        void changed();
    }

    private final NGridConfig config;
    private final NodeDependencies seams;
    private final Lane loop;
    private final Lane callback;
    private final MapWatch watch;
    private final Listener listener;
    private final Here here = new Here();
    private final Connections connections = new Connections();
    private final NodeLifecycle life = new NodeLifecycle();
    private final ConfiguredPeers configuredPeers;
    private final InitialVoters initialVoters;
    private final RemovedPeers removedPeers;
    private final FormationDriver forming;
    private final StatusBuilder board;
    private final LeadershipTransferTracker succession;
    private final UpgradeCoordinator upgrades;
    private final MembershipController changes;
    private final HandshakeIdentity identity;
    private final RefillPolicy refill;
    private final Suspension suspension;
    private final QuorumLossAnalyzer lost;
    private final NodeOperations operations;
    private final CountDownLatch answered = new CountDownLatch(1);

    private @Nullable Storage storage;
    private final PeerPayloadDecoder bodies;
    private volatile @Nullable Transport transport;
    private @Nullable ReplicatedGroup group;
    private @Nullable ProxyLink link;
    private boolean retired;

    private volatile @Nullable GridState applied;
    private volatile int level = GridClient.UNKNOWN;
    private volatile @Nullable NodeStatus status;
    private volatile String distrusted = "";

    /**
     * Makes a node; {@link #start} starts it.
     *
     * @param config its settings
     * @param seams its parts
     * @param listener hears of changes
     */
    public NodeEngine(NGridConfig config, NodeDependencies seams, Listener listener) {
        this.config = config;
        this.seams = seams;
        this.listener = listener;
        this.configuredPeers = new ConfiguredPeers(config);
        this.initialVoters = new InitialVoters(config, configuredPeers);
        this.board = new StatusBuilder(
                config,
                new MembershipWarning(config, configuredPeers, connections),
                seams.lanes().nanoTime());
        this.identity = new HandshakeIdentity(seams.knownLevel());
        this.bodies = new PeerPayloadDecoder(config.nodeId());
        this.refill = new RefillPolicy(seams.lanes().nanoTime());
        this.suspension = new Suspension(config.nodeId());
        this.lost = new QuorumLossAnalyzer(
                board.peers, config.electionTimeout().toNanos(), seams.lanes().nanoTime());
        this.succession = new LeadershipTransferTracker(
                config.nodeId(), config.electionTimeout().toNanos());
        this.removedPeers = new RemovedPeers(here, config.electionTimeout().toNanos());
        this.forming = new FormationDriver(config, here, this::adopt);
        this.watch = new MapWatch(config.nodeId());
        this.callback = seams.lanes()
                .start(
                        "completion",
                        now -> Long.MAX_VALUE,
                        e -> LOG.error("a call could not be completed", Printable.trace(e)));
        // At once: a promise whose write has failed must not be acted upon by the next task [E1].
        try {
            this.loop = seams.lanes().start("loop", this::tick, this::handleFailure);
        } catch (UnfinishedException e) {
            callback.stop();
            throw e;
        }
        this.changes =
                new MembershipController(config, initialVoters, seams.lanes().nanoTime());
        this.upgrades = new UpgradeCoordinator(
                config.nodeId(),
                seams.knownLevel(),
                config.upgradeSettle().toNanos(),
                seams.lanes().nanoTime());
        this.operations = new NodeOperations(
                new Self(),
                here,
                loop,
                succession,
                upgrades,
                changes,
                lost,
                new BackgroundFileTask(seams.lanes(), loop),
                new BackgroundFileTask(seams.lanes(), loop, "backup", "a backup is being written"));
    }

    // ---- start and stop

    /**
     * Opens storage and port on the event loop.
     *
     * @param done told, on the event loop, that it is open, or why not; then everything is closed again
     */
    public void start(Consumer<@Nullable RuntimeException> done) {
        loop.execute(() -> {
            RuntimeException failure = null;
            try {
                open();
            } catch (Throwable e) { // an Error too, as of a class that is missing: somebody waits to be told
                failure = e instanceof RuntimeException known
                        ? known
                        : new IllegalStateException("node " + config.nodeId() + " could not start: " + e, e);
                release();
                life.close("could not start: " + e.getMessage());
            }
            publish(here.now());
            done.accept(failure);
        });
    }

    private void open() {
        long now = here.now();
        Storage opened;
        try {
            opened = seams.storage()
                    .open(
                            seams.disk().open(),
                            StorageOptions.of(config.nodeId(), config.durability())
                                    .withKnownLevel(seams.knownLevel()),
                            seams.random());
        } catch (IOException e) {
            throw new ConfigurationException(
                    "data.directory = " + config.dataDirectory() + " cannot be used: " + e.getMessage(), e);
        } catch (CorruptionException e) { // its own identity: it cannot even say who it was
            throw new ConfigurationException(NodeLifecycle.reason(e, config), e);
        }
        storage = opened;
        identity.opened(opened.identity());
        link = new ProxyLink(here, callback, opened.identity().start());
        if (opened.identity().cluster() != null) {
            openMember(opened, now);
        }
        Transport started = seams.transport()
                .create(
                        new TransportOptions(
                                config.cluster(),
                                config.nodeId(),
                                config.host(),
                                config.port(),
                                config.peers(),
                                identity::get,
                                config.electionTimeout().toNanos(),
                                TransportOptions.DEFAULT_MAX_FRAME_BYTES,
                                TransportOptions.DEFAULT_MAX_OUTBOUND_BYTES,
                                config.tls(),
                                config.insecure()),
                        new Inbound());
        transport = started;
        try {
            if (loop.canServe()) {
                loop.serve(started.startOnCurrentThread());
            } else {
                started.start();
            }
        } catch (IOException e) {
            throw new ConfigurationException(String.valueOf(e.getMessage()), e);
        }
        board.listening(started.port(), started::failedHandshakes);
        life.opened();
        if (life.isOpen()) {
            forming.start(seams, formedBy());
        }
    }

    private @Nullable LogEntry formedBy() {
        return group == null ? null : group.formationEntry();
    }

    private void openMember(Storage opened, long now) {
        try {
            GroupBootstrap start = GroupBootstrap.recover(opened, config);
            if (start.dropsProvisional()) {
                LOG.warn(
                        "node={} drops its provisional one-node cluster {}, which held nothing, because it was given peers",
                        config.nodeId(),
                        opened.identity().cluster());
                opened.dropCluster();
                forgetCluster(opened);
            } else {
                join(start, now);
            }
        } catch (CorruptionException e) {
            if (!life.isOpen() && !GroupBootstrap.hasPeers(config)) { // no peer to refill from [D2]
                throw new ConfigurationException(NodeLifecycle.reason(e, config), e);
            }
            degrade(e);
        }
    }

    private void join(GroupBootstrap start, long now) {
        GroupLanes.Factory lanes = GroupLanes.on(loop, seams.lanes(), this::failed);
        Member self = here.self();
        identity.recovered(start.provisional());
        ReplicatedGroup joined;
        try {
            joined = new ReplicatedGroup(
                    self,
                    start.group(),
                    seams.election().create(start.electionOptions(self, config), seams.random(), now),
                    seams.replication()
                            .create(
                                    start.replicationOptions(self, config),
                                    start.group().log(),
                                    now),
                    start.state(),
                    lanes,
                    config,
                    new GroupHost(),
                    Objects.requireNonNull(link),
                    seams.random()::nextLong,
                    start.timeOptions(config, seams.wallClock()),
                    now);
        } catch (UnfinishedException e) {
            start.group().close();
            throw e;
        }
        group = joined;
        if (applied == null) {
            watch.stateReplaced(start.state());
        } else {
            watch.reopened(start.state());
        }
        // Before anything is applied, the level is that of the entry which formed the cluster.
        advance(start.state(), start.applied().level());
        joined.start();
        connections.members().forEach(member -> joined.connected(member, now));
    }

    /** A reopened group replays its log from the checkpoint, but local reads must not go back in time. */
    private void advance(GridState state, int stateLevel) {
        GridState before = applied;
        if (before == null || state.appliedIndex() >= before.appliedIndex()) {
            applied = state;
            level = stateLevel;
            identity.applied(state);
        }
    }

    /** As if the node had been started with the snapshot in its directory. */
    private void install(ReplicatedGroup present, IncomingSnapshot snapshot) {
        LOG.info(
                "state=installing_snapshot node={} index={} applied={}",
                config.nodeId(),
                snapshot.index(),
                present.state().appliedIndex());
        group = null;
        try {
            present.install(snapshot);
        } catch (UnfinishedException e) { // it is as it was; the leader will send it again
            LOG.warn("state=snapshot_failed node={} reason=\"{}\"", config.nodeId(), e.getMessage());
        }
        reconnect();
        openMember(Objects.requireNonNull(storage), here.now());
    }

    /** Closes all connections, so that every handshake is repeated. */
    private void reconnect() {
        if (transport != null) {
            board.reconnecting(here.now());
            transport.reconnect();
        }
    }

    private void adopt(LogEntry entry) {
        Storage opened = Objects.requireNonNull(storage);
        Configuration configuration = Configuration.decode(entry.payload());
        LOG.info(
                "formed node={} cluster={} voters={} replication.quorum={}",
                config.nodeId(),
                configuration.cluster(),
                configuration.voters(),
                configuration.quorums().replication());
        life.adopted();
        opened.raise(configuration.level());
        Group formed = opened.form(entry, configuration.cluster());
        // A node without a cluster accepts any handshake. Nodes that did not form this cluster may belong to another
        // one [M1].
        boolean unverified =
                !configuration.isVoter(here.self()) || !configuration.voters().containsAll(connections.members());
        if (unverified) {
            connections.members().forEach(connections::disconnected);
        }
        join(GroupBootstrap.fresh(formed, configuration), here.now());
        if (unverified) {
            reconnect();
        }
    }

    /**
     * Ends everything: first the leadership, which another node takes over [E6], and the calls that cannot have taken effect;
     * then, when the others are answered or two seconds have passed (at once if the thread is interrupted), the node. Returns
     * when all lanes have ended. Not on the event loop.
     */
    public void close() {
        boolean interrupted = false;
        if (retire()) {
            try {
                answered.await(CLOSE_NANOS, TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        CountDownLatch done = new CountDownLatch(1);
        boolean open = loop.execute(() -> {
            try {
                life.close("closed");
                if (link != null) {
                    link.proxy().close(here.now());
                }
            } finally {
                try {
                    release();
                    publish(here.now());
                } finally {
                    done.countDown();
                }
            }
        });
        while (open) { // otherwise it has been closed before
            try {
                done.await();
                break;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        loop.stop();
        watch.close();
        callback.stop();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Begins to close: if this node leads, it hands over first [E6], and serves its callers meanwhile; then the calls end that
     * cannot have taken effect, and all later ones. {@link #close} begins with this. Any thread.
     *
     * @return false if the node is closed
     */
    public boolean retire() {
        return loop.execute(() -> succession.beginShutdown(group, here.now()));
    }

    private void release() {
        suspension.end();
        operations.close();
        Transport openTransport = transport;
        ReplicatedGroup openGroup = group;
        Storage openStorage = storage;
        transport = null;
        group = null;
        storage = null;
        if (openTransport != null) {
            release("transport", openTransport::close);
            if (loop.canServe()) {
                loop.serve(null);
            }
        }
        if (openGroup != null) {
            release("group", openGroup::close);
        }
        if (openStorage != null) {
            release("storage", openStorage::close);
        }
    }

    /** One that cannot be closed keeps nobody waiting, and no other open. */
    private void release(String what, Runnable close) {
        try {
            close.run();
        } catch (RuntimeException | LinkageError e) {
            LOG.error("node={} could not close its {}", config.nodeId(), what, e);
        }
    }

    // ---- one turn of the event loop

    private long tick(long now) {
        try {
            return Math.min(turns(now), suspension.tick(loop, now));
        } finally {
            if (link != null) {
                link.completeCalls();
            }
        }
    }

    private long turns(long now) {
        long next = turn(now);
        succession.tick(group, now);
        if (!retired && succession.isReadyToClose(group)) {
            retired = true;
            if (link != null) {
                link.proxy().retire(now);
            }
            next = turn(now);
        }
        if (retired && (link == null || link.proxy().pendingCount() == 0)) {
            answered.countDown();
        }
        return next;
    }

    private long turn(long now) {
        ProxyLink proxies = link;
        if (storage == null || proxies == null) {
            return Long.MAX_VALUE;
        }
        LocalIdentity mine = identity.get();
        if (mine.removed().contains(here.self()) && (group == null || group.leadership() == null)) {
            removed(Refusal.removed(config.nodeId().value()));
        }
        forming.admits(mine.provisional() || group == null ? 0 : mine.level());
        long next = forming.tick(now);
        NodeState state = nodeState();
        boolean inService = state != NodeState.DEGRADED && state != NodeState.REFUSED;
        proxies.updateLeader(leader(), group == null ? 0 : group.epoch(), reason(), inService, now);
        try {
            if (group != null) {
                next = Math.min(next, group.tick(now));
                upgrades.tick(group, connections, now);
                changes.tick(group, connections, now);
            }
        } finally { // callers' time is up, whatever fails
            if (proxies.proxy().nextTickNanos() - now <= 0) {
                proxies.proxy().tick(now);
            }
        }
        for (int i = 0; i < MAX_ROUNDS && (i == 0 || proxies.hasLocalWork()); i++) {
            proxies.drain();
            if (group != null) {
                group.endTurn(now);
            }
        }
        proxies.flush();
        removedPeers.tick(mine.removed(), leader(), now);
        next = Math.min(next, proxies.proxy().nextTickNanos());
        if (proxies.isBackpressured()) {
            next = Math.min(next, now + RETRY_NANOS);
        }
        if (proxies.hasLocalWork()) {
            next = now;
        }
        GridState known = applied;
        next = Math.min(next, operations.tick(known == null ? 0 : known.appliedIndex(), now));
        if (board.isDue(now, nodeState(), group, applied, proxies.proxy().pendingCount())) {
            publish(now);
        }
        return Math.min(next, board.deadlineNanos());
    }

    /** This node was removed: it serves no calls, not even local reads, and ignores the cluster's messages [M5]. */
    private void removed(String reason) {
        if (life.removed(reason)) {
            LOG.warn("state=removed node={}", config.nodeId());
            distrusted = reason;
        }
    }

    private @Nullable NodeId leader() {
        return group == null || life.isDegraded() || life.isRemoved() ? null : group.leader();
    }

    private void failed(Throwable e) {
        loop.execute(() -> handleFailure(e));
    }

    private void handleFailure(Throwable e) {
        if (e instanceof UnfinishedException shortage && life.isOpen()) {
            suspend(shortage, this::reopen);
        } else {
            degrade(e);
        }
    }

    /** Closes the group until a step succeeds [D3]. */
    private void suspend(UnfinishedException cause, Runnable step) {
        suspension.begin(cause, step, here.now());
        forming.stop();
        ReplicatedGroup interrupted = group;
        group = null;
        if (interrupted != null) {
            try {
                interrupted.abandon();
            } catch (RuntimeException e) {
                handleFailure(e);
            }
            reconnect();
        }
    }

    private void reopen() {
        Storage opened = Objects.requireNonNull(storage);
        if (opened.identity().cluster() != null) {
            openMember(opened, here.now());
        } else {
            forgetCluster(opened);
        }
        if (life.isOpen()) {
            forming.start(seams, formedBy());
        }
        // The new cores have missed the first messages of each connection.
        reconnect();
    }

    private void degrade(Throwable e) {
        if (!life.isDegraded()) {
            refill.failed(e);
        }
        degrade(NodeLifecycle.reason(e, config), e);
    }

    /** Stops voting, acknowledging and leading, but stays up to say why [D1], [R6]. */
    private void degrade(String reason, @Nullable Throwable cause) {
        suspension.end();
        if (life.degrade(reason)) {
            LOG.error(
                    "state=degraded node={} reason={}",
                    config.nodeId(),
                    reason,
                    cause == null ? null : Printable.trace(cause));
            forming.stop();
        } else {
            LOG.debug("another failure of a degraded or closed node: {}", reason, cause);
        }
        if (group != null) {
            group.degrade(here.now());
        }
    }

    private void publish(long now) {
        if (!identity.isKnown()) {
            return; // it could not even open its storage
        }
        ReplicatedGroup present = group;
        NodeStatus old = status;
        NodeStatus next = board.build(
                now,
                nodeState(),
                reason(),
                identity.get(),
                present,
                transport == null ? List.of() : transport.peers(),
                link == null ? null : link.proxy(),
                applied);
        status = next;
        if (old == null || StatusBuilder.isSignificantChange(old, next)) {
            callback.execute(listener::changed);
        }
    }

    private NodeState nodeState() {
        return suspension.isActive() ? NodeState.STARTING : life.state(config.nodeId(), forming, group);
    }

    private String reason() {
        return suspension.isActive() ? suspension.reason() : life.reason(config.nodeId(), forming, group);
    }

    // ---- what comes from peers

    private final class Inbound implements TransportListener {
        @Override
        public void connected(Peer peer) {
            loop.execute(() -> {
                ClusterId own = identity.get().cluster();
                if (transport != null && own != null && peer.cluster() != null && !own.equals(peer.cluster())) {
                    transport.disconnect(peer.member()); // this node has joined its cluster during the handshake
                    return;
                }
                connections.connected(peer.member());
                board.peers.connected(peer.member());
                upgrades.connected(peer, here.now());
                changes.onConnectionChange(peer.member(), here.now());
                life.connected();
                forming.handle(new FormationEvent.Connected(peer));
                if (group != null) {
                    group.connected(peer.member(), here.now());
                }
                dropOlderVersions(); // the level may have risen during the handshake
            });
        }

        @Override
        public void disconnected(Member peer) {
            loop.execute(() -> {
                connections.disconnected(peer);
                board.peers.disconnected(peer);
                changes.onConnectionChange(peer, here.now());
                if (link != null) {
                    link.disconnected(peer);
                }
                forming.handle(new FormationEvent.Disconnected(peer));
                if (group != null) {
                    group.disconnected(peer, here.now());
                }
            });
        }

        @Override
        public void received(Member from, Message message) {
            loop.execute(() -> handle(from, message, here.now()));
        }

        @Override
        public void resolved(io.ngrid.api.PeerAddress address, Member member) {
            loop.execute(() -> {
                configuredPeers.resolved(address, member);
                forming.handle(new FormationEvent.Resolved(address, member));
            });
        }

        @Override
        public void refused(Refusal refused) {
            loop.execute(() -> handle(refused));
        }
    }

    /** What is in the log must not reach a node that does not know it: handshakes refuse it from now on [U1]. */
    private void dropOlderVersions() {
        if (upgrades.hasPeerBelow(identity.get().level(), connections)) {
            reconnect();
        }
    }

    private void handle(Member from, Message message, long now) {
        if (!connections.isConnected(from) || (life.isRemoved() && !(message instanceof ClientResponse))) {
            return;
        }
        if (message instanceof Heartbeat beat) {
            board.peers.onHeartbeat(from, beat, now);
            initialVoters.onHeartbeat(from, beat);
        }
        if (message instanceof FormationNotice notice) {
            if (refill.tryStart(notice, identity.get().storage())) {
                beginAnew(from);
                return;
            }
            LogEntry entry = notice.entry();
            if (entry == null || bodies.decode(from, entry.payload(), Configuration::decode, now) != null) {
                forming.handle(new FormationEvent.Received(from, notice));
            }
        } else if (life.isDegraded() && !(message instanceof ClientResponse)) {
            FormationNotice question = refill.probe(from, message, now);
            if (question != null && transport != null) {
                transport.send(from.node(), question);
            }
            return; // neither votes nor acknowledges [D1]
        } else if (message instanceof ClientRequest request && link != null) {
            List<Request> decoded = bodies.decode(from, request.body(), ClientCodec::decodeRequests, now);
            if (decoded != null) {
                for (Request each : decoded) {
                    link.handleRequest(from, each);
                }
            }
        } else if (message instanceof ClientResponse response && link != null) {
            List<Response> decoded = bodies.decode(from, response.body(), ClientCodec::decodeResponses, now);
            if (decoded != null) {
                decoded.forEach(link::handleResponse);
            }
        } else if (group != null) {
            group.received(from, message, now);
        }
    }

    private void handle(Refusal refused) {
        LocalIdentity mine = identity.get();
        if (refused.kind() == Refusal.Kind.REMOVED) {
            removed(refused.message());
            return;
        }
        configuredPeers.refused(refused, here.now());
        boolean byCluster = refused.kind() == Refusal.Kind.UNKNOWN_STORAGE && mine.cluster() == null; // [M4]
        life.refused(refused.message(), byCluster); // the transport has logged it
        boolean namesMe = refused.voters().contains(config.nodeId());
        if (refused.kind() == Refusal.Kind.CLUSTER_ID && namesMe && mine.provisional() && storage != null) {
            LOG.warn(
                    "node={} drops its provisional one-node cluster {}, which held nothing: cluster {} names it",
                    config.nodeId(),
                    mine.cluster(),
                    refused.cluster());
            forming.awaitClusterAt(refused.address());
            drop(storage);
        }
    }

    /** The cluster works without this node, whose files are damaged: it forgets them, and gets everything from the others [D2]. */
    private void beginAnew(Member leader) {
        LOG.warn(
                "state=refilling node={} leader={}: the old files are deleted, the others have everything",
                config.nodeId(),
                leader);
        drop(Objects.requireNonNull(storage));
        life.reset();
    }

    private void drop(Storage opened) {
        suspension.end();
        try {
            dropNow(opened);
        } catch (UnfinishedException e) {
            suspend(e, () -> dropNow(opened));
        }
    }

    private void forgetCluster(Storage opened) {
        identity.opened(opened.identity());
        applied = null;
        level = GridClient.UNKNOWN;
    }

    private void dropNow(Storage opened) {
        if (group != null) {
            group.close();
            group = null;
        }
        opened.dropCluster();
        forgetCluster(opened);
        forming.start(seams, null);
        reconnect();
    }

    // ---- the group's surroundings

    private final class GroupHost implements ReplicatedGroup.Host {
        @Override
        public void send(NodeId to, Message message) {
            if (transport != null) {
                transport.send(to, message);
            }
        }

        @Override
        public void changed(GridState state, List<MapChange> changes) {
            watch.applied(state, changes);
        }

        @Override
        public void configured(Configuration configuration) {
            identity.configured(configuration, here.self());
            if (storage != null) {
                storage.raise(configuration.level()); // a snapshot may have brought it
            }
            dropOlderVersions();
        }

        /** Before anything of the level is on disk, older versions must refuse the directory [U1]. */
        @Override
        public void configuring(Configuration configuration) {
            Objects.requireNonNull(storage).raise(configuration.level());
        }

        @Override
        public void install(IncomingSnapshot snapshot) {
            ReplicatedGroup present = group;
            if (present != null && present.acceptSnapshot(snapshot)) {
                NodeEngine.this.install(present, snapshot);
            }
        }

        @Override
        public void transferFailed(String reason) {
            succession.failed(reason);
        }

        @Override
        public void diverged(String reason) {
            if (life.isOpen()) {
                distrusted = reason;
                degrade(reason, null);
            }
        }

        @Override
        public void rollbackDetected(String reason) {
            refill.request();
            degrade(reason, null);
        }

        @Override
        public void truncationVetoed(String reason) {
            degrade(reason, null);
        }

        @Override
        public void divided(String reason) {
            if (reason.isEmpty()) {
                LOG.info("state=agreed node={} was={}", config.nodeId(), distrusted);
            } else {
                LOG.error("state=divided node={} reason={}", config.nodeId(), reason);
            }
            distrusted = reason;
        }

        @Override
        public boolean isAwaited(Applier.AppliedCommand command) {
            return link != null && link.proxy().awaits(command.entry().payload());
        }

        @Override
        public void complete(Applier.AppliedCommand command) {
            if (link != null) {
                link.proxy().onApplied(command.entry().payload(), command.outcome(), here.now());
            }
        }

        @Override
        public void applied(GridState state) {
            advance(state, state.level());
        }
    }

    // ---- what others see; any thread

    @Override
    public boolean submit(PendingCall<?> operation) {
        return loop.execute(() -> Objects.requireNonNull(link).proxy().submit(operation, here.now()));
    }

    @Override
    public void cancel(PendingCall<?> operation) {
        loop.execute(() -> Objects.requireNonNull(link).proxy().cancel(operation, here.now()));
    }

    @Override
    public String olderNodes() {
        return upgrades.olderNodes();
    }

    /**
     * Tells listeners what this node applies to maps. Any thread.
     *
     * @return the watch
     */
    public MapWatch watch() {
        return watch;
    }

    /**
     * Runs something on the callback lane. Any thread.
     *
     * @param task what to run
     */
    public void onCallback(Runnable task) {
        callback.execute(task);
    }

    @Override
    public @Nullable GridState state() {
        return applied;
    }

    @Override
    public int level() {
        return level;
    }

    /**
     * Why the state applied here is not to be believed [R6]. Any thread.
     *
     * @return one sentence, empty if it is
     */
    public String distrusted() {
        return distrusted;
    }

    /** Why the TLS files on disk are not in use; empty if they are. Any thread. */
    public String refusedCredentials() {
        Transport current = transport;
        return current == null ? "" : current.refusedCredentials();
    }

    /**
     * The status published last, or null before the first. Any thread.
     *
     * @return the status
     */
    public @Nullable NodeStatus status() {
        return status;
    }

    /**
     * What operators and tools ask of this node. Any thread.
     *
     * @return the operations
     */
    public NodeOperations operations() {
        return operations;
    }

    private final class Self implements NodeOperations.Host {
        @Override
        public NodeId id() {
            return config.nodeId();
        }

        @Override
        public @Nullable Storage storage() {
            return storage;
        }

        @Override
        public boolean isDegraded() {
            return life.isDegraded();
        }

        @Override
        public NodeState state() {
            return nodeState();
        }

        @Override
        public String reason() {
            return NodeEngine.this.reason();
        }

        @Override
        public NodeStatus status() {
            publish(here.now());
            return Objects.requireNonNull(status);
        }
    }

    private final class Here implements NodeContext {
        @Override
        public Member self() {
            return new Member(config.nodeId(), identity.get().storage());
        }

        @Override
        public @Nullable Transport transport() {
            return transport;
        }

        @Override
        public @Nullable ReplicatedGroup group() {
            return group;
        }

        @Override
        public Connections connections() {
            return connections;
        }

        @Override
        public UUID newUuid() {
            return new UUID(seams.random().nextLong(), seams.random().nextLong());
        }

        @Override
        public long now() {
            return seams.lanes().nanoTime();
        }
    }
}
