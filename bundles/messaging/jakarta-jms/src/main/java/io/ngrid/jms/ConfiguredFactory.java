package io.ngrid.jms;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridException;
import io.ngrid.api.Printable;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.MergedDeclarations;
import io.ngrid.spi.settings.SettingException;
import java.net.URI;
import java.util.Map;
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
 * server restarts, so that applications keep their connections. Settings whose name or roles are refused leave the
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
    private Map<String, ?> wantedFile = Map.of();
    private @Nullable JmsSettings applied;
    private @Nullable URI login;
    private LocalServer server = new LocalServer();
    private @Nullable String invalidFile;
    private @Nullable String refusal;

    // Confined to the executor.
    private @Nullable LocalServer registered;
    private Runnable withdraw = () -> {};

    ConfiguredFactory(String pid, BundleContext context, Executor executor) {
        this.pid = pid;
        this.context = context;
        this.executor = executor;
    }

    /** Karaf turns the hyphen of a file's name into a tilde. */
    String file() {
        return "etc/" + pid.replace('~', '-') + ".cfg";
    }

    @Nullable
    String wantedName() {
        return wanted == null ? null : wanted.name();
    }

    @Nullable
    String appliedName() {
        return applied == null ? null : applied.name();
    }

    Optional<String> problem() {
        return Optional.ofNullable(invalidFile != null ? invalidFile : refusal)
                .map(reason -> file() + " is not applied: " + reason);
    }

    void read(Map<String, ?> content) {
        try {
            ConfigFile.refuseEmptied(wanted == null ? Map.of() : wantedFile, content);
            ConfigFile file = new ConfigFile(content);
            MergedDeclarations.refuse(file);
            JmsSettings next = pid.equals(MAIN_PID) ? JmsSettings.parse(file) : JmsSettings.parseNamed(file);
            JmsSettings.refuseLostRoles(new ConfigFile(wantedFile), file);
            wanted = next;
            wantedFile = content;
            invalidFile = null;
        } catch (ConfigurationException e) {
            invalidFile = SettingException.withoutSource(e);
        }
    }

    void unconfigure() {
        wanted = null;
        invalidFile = null;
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
     * @param rival the other factory that has the wanted name, if any
     */
    void apply(@Nullable Function<Set<String>, URI> logins, @Nullable ConfiguredFactory rival) {
        refusal = rival == null
                ? null
                : rival.file() + " already uses the name " + wantedName() + "; change the key " + JmsSettings.NAME_KEY;
        if (wanted != null && logins != null && (rival != null || !tryToApply(wanted, logins)) && applied != null) {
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
    void discard() {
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
