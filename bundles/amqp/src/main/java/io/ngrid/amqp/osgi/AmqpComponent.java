package io.ngrid.amqp.osgi;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.ClientGateway;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Printable;
import java.nio.file.Files;
import java.util.Dictionary;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;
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
 * A changed configuration restarts the server, and an invalid one leaves it running.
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
    private final ConfiguredGateway gateway = new ConfiguredGateway();
    private final ServiceRegistration<ClientGateway> shown;
    private @Nullable NGridNode node;
    private @Nullable Running running;
    private boolean deactivated;

    private record Running(AmqpFile file, AmqpConfig config, AmqpServer server, ServiceRegistration<?> logins) {}

    @Activate
    public AmqpComponent(BundleContext context) {
        this.context = context;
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
    public synchronized void updated(@Nullable Dictionary<String, ?> properties) {
        if (deactivated) {
            return;
        }
        if (properties == null) {
            stop();
            gateway.show(
                    null,
                    null,
                    "The AMQP server has no configuration. Restore etc/" + AmqpFile.NAME
                            + ", or uninstall the feature ngrid-amqp.");
            return;
        }
        String problem = null;
        try {
            apply(AmqpFile.of(properties));
        } catch (NGridException e) {
            problem = "etc/" + AmqpFile.NAME + " is not applied: " + Printable.message(e.getMessage())
                    + (running == null
                            ? ". The AMQP server starts when the file is corrected."
                            : ". The AMQP server keeps its previous configuration until the file is corrected.");
            LOG.error("{}", problem);
        }
        gateway.show(running == null ? null : running.server(), running == null ? null : running.config(), problem);
    }

    private void apply(AmqpFile file) {
        if (running != null && running.file().equals(file)) {
            return;
        }
        AmqpConfig config = file.parse();
        if (running != null) {
            requireTlsFiles(config);
            LOG.warn("The AMQP server restarts, and its clients must reconnect, because {} has changed", AmqpFile.NAME);
            stop();
        }
        AmqpServer server = AmqpServers.start(config);
        ContainerThreads.clean();
        if (node != null) {
            server.bind(node);
        }
        running = new Running(
                file,
                config,
                server,
                context.registerService(
                        Function.class.getName(),
                        new LocalLogins(server, config),
                        FrameworkUtil.asDictionary(LocalLogins.PROPERTIES)));
    }

    /** A first server waits for its files, but a working one is not replaced by one that must wait. */
    private static void requireTlsFiles(AmqpConfig config) {
        Stream.of(config.tlsCertificate(), config.tlsKey(), config.tlsTrusted(), config.tlsPasswordFile())
                .flatMap(Optional::stream)
                .filter(file -> !Files.isReadable(file))
                .findFirst()
                .ifPresent(file -> {
                    throw new ConfigurationException("the TLS file " + Printable.value(file)
                            + " cannot be read; correct its path, or provide it and restart the bundle io.ngrid.amqp");
                });
    }

    private void stop() {
        Running stopped = running;
        running = null;
        if (stopped != null) {
            stopped.logins().unregister();
            stopped.server().close();
            ContainerThreads.clean();
        }
    }

    @Deactivate
    synchronized void deactivate() {
        deactivated = true;
        stop();
        shown.unregister();
    }
}
