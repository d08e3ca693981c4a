package io.ngrid.jmx;

import io.ngrid.api.ClientGateway;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.management.jmx.NodeBeans;
import io.ngrid.management.jmx.ServerRegistry;
import io.ngrid.management.service.ManagementService;
import io.ngrid.metrics.Exposition;
import io.ngrid.spi.admin.Management;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.NodeAdmin;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import javax.management.MBeanServer;
import org.jspecify.annotations.Nullable;

/**
 * The MBeans and metrics of a node in plain Java. They exist until the node or this object is closed. Thread-safe.
 *
 * <pre>{@code
 * NGridNode node = NGridNodes.start(config);
 * NGridManagement management = NGridManagement.start(node);
 * }</pre>
 *
 * @since 1.11
 */
public final class NGridManagement implements AutoCloseable {
    /** The HTTP content type of {@link #metrics}. */
    public static final String METRICS_CONTENT_TYPE = Exposition.CONTENT_TYPE;

    /** Makes the check for a node's name and its registration one step. */
    private static final Object LIFE_CYCLE = new Object();

    private final NodeAdmin node;
    private final MBeanServer server;

    // Set and cleared under LIFE_CYCLE.
    private volatile @Nullable ManagementService service;
    private @Nullable NodeBeans beans;

    private NGridManagement(NodeAdmin node, MBeanServer server) {
        this.node = node;
        this.server = server;
    }

    /**
     * Registers the MBeans of a node with the platform's MBean server. Needs no quorum.
     *
     * @param node a node that NGrid has provided
     * @return the management, which closing the node also closes
     * @throws ConfigurationException if the node is managed already, or if a node with the same ID has its MBeans in that server
     * @throws NodeClosedException if the node is closed
     */
    public static NGridManagement start(NGridNode node) {
        return start(node, ManagementFactory.getPlatformMBeanServer());
    }

    /**
     * Like {@link #start(NGridNode)}, with another MBean server.
     *
     * @param node a node that NGrid has provided
     * @param server the server, which may be one that no connector exposes
     * @return the management, which closing the node also closes
     */
    public static NGridManagement start(NGridNode node, MBeanServer server) {
        if (!(node instanceof NodeAdmin admin)) {
            throw new IllegalArgumentException(
                    "the node must be one that NGridNodes.start has returned, not a wrapper or mock: "
                            + node.getClass().getName());
        }
        NGridManagement management = new NGridManagement(admin, server);
        synchronized (LIFE_CYCLE) {
            management.open();
        }
        return management;
    }

    private void open() {
        String id = node.status().node().value();
        if (server.isRegistered(NodeBeans.nameOfNode(id))) {
            throw new ConfigurationException(
                    "the MBeans of a node " + id
                            + " are registered already: manage each node only once, and give nodes with the same ID different MBean servers");
        }
        if (!node.attach(this::close)) {
            throw new ConfigurationException("node " + id + " is managed already: close its NGridManagement first");
        }
        try {
            ManagementService started = new ManagementService(node);
            service = started;
            ServerRegistry registry = new ServerRegistry(server);
            NodeBeans registered = new NodeBeans(started, registry, registry);
            beans = registered;
            registered.refresh();
            registered.start();
        } catch (RuntimeException | Error e) {
            release();
            throw e;
        }
    }

    /**
     * Adds an AMQP server of this node, with its connections, to the MBeans, findings and metrics.
     *
     * @param gateway the result of {@code AmqpServers.start}
     * @throws NodeClosedException if this object is closed
     */
    public void addServer(ClientGateway gateway) {
        requireOpen().addGateway(gateway, "");
    }

    /**
     * Removes a server that {@link #addServer} has added. Call it if you close that server before the node.
     *
     * @param gateway the server
     */
    public void removeServer(ClientGateway gateway) {
        ManagementService current = service;
        if (current != null) {
            current.removeGateway(gateway);
        }
    }

    /**
     * Returns all metrics in Prometheus's text format. Does not wait for the node or a quorum.
     *
     * @return the text, which has only {@code ngrid_node_running 0} once this object is closed
     */
    public String metrics() {
        ManagementService current = service;
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            Exposition.write(current == null ? null : current.monitoring(), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    /**
     * For NGrid's Spring Boot starter. Its result is not part of the API, and can change in any release.
     *
     * @hidden
     */
    public Monitoring monitoring() {
        return requireOpen().monitoring();
    }

    /**
     * For NGrid's Spring Boot starter; empty once this object is closed. Its result is not part of the API, and can change in any release.
     *
     * @hidden
     */
    public Optional<Management> service() {
        return Optional.ofNullable(service);
    }

    private ManagementService requireOpen() {
        ManagementService current = service;
        if (current == null) {
            throw new NodeClosedException("the management of this node is closed");
        }
        return current;
    }

    /** Unregisters all MBeans of the node, and stops the threads of the management. The node keeps running. */
    @Override
    public void close() {
        synchronized (LIFE_CYCLE) {
            if (service != null) {
                release();
            }
        }
    }

    private void release() {
        NodeBeans registered = beans;
        ManagementService started = service;
        beans = null;
        service = null;
        if (registered != null) {
            registered.close();
        }
        if (started != null) {
            started.close();
        }
        node.detach();
    }
}
