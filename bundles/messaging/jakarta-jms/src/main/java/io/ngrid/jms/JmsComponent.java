package io.ngrid.jms;

import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.Declaration;
import io.ngrid.spi.settings.Declaration.Version;
import io.ngrid.spi.settings.DeclaredFiles;
import io.ngrid.spi.settings.MergedDeclarations;
import io.ngrid.spi.settings.SettingException;
import java.net.URI;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.service.cm.ConfigurationAdmin;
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
 * Keeps a {@link ConfiguredFactory} for io.ngrid.jms.cfg and for each io.ngrid.jms.factory-LABEL.cfg. Of two files with one name, the first
 * applies, and that is the main file if it is one of them.
 */
@Component(
        service = {},
        immediate = true,
        name = "io.ngrid.jakarta.jms",
        configurationPolicy = ConfigurationPolicy.IGNORE)
public final class JmsComponent extends DeclaredFiles<JmsComponent.Content> {
    private static final Logger LOG = LoggerFactory.getLogger(JmsComponent.class);
    private static final long STOP_SECONDS = 60;

    /** Not the main file's PID, whose backup copies would become factories. */
    private static final String FILES =
            "(|(service.pid=" + ConfiguredFactory.MAIN_PID + ")(service.factoryPid=io.ngrid.jms.factory))";

    record Content(JmsSettings settings, ConfigFile file) {}

    /**
     * Applications start and stop within a change of the service, and may then wait for the node. That must not hold up
     * Configuration Admin, which delivers all events on one thread.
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
    private final Map<String, ConfiguredFactory> factories =
            new TreeMap<>(Comparator.<String, Boolean>comparing(ConfiguredFactory.MAIN_PID::equals)
                    .thenComparing(Comparator.naturalOrder()));
    private Map<String, Refusal> refusedFiles = Map.of();
    private String shown = "";

    // Confined to the executor.
    private final Problem problem;

    @Activate
    public JmsComponent(BundleContext context, @Reference ConfigurationAdmin admin) {
        super(context, JmsSettings.JAKARTA ? "jakarta" : "jms", FILES, false);
        this.context = context;
        problem = new Problem(context);
        executor.allowCoreThreadTimeOut(true);
        executor.setRejectedExecutionHandler((task, pool) -> {}); // discard tasks after deactivation
        open(admin);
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
        applyAll();
    }

    synchronized void unbindLogins(Function<Set<String>, URI> service) {
        if (Objects.equals(logins, service)) {
            logins = null;
            factories.values().forEach(ConfiguredFactory::serverStopped);
            // The server will not return, and applications that wait for it would keep the container from stopping.
            if (context.getBundle(Constants.SYSTEM_BUNDLE_ID).getState() == Bundle.STOPPING) {
                factories.values().forEach(ConfiguredFactory::unconfigure);
            }
        }
    }

    @Override
    protected Content read(String pid, ConfigFile file, @Nullable Content previous) {
        if (previous != null) {
            ConfigFile.refuseEmptied(previous.file(), file);
        }
        MergedDeclarations.refuse(file);
        JmsSettings settings = parse(pid, file);
        if (previous != null) {
            JmsSettings.refuseLostRoles(previous.file(), file);
        }
        return new Content(settings, file);
    }

    private static JmsSettings parse(String pid, ConfigFile file) {
        return pid.equals(ConfiguredFactory.MAIN_PID) ? JmsSettings.parse(file) : JmsSettings.parseNamed(file);
    }

    @Override
    protected String name(String pid, ConfigFile file) {
        return parse(pid, file).name();
    }

    @Override
    protected String conflict(String name, Version<Content> file, Version<Content> first) {
        return fileName(first.pid()) + " already uses the name " + name + "; change the key " + JmsSettings.NAME_KEY;
    }

    /** Karaf turns the hyphen of a file's name into a tilde. */
    private static String fileName(String pid) {
        return "etc/" + pid.replace('~', '-') + ".cfg";
    }

    @Override
    protected void apply(Map<String, Declaration<Content>> declarations) {
        Map<String, JmsSettings> wanted = new HashMap<>();
        declarations.values().stream()
                .flatMap(each -> each.first().stream())
                .forEach(file -> wanted.put(
                        file.pid(), Objects.requireNonNull(file.content()).settings()));
        factories.forEach((pid, factory) -> {
            JmsSettings next = wanted.get(pid);
            String name = factory.appliedName();
            // A factory whose new roles are refused keeps its previous name, unless another file has that now.
            if (next == null || (name != null && !name.equals(next.name()) && declarations.containsKey(name))) {
                factory.unconfigure();
            }
        });
        factories.keySet().retainAll(wanted.keySet());
        wanted.forEach((pid, settings) -> factories
                .computeIfAbsent(pid, _ -> new ConfiguredFactory(pid, context, executor))
                .configure(settings));
        factories.values().forEach(factory -> factory.apply(logins));
    }

    private void applyAll() {
        factories.values().forEach(factory -> factory.apply(logins));
        report(refusedFiles);
    }

    @Override
    protected void report(Map<String, Refusal> problems) {
        refusedFiles = problems;
        Map<String, String> reasons = new TreeMap<>();
        factories.forEach((pid, factory) -> factory.refusal().ifPresent(reason -> reasons.put(pid, reason)));
        problems.forEach((pid, each) -> reasons.put(pid, SettingException.withoutSource(each.error())));
        String text = reasons.entrySet().stream()
                .map(each -> fileName(each.getKey()) + " is not applied: " + each.getValue())
                .collect(Collectors.joining(". "));
        if (!text.equals(shown)) {
            shown = text;
            executor.execute(() -> problem.show(text.isEmpty() ? null : text));
        }
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        synchronized (this) {
            logins = null; // an update that is in progress must not register a factory
            factories.values().forEach(ConfiguredFactory::unconfigure);
        }
        close();
        executor.shutdown();
        if (!executor.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
            LOG.warn(
                    "JMS connections are still closing after {} s, because an application's listener has not returned",
                    STOP_SECONDS);
        }
    }
}
