package io.ngrid.jms;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridException;
import io.ngrid.api.Printable;
import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection factory of one file. It is registered once the AMQP server has started, and stays registered while the
 * server restarts, so that applications keep their connections. Settings whose roles are refused leave the
 * previous factory in place, and apply when they are accepted.
 */
final class ConfiguredFactory {
    static final String MAIN_PID = "io.ngrid.jms";
    private static final Logger LOG = LoggerFactory.getLogger(ConfiguredFactory.class);

    private final String pid;
    private final BundleContext context;
    private final Executor executor;

    // Guarded by the JmsComponent.
    private @Nullable JmsSettings wanted;
    private @Nullable JmsSettings applied;
    private @Nullable URI login;
    private LocalServer server = new LocalServer();
    private @Nullable String refusal;

    // Confined to the executor.
    private @Nullable LocalServer registered;
    private Runnable withdraw = () -> {};

    ConfiguredFactory(String pid, BundleContext context, Executor executor) {
        this.pid = pid;
        this.context = context;
        this.executor = executor;
    }

    @Nullable
    String appliedName() {
        return applied == null ? null : applied.name();
    }

    /** Why the server has refused its settings. */
    Optional<String> refusal() {
        return Optional.ofNullable(refusal);
    }

    void configure(JmsSettings next) {
        wanted = next;
    }

    void unconfigure() {
        wanted = null;
        refusal = null;
        discard();
    }

    void serverStopped() {
        login = null;
        server.stopped();
    }

    /**
     * Applies the file if possible. It may be repeated.
     *
     * @param logins the service of the AMQP server, if that is running
     */
    void apply(@Nullable Function<Set<String>, URI> logins) {
        refusal = null;
        if (wanted != null && logins != null && !tryToApply(wanted, logins) && applied != null) {
            var _ = tryToApply(applied, logins);
        }
    }

    private boolean tryToApply(JmsSettings next, Function<Set<String>, URI> service) {
        URI granted;
        try {
            granted = service.apply(next.roles());
        } catch (NGridException e) {
            refusal = Objects.requireNonNullElse(refusal, Printable.message(e.getMessage()));
            // Other failures are those of a server that is stopping, and say nothing about the roles.
            if (e instanceof ConfigurationException && next.equals(applied)) {
                discard();
            }
            return false;
        }
        if (applied != null && !applied.equals(next)) {
            discard();
        }
        applied = next;
        LocalServer target = server;
        if (!granted.equals(login)) {
            login = granted;
            target.started(granted, passwordCheck(service));
        }
        executor.execute(() -> offer(target, next));
        return true;
    }

    @SuppressWarnings("unchecked") // the service can have only types of the JDK
    private static BiPredicate<String, String> passwordCheck(Function<Set<String>, URI> service) {
        return service instanceof BiPredicate<?, ?> check
                ? (BiPredicate<String, String>) check
                : (user, password) -> true;
    }

    /** Withdraws the factory, and closes its connections. */
    private void discard() {
        applied = null;
        serverStopped();
        server = new LocalServer();
        executor.execute(this::withdraw);
    }

    private void offer(LocalServer target, JmsSettings current) {
        if (!target.equals(registered)) {
            Runnable service = new FactoryService(target, current).register(context);
            PaxProvider pax = new PaxProvider(context, target, current, pid.equals(MAIN_PID));
            withdraw = () -> {
                try {
                    pax.close();
                } finally {
                    service.run();
                }
            };
            registered = target;
            LOG.info("event=jms_factory_registered name={}", current.name());
            pax.open();
        }
    }

    private void withdraw() {
        Runnable previous = withdraw;
        withdraw = () -> {};
        registered = null;
        previous.run();
    }
}
