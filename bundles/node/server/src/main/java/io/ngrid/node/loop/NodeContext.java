package io.ngrid.node.loop;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.node.client.session.BacklogLimit;
import io.ngrid.node.client.session.ClientProxy;
import io.ngrid.node.client.session.FlowLimits;
import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.membership.LeadershipTransferTracker;
import io.ngrid.node.loop.membership.MembershipController;
import io.ngrid.node.loop.membership.UpgradeCoordinator;
import io.ngrid.node.loop.peer.ConfiguredPeers;
import io.ngrid.node.loop.peer.Connections;
import io.ngrid.node.loop.peer.PeerTracker;
import io.ngrid.node.loop.peer.VersionRefusals;
import io.ngrid.node.loop.repair.IntegrityState;
import io.ngrid.node.loop.status.MembershipWarning;
import io.ngrid.node.loop.status.StatusBuilder;
import io.ngrid.node.loop.status.StopCondition;
import io.ngrid.node.metrics.NodeMeters;
import io.ngrid.node.rpc.RelayMessage;
import io.ngrid.node.settings.Backpressure;
import io.ngrid.node.settings.NodeSettings;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.ReplicationRequest;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.spi.transport.Transport;
import io.ngrid.spi.transport.TransportOptions;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts of a node that outlive its group, and its open resources: storage, transport and the current group. Event
 * loop only, except {@link #storage}, {@link #transport} and {@link #published}.
 */
final class NodeContext implements ProxyLink.Host {
    private static final Logger LOG = LoggerFactory.getLogger(NodeContext.class);

    final NGridConfig config;
    final NodeDependencies dependencies;
    final Lane loop;
    final Connections connections = new Connections();
    final PeerTracker peers = new PeerTracker();
    final LearnerNotices learners = new LearnerNotices(this);
    final NodeMeters meters = new NodeMeters();
    final IntegrityState integrity = new IntegrityState();
    final ConfiguredPeers configuredPeers;
    final VersionRefusals versionRefusals = new VersionRefusals();
    final HandshakeIdentity identity;
    final PublishedState published;
    final StatusBuilder status;
    final StopCondition stopCondition;
    final LeadershipTransferTracker transfers;
    final UpgradeCoordinator upgrades;
    final MembershipController membership;
    final RelayTraffic relays;

    /** Receives management messages on the event loop, and must not block. */
    volatile BiConsumer<NodeId, byte[]> management = (from, body) -> {};

    /** Set before the start completes. The storage owns it. */
    volatile @Nullable Disk disk;

    private volatile @Nullable Storage storage;
    private volatile @Nullable Transport transport;
    private @Nullable PeerDispatcher dispatcher;

    /** Once bound, a port that the operating system has chosen stays the same. */
    private int port;

    private List<NodeInfo> remembered = List.of();
    private @Nullable ReplicatedGroup group;
    private volatile @Nullable ProxyLink link;

    NodeContext(NGridConfig config, NodeDependencies dependencies, Lane loop, Runnable notifyListeners) {
        this.config = config;
        this.dependencies = dependencies;
        this.loop = loop;
        port = config.port();
        configuredPeers = new ConfiguredPeers(config);
        identity = new HandshakeIdentity(dependencies.knownLevel());
        published = new PublishedState(config.nodeId(), notifyListeners);
        status = new StatusBuilder(config, peers, new MembershipWarning(config, configuredPeers, connections), now());
        stopCondition = new StopCondition(config, peers, status);
        transfers = new LeadershipTransferTracker(config);
        upgrades = new UpgradeCoordinator(
                config.nodeId(),
                dependencies.knownLevel(),
                config.upgradeSettle().toNanos(),
                connections,
                now());
        membership = new MembershipController(config, configuredPeers, connections, peers, learners::reports, now());
        relays = new RelayTraffic(this, dependencies.limits());
    }

    /** Opens the storage, and creates the client proxy, whose session depends on the storage's start counter. */
    void openStorage(Lane callback) {
        StorageOptions options =
                StorageOptions.of(config.nodeId(), config.durability()).withKnownLevel(dependencies.knownLevel());
        try {
            Disk opened = dependencies.disk().open();
            disk = opened;
            storage = dependencies.storage().open(opened, options, dependencies.random());
        } catch (IOException e) {
            throw new ConfigurationException(
                    "data.directory = " + config.dataDirectory() + " cannot be used: " + e.getMessage(), e);
        } catch (CorruptionException e) { // without its identity file, the node cannot even run degraded
            throw new ConfigurationException(
                    NodeLifecycle.damage(e.getMessage(), config, ConfiguredPeers.hasRemote(config), false), e);
        }
        identity.opened(storage.identity());
        link = new ProxyLink(
                this,
                dependencies.limits(),
                FlowLimits.of(
                        config, dependencies.limits(), NodeSettings.BACKPRESSURE.in(config) != Backpressure.FIXED),
                connections,
                callback,
                storage.identity().start());
    }

    void openTransport(PeerDispatcher listener) {
        dispatcher = listener;
        TransportOptions options = new TransportOptions(
                config.cluster(),
                config.nodeId(),
                config.host(),
                port,
                config.peers(),
                identity::get,
                config.electionTimeout().toNanos(),
                dependencies.limits().frameBytes(),
                dependencies.limits().outboundBytes(),
                config.tls(),
                config.insecure());
        Transport created = dependencies.transport().create(options, listener);
        transport = created;
        try {
            if (loop.canServe()) {
                loop.serve(created.startOnCurrentThread());
            } else {
                created.start();
            }
        } catch (IOException e) {
            throw new ConfigurationException(String.valueOf(e.getMessage()), e);
        }
        port = created.port();
        status.listening(port, created::failedHandshakes);
        created.learn(remembered);
    }

    /** Keeps the addresses, because the transport is replaced after a lack of memory [D5]. */
    void remember(List<NodeInfo> voters) {
        remembered = voters;
        if (transport != null) {
            transport.learn(voters);
        }
    }

    /** Throws the error of a transport that has run out of memory [D5]. */
    void checkTransport() {
        if (dispatcher != null) {
            dispatcher.checkTransport();
        }
    }

    /** Closes a transport that may be half changed, and ignores its remaining events [D5]. May be repeated. */
    void abortTransport() {
        if (dispatcher != null) {
            dispatcher.close();
        }
        Transport open = transport;
        if (open != null) {
            if (loop.canServe()) {
                loop.serve(null);
            }
            status.reconnecting(now());
            open.abort();
            transport = null;
        }
    }

    @Override
    public boolean send(NodeId to, Message message) {
        boolean sent = transport != null && !connections.isClosing(to) && transport.send(to, message);
        if (sent && message instanceof ReplicationRequest request) {
            meters.sent(to, request, this::now);
        }
        return sent;
    }

    @Override
    public void relay(Member relay, RelayMessage.ToRelay message, boolean hasData, Runnable accepted) {
        relays.send(relay, message, hasData, accepted);
    }

    /** Closes a connection. Nothing more is sent on it. */
    void disconnect(Member peer) {
        if (transport != null) {
            connections.closing(peer);
            transport.disconnect(peer);
        }
    }

    /** Closes all connections, so that every handshake is repeated. */
    void reconnect() {
        if (transport != null) {
            status.reconnecting(now());
            transport.reconnect();
        }
    }

    void close() {
        Transport openTransport = transport;
        ReplicatedGroup openGroup = group;
        Storage openStorage = storage;
        transport = null;
        group = null;
        storage = null;
        if (openTransport != null) {
            close("transport", openTransport::close);
            if (loop.canServe()) {
                loop.serve(null);
            }
        }
        if (openGroup != null) {
            close("group", openGroup::saveAndClose);
        }
        if (openStorage != null) {
            close("storage", openStorage::close);
        }
    }

    /** A failure is only logged, so that the remaining resources are closed and the caller does not hang. */
    private void close(String name, Runnable close) {
        try {
            close.run();
        } catch (RuntimeException | LinkageError e) {
            LOG.error("node={} could not close its {}", config.nodeId(), name, e);
        }
    }

    void setGroup(@Nullable ReplicatedGroup next) {
        group = next;
    }

    /** The storage, or null if it is not open. */
    @Nullable
    Storage storage() {
        return storage;
    }

    /** Available once the storage has been opened. It outlives {@link #close}, so that late calls fail cleanly. */
    ProxyLink link() {
        return Objects.requireNonNull(link);
    }

    /** See {@link ClientProxy#backlogLimit}. Any thread. */
    BacklogLimit backlogLimit() {
        ProxyLink opened = link;
        return opened == null ? BacklogLimit.NONE : opened.proxy().backlogLimit();
    }

    /** The proxy for local calls. */
    ClientProxy proxy() {
        return link().proxy();
    }

    @Override
    public Member self() {
        return new Member(config.nodeId(), identity.get().storage());
    }

    @Nullable
    Transport transport() {
        return transport;
    }

    @Override
    public @Nullable ReplicatedGroup group() {
        return group;
    }

    @Override
    public int level() {
        return published.level();
    }

    @Override
    public String olderNodes() {
        return upgrades.olderNodes();
    }

    @Override
    public UUID newUuid() {
        return new UUID(dependencies.random().nextLong(), dependencies.random().nextLong());
    }

    @Override
    public long now() {
        return dependencies.lanes().nanoTime();
    }

    @Override
    public NodeMeters meters() {
        return meters;
    }
}
