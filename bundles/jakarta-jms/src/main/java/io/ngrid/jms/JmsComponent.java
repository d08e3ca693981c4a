package io.ngrid.jms;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridException;
import io.ngrid.api.Printable;
import java.net.URI;
import java.util.Dictionary;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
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
 * Registers the connection factory once it has a configuration and the AMQP server has started. The factory then stays
 * registered while the server restarts, so that applications keep their connections.
 *
 * <p>Uses Configuration Admin directly, because Declarative Services would prefer a copy such as io.ngrid.jms-old.cfg.
 */
@Component(
        service = ManagedService.class,
        immediate = true,
        name = "io.ngrid.jakarta.jms",
        property = "service.pid=io.ngrid.jms",
        configurationPolicy = ConfigurationPolicy.IGNORE)
public final class JmsComponent implements ManagedService {
    private static final Logger LOG = LoggerFactory.getLogger(JmsComponent.class);
    private static final long STOP_SECONDS = 60;

    /**
     * Applications start and stop within a change of the service, and may then wait for the node. That must not hold up
     * Configuration Admin, which configures the node on the same thread.
     */
    private final ThreadPoolExecutor executor =
            new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
                Thread thread = new Thread(task, "ngrid-jms-configuration");
                thread.setDaemon(true);
                return thread;
            });

    private final BundleContext context;

    // Guarded by this.
    private @Nullable Function<Set<String>, URI> logins;
    private @Nullable JmsSettings settings;
    private LocalServer server = new LocalServer();
    private @Nullable String invalidFile;
    private @Nullable String refusedLogin;

    // Confined to the executor.
    private final Problem problem;
    private @Nullable LocalServer registered;
    private Runnable withdraw = () -> {};

    @Activate
    public JmsComponent(BundleContext context) {
        this.context = context;
        problem = new Problem(context);
        executor.allowCoreThreadTimeOut(true);
        executor.setRejectedExecutionHandler((task, pool) -> {}); // discard tasks after deactivation
    }

    /** The service has only types of the JDK, so that an update of the server's bundle does not refresh this one. */
    @Reference(
            service = Function.class,
            target = "(ngrid.local.login=amqp)",
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    synchronized void bindLogins(Function<Set<String>, URI> service) {
        logins = service;
        logIn();
        report();
    }

    synchronized void unbindLogins(Function<Set<String>, URI> service) {
        if (Objects.equals(logins, service)) {
            logins = null;
            server.stopped();
            // The server will not return, and applications that wait for it would keep the container from stopping.
            if (context.getBundle(Constants.SYSTEM_BUNDLE_ID).getState() == Bundle.STOPPING) {
                configure(null);
            }
        }
    }

    @Override
    public synchronized void updated(@Nullable Dictionary<String, ?> file) {
        try {
            JmsSettings next = file == null ? null : JmsSettings.parse(file);
            invalidFile = null;
            configure(next);
        } catch (ConfigurationException e) {
            invalidFile = Printable.message(e.getMessage());
        }
        report();
    }

    private void report() {
        String reason = invalidFile != null ? invalidFile : refusedLogin;
        executor.execute(() -> problem.show(reason == null ? null : "etc/io.ngrid.jms.cfg is not applied: " + reason));
    }

    private synchronized void configure(@Nullable JmsSettings next) {
        if (!Objects.equals(next, settings)) {
            settings = next;
            server.stopped();
            server = new LocalServer();
            executor.execute(this::withdraw);
            logIn();
        }
    }

    private void logIn() {
        JmsSettings current = settings;
        LocalServer target = server;
        refusedLogin = null;
        if (current != null && logins != null) {
            try {
                target.started(logins.apply(current.roles()));
                executor.execute(() -> offer(target, current));
            } catch (NGridException e) {
                refusedLogin = Printable.message(e.getMessage());
            }
        }
    }

    private void offer(LocalServer target, JmsSettings current) {
        if (!target.equals(registered)) {
            withdraw = new FactoryService(target, current).register(context);
            registered = target;
            LOG.info("event=jms_factory_registered name={}", current.name());
        }
    }

    private void withdraw() {
        Runnable previous = withdraw;
        withdraw = () -> {};
        registered = null;
        previous.run();
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        configure(null);
        executor.execute(() -> problem.show(null));
        executor.shutdown();
        if (!executor.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
            LOG.warn(
                    "JMS connections are still closing after {} s, because an application's listener has not returned",
                    STOP_SECONDS);
        }
    }
}
