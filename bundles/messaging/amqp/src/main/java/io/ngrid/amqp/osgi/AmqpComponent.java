package io.ngrid.amqp.osgi;

import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.ClientGateway;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridException;
import io.ngrid.api.NGridNode;
import io.ngrid.spi.gateway.Policies;
import io.ngrid.spi.gateway.PolicyHolder;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.RefusedFiles;
import io.ngrid.spi.settings.SettingException;
import io.ngrid.spi.settings.TypingMistakes;
import java.util.Dictionary;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.cm.ManagedService;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the container's AMQP server. The server outlives the node, so connections survive a restart of the node's bundle.
 * A change of the access rules or policies applies to the running server. Any other change restarts it, unless the new one would not work.
 *
 * <p>Uses Configuration Admin directly, because Declarative Services would prefer a copy such as io.ngrid.amqp-old.cfg.
 */
@Component(
        service = ManagedService.class,
        immediate = true,
        name = "io.ngrid.amqp",
        property = "service.pid=io.ngrid.amqp",
        configurationPolicy = ConfigurationPolicy.IGNORE)
public final class AmqpComponent implements ManagedService {
    private static final Logger LOG = LoggerFactory.getLogger(AmqpComponent.class);

    private final BundleContext context;
    private final UndeliveredEdits edits = new UndeliveredEdits();
    private final ConfiguredGateway gateway = new ConfiguredGateway(edits);
    private final PolicyFiles policyFiles;
    private final ServiceRegistration<ClientGateway> shown;
    private Policies policies = Policies.NONE;
    private @Nullable NGridNode node;
    private volatile @Nullable Running running;
    private boolean deactivated;
    private boolean refusesEdit;
    /** Kept after a deletion, because some tools replace a file by deleting it first. */
    private @Nullable AmqpFile applied;

    private record Running(AmqpFile file, AmqpServer server, LocalLogins logins, ServiceRegistration<?> service) {}

    @Activate
    public AmqpComponent(BundleContext context, @Reference ConfigurationAdmin admin) {
        this.context = context;
        policyFiles = new PolicyFiles(context, this::updatePolicies);
        policyFiles.open(admin);
        shown = context.registerService(ClientGateway.class, gateway, null);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    synchronized void bindNode(NGridNode next) {
        node = next;
        if (running != null) {
            running.server().bind(next);
        }
    }

    synchronized void unbindNode(NGridNode previous) {
        if (Objects.equals(node, previous)) {
            node = null;
        }
        if (running != null) {
            running.server().unbind(previous);
        }
    }

    @Override
    public void updated(@Nullable Dictionary<String, ?> properties) {
        policyFiles.catchUp(); // a server must not create a queue before it knows all policies
        configure(properties);
    }

    private synchronized void configure(@Nullable Dictionary<String, ?> properties) {
        if (deactivated) {
            return;
        }
        Map<String, ?> content = properties == null ? Map.of() : Map.copyOf(FrameworkUtil.asMap(properties));
        edits.delivered(content);
        if (properties == null) {
            stop();
            publishRefusal(null);
            gateway.show(
                    null,
                    null,
                    "The AMQP server has no configuration. Restore etc/" + AmqpFile.NAME
                            + ", or uninstall the feature ngrid-amqp.");
            return;
        }
        String problem = null;
        try {
            if (applied == null) {
                AmqpFile first = TypingMistakes.tolerate(content, AmqpFile::parse);
                start(first);
                applied = first;
                gateway.show(Objects.requireNonNull(running).server(), first, mistakeIn(content));
                return;
            }
            AmqpFile file = AmqpFile.parse(content);
            ConfigFile.refuseEmptied(
                    new ConfigFile(running == null ? Map.of() : applied.settings()), new ConfigFile(content));
            new OmittedKeys(applied, file).refuseIfWidening();
            apply(file);
            applied = file;
        } catch (NGridException e) {
            problem = "etc/" + AmqpFile.NAME + " is not applied: " + SettingException.withoutSource(e)
                    + (running == null
                            ? ". The AMQP server starts when the file is corrected."
                            : ". The AMQP server keeps its previous configuration until the file is corrected or the container restarts.");
            LOG.error("{}", problem);
        }
        publishRefusal(applied == null ? null : problem);
        gateway.show(running == null ? null : running.server(), running == null ? null : running.file(), problem);
    }

    private static @Nullable String mistakeIn(Map<String, ?> content) {
        try {
            var _ = AmqpFile.parse(content);
            return null;
        } catch (ConfigurationException e) {
            String mistake = "etc/" + AmqpFile.NAME + ": " + SettingException.withoutSource(e) + ". "
                    + TypingMistakes.TOLERATED + ".";
            LOG.error("{}", mistake);
            return mistake;
        }
    }

    private void publishRefusal(@Nullable String reason) {
        if (reason != null || refusesEdit) {
            shown.setProperties(FrameworkUtil.asDictionary(
                    reason == null ? Map.<String, String>of() : Map.of(RefusedFiles.EDIT, reason)));
        }
        refusesEdit = reason != null;
    }

    private synchronized void updatePolicies(Policies current) {
        policies = current;
        if (running != null) {
            ((PolicyHolder.Mutable) running.server()).replace(current);
        }
    }

    private void apply(AmqpFile file) {
        Running old = running;
        if (old == null) {
            start(file);
        } else if (old.file().needingRestart().equals(file.needingRestart())) {
            old.server().updateAccess(file.config());
            old.logins().updateAccess(file.config());
            running = new Running(file, old.server(), old.logins(), old.service());
            old.service().setProperties(FrameworkUtil.asDictionary(LocalLogins.PROPERTIES));
        } else {
            restart(old, file);
        }
    }

    /** A first server waits for its port and its files, but a working one is not replaced by one that must wait. */
    private void restart(Running old, AmqpFile file) {
        boolean working = PortTrial.failure(old.server(), old.file().config()).isEmpty();
        if (working) {
            PortTrial.run(file, old.server().port());
        }
        LOG.warn("The AMQP server restarts, and its clients must reconnect, because {} has changed", AmqpFile.NAME);
        stop();
        // The trial cannot cover a port that the old server holds, such as the same one on another address.
        Optional<ConfigurationException> failure = PortTrial.failure(start(file), file.config());
        if (working && failure.isPresent()) {
            stop();
            start(old.file());
            throw failure.get();
        }
    }

    private AmqpServer start(AmqpFile file) {
        AmqpServer server = AmqpServers.start(file.config());
        ((PolicyHolder.Mutable) server).replace(policies); // before it has a node, in which clients could create queues
        if (node != null) {
            server.bind(node);
        }
        LocalLogins logins = new LocalLogins(server, file.config());
        ServiceRegistration<?> service = context.registerService(
                Function.class.getName(), logins, FrameworkUtil.asDictionary(LocalLogins.PROPERTIES));
        running = new Running(file, server, logins, service);
        return server;
    }

    private void stop() {
        Running stopped = running;
        running = null;
        if (stopped != null) {
            stopped.service().unregister();
            stopped.server().close();
        }
    }

    @Deactivate
    void deactivate() {
        policyFiles.close(); // outside the lock, which its thread may be waiting for
        synchronized (this) {
            deactivated = true;
            edits.close();
            stop();
        }
        shown.unregister();
    }
}
