package io.ngrid.jms;

import java.net.URI;
import java.util.Dictionary;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.cm.ManagedService;
import org.osgi.service.cm.ManagedServiceFactory;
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
 * Keeps a {@link ConfiguredFactory} for io.ngrid.jms.cfg and for each io.ngrid.jms.factory-LABEL.cfg, and keeps their names
 * unique: the main file has precedence, and otherwise the factory that already has the name.
 *
 * <p>Uses Configuration Admin directly, because Declarative Services would prefer a copy such as io.ngrid.jms-old.cfg.
 */
@Component(
        service = ManagedService.class,
        immediate = true,
        name = "io.ngrid.jakarta.jms",
        property = "service.pid=" + ConfiguredFactory.MAIN_PID,
        configurationPolicy = ConfigurationPolicy.IGNORE)
public final class JmsComponent implements ManagedService {
    private static final Logger LOG = LoggerFactory.getLogger(JmsComponent.class);
    private static final long STOP_SECONDS = 60;

    /** Not the main file's PID, whose backup copies would become factories. */
    private static final String NAMED_PID = "io.ngrid.jms.factory";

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
    private volatile @Nullable ServiceRegistration<?> namedFiles;

    // Guarded by this.
    private @Nullable Function<Set<String>, URI> logins;
    private final ConfiguredFactory main;
    private final Map<String, ConfiguredFactory> named = new TreeMap<>();

    // Confined to the executor.
    private final Problem problem;

    @Activate
    public JmsComponent(BundleContext context) {
        this.context = context;
        main = new ConfiguredFactory(ConfiguredFactory.MAIN_PID, context, executor);
        problem = new Problem(context);
        executor.allowCoreThreadTimeOut(true);
        executor.setRejectedExecutionHandler((task, pool) -> {}); // discard tasks after deactivation
    }

    @Activate
    void activate() {
        namedFiles = context.registerService(
                ManagedServiceFactory.class,
                new NamedFiles(),
                FrameworkUtil.asDictionary(Map.of(Constants.SERVICE_PID, NAMED_PID)));
    }

    /** The service has only types of the JDK, so that an update of the server's bundle does not refresh this one. It
     * announces new permissions with an update of its properties. */
    @Reference(
            service = Function.class,
            target = "(ngrid.local.login=amqp)",
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            updated = "bindLogins")
    synchronized void bindLogins(Function<Set<String>, URI> service) {
        logins = service;
        apply();
    }

    synchronized void unbindLogins(Function<Set<String>, URI> service) {
        if (Objects.equals(logins, service)) {
            logins = null;
            all().forEach(ConfiguredFactory::serverStopped);
            // The server will not return, and applications that wait for it would keep the container from stopping.
            if (context.getBundle(Constants.SYSTEM_BUNDLE_ID).getState() == Bundle.STOPPING) {
                all().forEach(ConfiguredFactory::unconfigure);
            }
        }
    }

    @Override
    public synchronized void updated(@Nullable Dictionary<String, ?> file) {
        update(main, file);
    }

    private final class NamedFiles implements ManagedServiceFactory {
        @Override
        public String getName() {
            return "NGrid's named JMS connection factories";
        }

        @Override
        public void updated(String pid, @Nullable Dictionary<String, ?> file) {
            synchronized (JmsComponent.this) {
                update(named.computeIfAbsent(pid, key -> new ConfiguredFactory(key, context, executor)), file);
                if (file == null) {
                    named.remove(pid);
                }
            }
        }

        @Override
        public void deleted(String pid) {
            updated(pid, null);
        }
    }

    private void update(ConfiguredFactory factory, @Nullable Dictionary<String, ?> file) {
        if (file == null) {
            factory.unconfigure();
        } else {
            factory.read(Map.copyOf(FrameworkUtil.asMap(file)));
        }
        apply();
    }

    private Stream<ConfiguredFactory> all() {
        return Stream.concat(named.values().stream(), Stream.of(main));
    }

    private void apply() {
        named.values().stream()
                .filter(factory -> isWantedByMain(factory.appliedName()))
                .forEach(ConfiguredFactory::discard);
        // A factory may release a name for which an earlier one waits.
        List<String> before;
        do {
            before = appliedNames();
            all().forEach(factory -> factory.apply(logins, rivalOf(factory)));
        } while (!before.equals(appliedNames()));
        String text = all().flatMap(factory -> factory.problem().stream()).collect(Collectors.joining(". "));
        executor.execute(() -> problem.show(text.isEmpty() ? null : text));
    }

    private List<String> appliedNames() {
        return all().map(factory -> Objects.toString(factory.appliedName(), "")).toList();
    }

    private boolean isWantedByMain(@Nullable String name) {
        return name != null && name.equals(main.wantedName());
    }

    private @Nullable ConfiguredFactory rivalOf(ConfiguredFactory factory) {
        String name = factory.wantedName();
        return all().filter(other -> name != null && !other.equals(factory))
                .filter(other ->
                        Objects.equals(name, other.appliedName()) || (other.equals(main) && isWantedByMain(name)))
                .findFirst()
                .orElse(null);
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        Objects.requireNonNull(namedFiles).unregister();
        synchronized (this) {
            logins = null; // an update that is in progress must not register a factory
            all().forEach(ConfiguredFactory::unconfigure);
        }
        executor.execute(() -> problem.show(null));
        executor.shutdown();
        if (!executor.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
            LOG.warn(
                    "JMS connections are still closing after {} s, because an application's listener has not returned",
                    STOP_SECONDS);
        }
    }
}
