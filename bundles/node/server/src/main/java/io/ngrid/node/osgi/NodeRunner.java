package io.ngrid.node.osgi;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Grid;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Printable;
import io.ngrid.node.NGridNodes;
import io.ngrid.node.client.ListenerHost;
import io.ngrid.node.settings.DataFiles;
import io.ngrid.runtime.worker.Workers;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.election.ElectionFactory;
import io.ngrid.spi.replication.ReplicationFactory;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.RefusedFiles;
import io.ngrid.spi.settings.SettingException;
import io.ngrid.spi.settings.TypingMistakes;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.transport.TransportFactory;
import io.ngrid.spi.view.NodeView;
import java.io.IOException;
import java.util.Hashtable;
import java.util.Map;
import java.util.function.Supplier;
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
 * Runs the container's node. Replacing one of the factory services reactivates this component and therefore restarts
 * the node; the queue and map services stay registered.
 *
 * <p>A failed start is retried with backoff, because a port may be busy briefly or a disk may not be mounted yet.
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
    private final RememberedIdentity identity;
    private final RetryScheduler scheduler = new RetryScheduler();
    private @Nullable Running running;
    private @Nullable ConfigFile desired;
    private Map<String, ?> desiredProperties = Map.of();

    /** The settings of a node that {@link #stopUnless} has stopped. */
    private @Nullable NGridConfig interrupted;

    private @Nullable String lastFailure;
    private boolean stopped;

    private record Running(
            NGridConfig config, NGridNode node, StoppedBundles listener, ServiceRegistration<?> registration) {}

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
        this.identity = RememberedIdentity.of(bundle, storage);
    }

    /**
     * Starts a node with the given settings, replacing the running node if its settings differ. Invalid settings leave
     * a running node untouched, and a node that fails to start with new settings is restarted with its previous ones.
     * If no node is left running, the start is retried until the settings change.
     */
    synchronized void configure(Map<String, ?> properties) {
        if (stopped) {
            return;
        }
        scheduler.reset();
        ConfigFile file = new ConfigFile(properties);
        desired = file;
        desiredProperties = properties;
        lastFailure = null;
        apply(file);
    }

    private void apply(ConfigFile file) {
        Running current = running;
        if (current == null) {
            tryStart(file);
        } else {
            reconfigure(current, file);
        }
    }

    private void tryStart(ConfigFile file) {
        ConfigurationException mistake = null;
        try {
            NGridConfig config = TypingMistakes.tolerate(
                    desiredProperties, values -> NodeConfigParser.parse(new ConfigFile(values)));
            try {
                var _ = NodeConfigParser.parse(file);
            } catch (SettingException e) {
                if (!DataFiles.holdsData(config.dataDirectory())) {
                    throw e;
                }
                mistake = e;
            }
            checkLosses(file, () -> identity.check(file, config));
            running = start(config, file.source());
        } catch (ConfigurationException e) {
            fail(file, e);
            return;
        }
        scheduler.reset();
        new LastGoodFile(file).save();
        if (mistake == null) {
            refused.accept(NodeComponent.PID);
            warnAboutDataDirectory(running, file);
        } else {
            refuse(mistake.getMessage() + ". " + TypingMistakes.TOLERATED);
        }
    }

    /** An operator who has deleted the identity starts another node on purpose, so the previous settings no longer count. */
    private void checkLosses(ConfigFile file, Runnable firstCheck) {
        LastGoodFile lastGood = new LastGoodFile(file);
        try {
            firstCheck.run();
        } catch (ConfigurationException e) {
            throw new ConfigurationException(e.getMessage() + lastGood.hint(), e);
        }
        if (identity.exists()) {
            lastGood.check();
        }
    }

    /** Logs each distinct failure once, however often the start is retried. */
    private void fail(ConfigFile file, ConfigurationException e) {
        String reason = String.valueOf(e.getMessage());
        if (!reason.equals(lastFailure)) {
            refuse(reason);
            lastFailure = reason;
        }
        if (!(e.getCause() instanceof CorruptionException
                || e.getCause() instanceof LinkageError)) { // a retry fixes neither
            scheduler.scheduleRetry(() -> retry(file));
        }
    }

    private synchronized void retry(ConfigFile file) {
        if (!stopped && file == desired) {
            apply(file);
        }
    }

    private void reconfigure(Running current, ConfigFile file) {
        NGridConfig config;
        try {
            config = NodeConfigParser.parse(file);
        } catch (ConfigurationException e) {
            refuse(e.getMessage() + "; the node keeps its current settings");
            return;
        }
        boolean changed = !config.equals(current.config());
        try {
            checkLosses(file, () -> {
                file.refuseIfEmpty();
                if (changed) {
                    identity.check(file, config);
                }
            });
        } catch (ConfigurationException e) { // retried, because the operator may delete the identity or the copy
            fail(file, new ConfigurationException(e.getMessage() + "; the node keeps its current settings", e));
            return;
        }
        scheduler.reset();
        refused.accept(NodeComponent.PID);
        if (!changed) {
            new LastGoodFile(file).save();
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
            new LastGoodFile(file).save();
            warnAboutDataDirectory(running, file);
            return;
        } catch (ConfigurationException e) {
            refuse(e.getMessage() + "; the node starts with its previous settings");
        }
        restart(current.config(), file);
    }

    private void restart(NGridConfig previous, ConfigFile file) {
        try {
            running = start(previous, file.source());
        } catch (ConfigurationException e) {
            fail(file, e);
        }
    }

    void refuse(String reason) {
        LOG.error(reason);
        refused.refuse(NodeComponent.PID, reason);
    }

    /** Handles a configuration that was deleted or has not arrived yet. */
    synchronized void unconfigure() {
        scheduler.reset();
        desired = null;
        desiredProperties = Map.of();
        refused.accept(NodeComponent.PID);
        close();
        if (!stopped) {
            scheduler.scheduleAfterGracePeriod(this::reportMissingConfiguration);
        }
    }

    private synchronized void reportMissingConfiguration() {
        if (!stopped && desired == null) {
            refused.refuse(NodeComponent.PID, MissingFile.reason(KarafPaths.from(System::getProperty)));
        }
    }

    /** Runs a task that calls the methods below, while no configuration is applied and no start is retried. */
    synchronized <T> T exclusively(Supplier<T> task) {
        if (stopped) {
            throw new IllegalStateException("nothing was changed: NGrid is stopping");
        }
        try {
            return task.get();
        } finally {
            interrupted = null;
        }
    }

    /** The latest configuration, even if it was refused; empty if there is none. */
    Map<String, ?> properties() {
        return desiredProperties;
    }

    @Nullable
    NodeAdmin view() {
        return running == null ? null : (NodeAdmin) running.node();
    }

    /** Whether the node belongs to a cluster that has, or is waiting for, other nodes. */
    boolean isMember() throws IOException {
        Running current = running;
        return identity.hasPeers()
                || (current != null
                        && DataFiles.holdsGroup(current.config().dataDirectory())
                        && (!RememberedIdentity.isAlone(current.config())
                                || ((NodeAdmin) current.node())
                                                .status()
                                                .voters()
                                                .size()
                                        > 1));
    }

    /** See {@link RememberedIdentity#check(ConfigFile, NGridConfig, boolean)} and {@link LastGoodFile#check}. */
    void checkIdentity(ConfigFile file, NGridConfig config, boolean needsData) {
        checkLosses(file, () -> identity.check(file, config, needsData));
    }

    /** Stops the node unless it runs with these settings, and returns whether it must be started. */
    boolean stopUnless(NGridConfig config) {
        if (running != null && !running.config().equals(config)) {
            interrupted = running.config();
            close();
        }
        return running == null;
    }

    /** Starts the node unless it runs, and then saves its settings. If either step fails, a node that this call has started is stopped. */
    void startWith(Map<String, ?> properties, NGridConfig config, SetupChanges.Step save) throws IOException {
        ConfigFile file = new ConfigFile(properties);
        boolean starts = running == null;
        if (starts) {
            running = start(config, file.source());
        }
        try {
            save.run();
        } catch (IOException e) {
            if (starts) {
                close();
            }
            throw e;
        }
        scheduler.reset();
        desired = file;
        desiredProperties = properties;
        lastFailure = null;
        refused.accept(NodeComponent.PID);
    }

    /** Starts a node that {@link #stopUnless} has stopped with its previous settings. */
    void resume() {
        if (interrupted != null && desired != null) {
            restart(interrupted, desired);
        }
    }

    private static void warnAboutDataDirectory(Running started, ConfigFile file) {
        KarafPaths karaf = KarafPaths.from(System::getProperty);
        if (karaf != null) {
            String advice = new DataAdvice(
                            karaf, file.source(), ProcessHandle.current().pid())
                    .check(
                            NodeConfigParser.dataDirectory(file),
                            started.config().dataDirectory());
            if (advice != null) {
                LOG.warn(Printable.of(advice));
            }
        }
    }

    private Running start(NGridConfig config, String source) {
        NGridNode node = null;
        try {
            node = NGridNodes.start(config, transport, election, replication, storage);
            return register(config, node, source);
        } catch (RuntimeException | LinkageError e) {
            if (node != null) {
                node.close(); // or it would hold the port and the data directory until the JVM ends
            }
            throw new ConfigurationException(
                    e instanceof LinkageError
                            ? "the node has not started, because a bundle of NGrid is defective: " + e
                            : (e.getCause() instanceof CorruptionException ? "" : source + ": ") + e.getMessage(),
                    e);
        }
    }

    private Running register(NGridConfig config, NGridNode node, String source) {
        identity.follow(config, node);
        QuorumCheck check = new QuorumCheck(source, config.replicationQuorum(), LOG::warn);
        node.addListener(check);
        check.changed(node);
        String[] types = {
            NGridNode.class.getName(), Grid.class.getName(), NodeView.class.getName(), NodeAdmin.class.getName()
        };
        NodeServiceFactory factory = new NodeServiceFactory((ListenerHost) node);
        StoppedBundles listener = new StoppedBundles((ListenerHost) node);
        bundle.addBundleListener(listener);
        return new Running(config, node, listener, bundle.registerService(types, factory, properties(config, node)));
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
        scheduler.reset();
        close();
        refused.accept(NodeComponent.PID);
    }

    private void close() {
        Running current = running;
        running = null;
        if (current != null) {
            try {
                drain(current);
                current.registration().unregister(); // from here on, callers wait for the next node
                bundle.removeBundleListener(current.listener());
            } finally {
                current.node().close();
            }
        }
    }

    /**
     * Runs before the service is unregistered, because that deactivates components in arbitrary order while running
     * listeners may still need them.
     */
    private static void drain(Running closing) {
        ListenerHost host = (ListenerHost) closing.node();
        Workers<Class<?>> workers = host.workers();
        host.beginStoppingSingletons();
        workers.pause();
        Hashtable<String, Object> properties = properties(closing.config(), closing.node());
        properties.put("ngrid.draining", true);
        closing.registration().setProperties(properties); // returns once the services bundle has drained its consumers
        workers.closeAll();
        host.stopSingletons();
    }
}
