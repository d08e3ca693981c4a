package io.ngrid.node.loop;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.node.client.session.ClientProxy;
import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.peer.Connections;
import io.ngrid.node.loop.status.StatusBuilder;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.spi.transport.Transport;
import io.ngrid.spi.transport.TransportListener;
import io.ngrid.spi.transport.TransportOptions;
import java.io.IOException;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens, holds and closes a node's storage, transport and group. Event loop only, except {@link #transport}. */
final class NodeResources implements NodeContext {
    private static final Logger LOG = LoggerFactory.getLogger(NodeResources.class);

    private final NGridConfig config;
    private final NodeDependencies dependencies;
    private final Lane loop;
    private final Connections connections;
    private final StatusBuilder status;
    private final HandshakeIdentity identity;

    private @Nullable Storage storage;
    private volatile @Nullable Transport transport;
    private @Nullable ReplicatedGroup group;
    private @Nullable ProxyLink link;

    NodeResources(
            NGridConfig config,
            NodeDependencies dependencies,
            Lane loop,
            Connections connections,
            StatusBuilder status) {
        this.config = config;
        this.dependencies = dependencies;
        this.loop = loop;
        this.connections = connections;
        this.status = status;
        this.identity = new HandshakeIdentity(dependencies.knownLevel());
    }

    /** Opens the storage, and creates the client proxy, whose session depends on the storage's start counter. */
    void openStorage(Lane callback) {
        StorageOptions options =
                StorageOptions.of(config.nodeId(), config.durability()).withKnownLevel(dependencies.knownLevel());
        try {
            storage = dependencies.storage().open(dependencies.disk().open(), options, dependencies.random());
        } catch (IOException e) {
            throw new ConfigurationException(
                    "data.directory = " + config.dataDirectory() + " cannot be used: " + e.getMessage(), e);
        } catch (CorruptionException e) { // without its identity file, the node cannot even run degraded
            throw new ConfigurationException(NodeLifecycle.reason(e, config), e);
        }
        identity.opened(storage.identity());
        link = new ProxyLink(this, callback, storage.identity().start());
    }

    void openTransport(TransportListener listener) {
        TransportOptions options = new TransportOptions(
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
        status.listening(created.port(), created::failedHandshakes);
    }

    /** Sends a message, or drops it if the transport is not open. */
    void send(NodeId to, Message message) {
        if (transport != null) {
            transport.send(to, message);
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
            close("group", openGroup::close);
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

    /** Null until the storage has been opened. It outlives {@link #close}, so that late calls fail cleanly. */
    @Nullable
    ProxyLink link() {
        return link;
    }

    /** The proxy for local calls. The storage must have been opened. */
    ClientProxy proxy() {
        return Objects.requireNonNull(link).proxy();
    }

    HandshakeIdentity identity() {
        return identity;
    }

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
        return new UUID(dependencies.random().nextLong(), dependencies.random().nextLong());
    }

    @Override
    public long now() {
        return dependencies.lanes().nanoTime();
    }
}
