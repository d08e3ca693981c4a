package io.ngrid.felix;

import io.ngrid.testkit.Timeouts;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.UUID;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import javax.management.MBeanServer;
import org.awaitility.Awaitility;
import org.osgi.framework.AllServiceListener;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkEvent;
import org.osgi.framework.FrameworkListener;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceEvent;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.hooks.service.EventListenerHook;
import org.osgi.framework.launch.Framework;
import org.osgi.framework.launch.FrameworkFactory;
import org.osgi.framework.startlevel.BundleStartLevel;
import org.osgi.framework.wiring.FrameworkWiring;

/** A bare Felix with Declarative Services, Configuration Admin, the JMX whiteboard and NGrid's bundles. */
final class Container implements AutoCloseable {
    static final Duration TIMEOUT = Timeouts.HANG;

    /** Prefixes of the symbolic names of the bundles to install from the class path. */
    private static final List<String> INSTALLED = List.of(
            "io.ngrid.",
            "org.apache.felix.scr",
            "org.apache.felix.configadmin",
            "org.osgi.service.component",
            "org.osgi.util.",
            "org.apache.aries.jmx.whiteboard");

    private final Framework framework;

    Container(Path cache) throws BundleException, IOException {
        String slf4j = "";
        for (String version : List.of("1.7.36", "2.0.20")) {
            slf4j += ",org.slf4j;version=" + version + ",org.slf4j.event;version=" + version
                    + ",org.slf4j.helpers;version=" + version + ",org.slf4j.spi;version=" + version;
        }
        Map<String, String> settings = new HashMap<>();
        settings.put(Constants.FRAMEWORK_STORAGE, cache.toString());
        settings.put(Constants.FRAMEWORK_STORAGE_CLEAN, Constants.FRAMEWORK_STORAGE_CLEAN_ONFIRSTINIT);
        settings.put(Constants.FRAMEWORK_SYSTEMPACKAGES_EXTRA, slf4j.substring(1));
        settings.put(Constants.FRAMEWORK_BEGINNING_STARTLEVEL, "2");
        settings.put("felix.cm.dir", cache.resolve("cm").toString());
        framework = ServiceLoader.load(FrameworkFactory.class).iterator().next().newFramework(settings);
        framework.init();
        BundleContext context = framework.getBundleContext();
        context.registerService(MBeanServer.class, ManagementFactory.getPlatformMBeanServer(), new Hashtable<>());
        List<Bundle> bundles = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (isInstalled(Path.of(entry))) {
                bundles.add(context.installBundle("reference:" + Path.of(entry).toUri()));
            }
        }
        framework.start();
        for (Bundle bundle : bundles) {
            if (bundle.getHeaders().get(Constants.FRAGMENT_HOST) == null) {
                bundle.start();
            }
        }
    }

    private static boolean isInstalled(Path jar) throws IOException {
        if (!Files.isRegularFile(jar)) {
            return false;
        }
        try (JarFile file = new JarFile(jar.toFile())) {
            Manifest manifest = file.getManifest();
            String name =
                    manifest == null ? null : manifest.getMainAttributes().getValue(Constants.BUNDLE_SYMBOLICNAME);
            return name != null && INSTALLED.stream().anyMatch(name::startsWith);
        }
    }

    Bundle bundle(String symbolicName) {
        for (Bundle bundle : framework.getBundleContext().getBundles()) {
            if (symbolicName.equals(bundle.getSymbolicName())) {
                return bundle;
            }
        }
        throw new AssertionError("no bundle " + symbolicName);
    }

    Bundle install(byte[] jar) throws BundleException {
        Bundle bundle =
                framework.getBundleContext().installBundle("test:" + UUID.randomUUID(), new ByteArrayInputStream(jar));
        bundle.start();
        return bundle;
    }

    /** Updates a bundle from the class path with the jar that it was installed from. */
    void update(Bundle bundle) throws Exception {
        Path jar = Path.of(URI.create(bundle.getLocation().substring("reference:".length())));
        try (InputStream contents = Files.newInputStream(jar)) {
            update(bundle, contents);
        }
    }

    /** Stops the framework, beginning with the given bundle, and starts it again. */
    void restart(Bundle first) throws BundleException, InterruptedException {
        String name = first.getSymbolicName();
        setStartLevel(first, 2);
        close();
        framework.start();
        setStartLevel(bundle(name), 1);
    }

    private static void setStartLevel(Bundle bundle, int level) {
        BundleStartLevel startLevel = bundle.adapt(BundleStartLevel.class);
        startLevel.setStartLevel(level);
        Awaitility.await().atMost(TIMEOUT).until(() -> startLevel.getStartLevel() == level);
    }

    /** Updates and refreshes a bundle, so that no other bundle keeps its old classes. */
    void update(Bundle bundle, InputStream contents) throws Exception {
        bundle.update(contents);
        java.util.concurrent.CountDownLatch refreshed = new java.util.concurrent.CountDownLatch(1);
        FrameworkListener listener = event -> {
            if (event.getType() == FrameworkEvent.PACKAGES_REFRESHED) {
                refreshed.countDown();
            }
        };
        framework.adapt(FrameworkWiring.class).refreshBundles(List.of(bundle), listener);
        if (!refreshed.await(TIMEOUT.toSeconds(), java.util.concurrent.TimeUnit.SECONDS)) {
            throw new AssertionError("not refreshed within " + TIMEOUT);
        }
    }

    /**
     * Sets a configuration; a PID with a tilde is a factory configuration. Uses reflection, because the Configuration
     * Admin API is loaded from a bundle.
     */
    void configure(String pid, Map<String, String> values) throws Exception {
        Object configuration = configuration(pid);
        configuration.getClass().getMethod("update", Dictionary.class).invoke(configuration, new Hashtable<>(values));
    }

    /** Deletes a configuration, as File Install does when its file is deleted. */
    void unconfigure(String pid) throws Exception {
        Object configuration = configuration(pid);
        configuration.getClass().getMethod("delete").invoke(configuration);
    }

    private Object configuration(String pid) throws Exception {
        Object admin = service("(objectClass=org.osgi.service.cm.ConfigurationAdmin)");
        int tilde = pid.indexOf('~');
        return tilde < 0
                ? admin.getClass()
                        .getMethod("getConfiguration", String.class, String.class)
                        .invoke(admin, pid, "?")
                : admin.getClass()
                        .getMethod("getFactoryConfiguration", String.class, String.class, String.class)
                        .invoke(admin, pid.substring(0, tilde), pid.substring(tilde + 1), "?");
    }

    /** Waits for a service. */
    ServiceReference<?> reference(String filter) {
        return Awaitility.await("service " + filter)
                .atMost(TIMEOUT)
                .until(() -> find(filter), references -> references != null)[0];
    }

    Object service(String filter) {
        return framework.getBundleContext().getService(reference(filter));
    }

    /** Runs an action inside the registration of each matching service, as the activation of a component would run. */
    void onRegistration(String filter, Runnable action) throws InvalidSyntaxException {
        AllServiceListener listener = event -> {
            if (event.getType() == ServiceEvent.REGISTERED) {
                action.run();
            }
        };
        framework.getBundleContext().addServiceListener(listener, filter);
    }

    /** Runs an action when a service of this type has been registered, before any listener is notified. */
    void beforeListenersSee(String type, Runnable action) {
        EventListenerHook hook = (event, listeners) -> {
            String[] types = (String[]) event.getServiceReference().getProperty(Constants.OBJECTCLASS);
            if (event.getType() == ServiceEvent.REGISTERED && List.of(types).contains(type)) {
                action.run();
            }
        };
        framework.getBundleContext().registerService(EventListenerHook.class, hook, null);
    }

    boolean has(String filter) throws InvalidSyntaxException {
        return find(filter) != null;
    }

    private ServiceReference<?>[] find(String filter) throws InvalidSyntaxException {
        return framework.getBundleContext().getAllServiceReferences(null, filter);
    }

    @Override
    public void close() throws BundleException, InterruptedException {
        framework.stop();
        framework.waitForStop(TIMEOUT.toMillis());
    }
}
