package io.ngrid.node;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.backup.Recovery;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.lanes.Lanes;
import io.ngrid.node.loop.lanes.ThreadLanes;
import io.ngrid.node.settings.NodeSettings;
import io.ngrid.node.settings.StartChecks;
import io.ngrid.spi.election.ElectionFactory;
import io.ngrid.spi.replication.ReplicationFactory;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.transport.TransportFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.util.ServiceLoader;

/** Starts nodes in plain Java, without OSGi. */
public final class NGridNodes {
    private NGridNodes() {}

    /**
     * Validates a configuration for this machine without opening anything. {@code start} performs the same checks.
     *
     * @param config the configuration
     * @throws ConfigurationException if the node would listen on a non-loopback address with neither
     *     {@linkplain NGridConfig#tls TLS} nor {@link NGridConfig#insecure} set, or if an
     *     {@linkplain NGridConfig#options option} is invalid
     */
    public static void check(NGridConfig config) {
        NodeSettings.checkOptions(config);
        if (config.insecure() || config.tls().isOn()) {
            return;
        }
        try {
            if (InetAddress.getByName(config.host()).isLoopbackAddress()) {
                return;
            }
        } catch (UnknownHostException e) {
            throw new ConfigurationException(
                    "host = " + config.host() + " is not allowed: a host name or address that this machine knows", e);
        }
        throw new ConfigurationException("host = " + config.host()
                + " is not allowed: a loopback address such as 127.0.0.1, or any address with TLS (tls.certificate, tls.key and"
                + " tls.trusted), or with insecure = true (the traffic is not protected: on a trusted network only)");
    }

    /**
     * Starts a node with the implementations found on the class path. Returns once its storage is open and its port is
     * bound. The cluster may form later; operations on queues and maps wait until it has.
     *
     * @param config the configuration
     * @return the node, which the caller must close
     * @throws ConfigurationException if the node cannot start with this configuration: the address requires TLS, the
     *     port is in use, or the data directory is unusable, belongs to another node, or is neither set nor present
     * @throws io.ngrid.spi.storage.StorageException if the storage cannot be read or written
     */
    public static NGridNode start(NGridConfig config) {
        return start(config, new ThreadLanes(config.nodeId()));
    }

    /** Starts a node on the given lanes, so that tests can observe them. */
    static NGridNode start(NGridConfig config, Lanes lanes) {
        return start(
                config,
                lanes,
                loadService(TransportFactory.class),
                loadService(ElectionFactory.class),
                loadService(ReplicationFactory.class),
                loadService(StorageFactory.class));
    }

    /**
     * Starts a node with the given implementations.
     *
     * @param config the configuration
     * @param transport creates the transport
     * @param election creates the election core
     * @param replication creates the replication and formation cores
     * @param storage opens the storage
     * @return the node, which also implements {@link io.ngrid.spi.view.NodeView}
     * @throws ConfigurationException see {@link #start(NGridConfig)}
     */
    public static NGridNode start(
            NGridConfig config,
            TransportFactory transport,
            ElectionFactory election,
            ReplicationFactory replication,
            StorageFactory storage) {
        return start(config, new ThreadLanes(config.nodeId()), transport, election, replication, storage);
    }

    private static NGridNode start(
            NGridConfig config,
            Lanes lanes,
            TransportFactory transport,
            ElectionFactory election,
            ReplicationFactory replication,
            StorageFactory storage) {
        check(config);
        StartChecks.requireDirectory(
                config, "add .dataDirectory(Path.of(\"/var/lib/ngrid\")) to NGridConfig.builder()");
        StartChecks.checkBackupCron(config);
        SecureRandom random = new SecureRandom();
        NodeDependencies dependencies = new NodeDependencies(
                transport,
                election,
                replication,
                storage,
                () -> Recovery.openDisk(storage, config.dataDirectory(), random),
                lanes,
                random);
        RunningNode node = new RunningNode(config, dependencies);
        node.start();
        return node;
    }

    static <T> T loadService(Class<T> type) {
        return ServiceLoader.load(type, NGridNodes.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new ConfigurationException("no " + type.getName()
                        + " on the class path: add the bundles transport, election, replication and nqueue-storage"));
    }
}
