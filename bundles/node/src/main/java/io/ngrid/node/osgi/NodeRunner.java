package io.ngrid.node.osgi;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Printable;
import io.ngrid.api.consumer.Workers;
import io.ngrid.node.NGridNodes;
import io.ngrid.node.client.ListenerHost;
import io.ngrid.spi.election.ElectionFactory;
import io.ngrid.spi.replication.ReplicationFactory;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.RefusedFiles;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.transport.TransportFactory;
import io.ngrid.spi.view.NodeView;
import java.util.Hashtable;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the container's node. A part that is replaced takes this component with it, and so restarts the node; the services of
 * the queues and maps stay.
 *
 * <p>A node that cannot start is tried again, with growing pauses: a port may be busy for a moment, or a disk not mounted yet.
 */
@Component(service = NodeRunner.class, immediate = true)
public final class NodeRunner {
    private static final Logger LOG = LoggerFactory.getLogger(NodeRunner.class);

    private final BundleContext bundle;
    private final TransportFactory transport;
    private final ElectionFactory election;
    private final ReplicationFactory replication;
    private final StorageFactory storage;
    private final RefusedFiles refused;
    private final Attempts attempts = new Attempts();
    private @Nullable Running running;
    private @Nullable ConfigFile wanted;
    private @Nullable String failure;
    private boolean stopped;

    private record Running(NGridConfig config, NGridNode node, ServiceRegistration<?> registration) {}

    /** Takes the parts that nodes are made of. */
    @Activate
    public NodeRunner(
            BundleContext bundle,
            @Reference TransportFactory transport,
            @Reference ElectionFactory election,
            @Reference ReplicationFactory replication,
            @Reference StorageFactory storage) {
        this.bundle = bundle;
        this.transport = transport;
        this.election = election;
        this.replication = replication;
        this.storage = storage;
        this.refused = new RefusedFiles(bundle);
    }

    /**
     * Starts a node with settings, in place of the running one if they differ from its own. Settings that are not allowed
     * do nothing to a running node; a node that cannot start with them starts with its former ones. If that leaves no node
     * running, it is tried again until there are other settings.
     */
    synchronized void follow(Map<String, ?> properties) {
        if (stopped) {
            return;
        }
        attempts.end();
        ConfigFile file = new ConfigFile(properties);
        wanted = file;
        failure = null;
        Running present = running;
        if (present == null) {
            attempt(file);
        } else {
            change(present, file);
        }
    }

    private void attempt(ConfigFile file) {
        try {
            running = start(NodeSettings.parse(file), file.source());
        } catch (ConfigurationException e) {
            fail(file, e);
            return;
        }
        attempts.end();
        refused.accept(NodeComponent.PID);
        advise(running, file);
    }

    /** Said once for each reason, however often it is tried. */
    private void fail(ConfigFile file, ConfigurationException e) {
        String reason = String.valueOf(e.getMessage());
        if (!reason.equals(failure)) {
            refuse(reason);
            failure = reason;
        }
        if (!(e.getCause() instanceof CorruptionException)) { // that does not mend itself
            attempts.again(() -> retry(file));
        }
    }

    private synchronized void retry(ConfigFile file) {
        if (!stopped && file == wanted && running == null) {
            attempt(file);
        }
    }

    private void change(Running present, ConfigFile file) {
        NGridConfig config;
        try {
            config = NodeSettings.parse(file);
        } catch (ConfigurationException e) {
            refuse(e.getMessage() + "; the node keeps its present settings");
            return;
        }
        refused.accept(NodeComponent.PID);
        if (config.equals(present.config())) {
            return;
        }
        String source = file.source();
        LOG.warn(
                "{} changed: node {} restarts, because no setting can change while it runs",
                Printable.of(source),
                config.nodeId());
        close();
        try {
            running = start(config, source);
            advise(running, file);
            return;
        } catch (ConfigurationException e) {
            refuse(e.getMessage() + "; the node starts with its former settings");
        }
        try {
            running = start(present.config(), source);
        } catch (ConfigurationException e) {
            fail(file, e);
        }
    }

    private void refuse(String reason) {
        LOG.error(reason);
        refused.refuse(NodeComponent.PID, reason);
    }

    /** The configuration is gone, or not there yet. */
    synchronized void forget() {
        attempts.end();
        wanted = null;
        refused.accept(NodeComponent.PID);
        close();
        if (!stopped) {
            attempts.later(this::miss);
        }
    }

    private synchronized void miss() {
        if (!stopped && wanted == null) {
            refused.refuse(NodeComponent.PID, MissingFile.reason(KarafPaths.from(System::getProperty)));
        }
    }

    private static void advise(Running started, ConfigFile file) {
        KarafPaths karaf = KarafPaths.from(System::getProperty);
        if (karaf != null) {
            String advice = new DataAdvice(
                            karaf, file.source(), ProcessHandle.current().pid())
                    .about(
                            Objects.toString(NodeSettings.dataDirectory(file), ""),
                            started.config().dataDirectory());
            if (advice != null) {
                LOG.warn(Printable.of(advice));
            }
        }
    }

    private Running start(NGridConfig config, String source) {
        NGridNode node;
        try {
            node = NGridNodes.start(config, transport, election, replication, storage);
        } catch (RuntimeException e) {
            throw new ConfigurationException(source + ": " + e.getMessage(), e);
        }
        QuorumCheck check = new QuorumCheck(source, config.replicationQuorum(), LOG::warn);
        node.addListener(check);
        check.changed(node);
        String[] types = {NGridNode.class.getName(), NodeView.class.getName()};
        return new Running(config, node, bundle.registerService(types, node, properties(config, node)));
    }

    private static Hashtable<String, Object> properties(NGridConfig config, NGridNode node) {
        Hashtable<String, Object> properties = new Hashtable<>();
        properties.put("ngrid.node", node.id().value());
        properties.put("ngrid.cluster", node.cluster());
        properties.put("ngrid.operation.timeout", config.operationTimeout().toMillis());
        return properties;
    }

    @Deactivate
    synchronized void stop() {
        stopped = true;
        attempts.end();
        close();
        refused.accept(NodeComponent.PID);
    }

    private void close() {
        Running present = running;
        running = null;
        if (present != null) {
            drain(present);
            present.registration().unregister(); // callers wait from now on
            present.node().close();
        }
    }

    /** Precedes the unregistration, which deactivates components in any order, while running listeners may still need them. */
    private static void drain(Running closing) {
        Workers<Class<?>> workers = ((ListenerHost) closing.node()).workers();
        workers.pause();
        Hashtable<String, Object> properties = properties(closing.config(), closing.node());
        properties.put("ngrid.draining", true);
        closing.registration().setProperties(properties); // returns when the bundle services has drained its workers
        workers.closeAll();
    }
}
