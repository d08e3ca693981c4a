package io.ngrid.karaf45;

import static org.awaitility.Awaitility.await;

import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.apache.felix.framework.FrameworkFactory;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.launch.Framework;

/** The Felix of Karaf 4.5 with its Declarative Services, Configuration Admin and logging API, and with NGrid's bundles. */
final class Container implements AutoCloseable {
    /** The POM copies the sets of bundles into this directory. */
    private static final Path BUNDLES = Path.of("target/bundles");

    final int httpPort = Ports.free(1)[0];
    private final Path directory;
    private final Framework framework;

    Container(Path directory) throws BundleException {
        this.directory = directory;
        Map<String, String> settings = new HashMap<>();
        settings.put(Constants.FRAMEWORK_STORAGE, directory.resolve("cache").toString());
        settings.put(Constants.FRAMEWORK_BUNDLE_PARENT, Constants.FRAMEWORK_BUNDLE_PARENT_FRAMEWORK);
        settings.put(Constants.FRAMEWORK_BOOTDELEGATION, "org.apache.karaf.jaas.boot,org.apache.karaf.jaas.boot.*");
        settings.put(Constants.FRAMEWORK_SYSTEMPACKAGES_EXTRA, "org.apache.karaf.jaas.boot.principal;version=4.5.0");
        // In Karaf, Pax Web adds this contract to the servlet API.
        settings.put(
                Constants.FRAMEWORK_SYSTEMCAPABILITIES_EXTRA,
                "osgi.contract;osgi.contract=JakartaServlet;version:Version=6.1");
        settings.put("org.ops4j.pax.logging.DefaultServiceLog.level", "WARN");
        settings.put("karaf.startLocalConsole", "false");
        settings.put("org.osgi.service.http.port", "" + httpPort);
        settings.put("org.apache.felix.http.host", "127.0.0.1");
        settings.put("org.ops4j.pax.web.listening.addresses", "127.0.0.1");
        settings.put("ngrid.console.root", "true");
        framework = new FrameworkFactory().newFramework(settings);
        framework.start();
    }

    /** Installs and starts the core bundles, further sets or single jars, and then NGrid. */
    void start(String... sets) throws Exception {
        List<Bundle> bundles = new ArrayList<>(install("core"));
        bundles.addAll(install("shell"));
        for (String set : sets) {
            bundles.addAll(install(set));
        }
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (isOfNGrid(Path.of(entry))) {
                bundles.add(install(Path.of(entry)));
            }
        }
        for (Bundle bundle : bundles) {
            if (bundle.getHeaders().get(Constants.FRAGMENT_HOST) == null) {
                bundle.start();
            }
        }
    }

    private List<Bundle> install(String set) throws IOException, BundleException {
        List<Bundle> bundles = new ArrayList<>();
        try (Stream<Path> files = Files.walk(BUNDLES.resolve(set))) {
            for (Path jar : files.filter(Files::isRegularFile).sorted().toList()) {
                bundles.add(install(jar));
            }
        }
        return bundles;
    }

    private Bundle install(Path jar) throws BundleException {
        return context().installBundle("reference:" + jar.toUri());
    }

    private static boolean isOfNGrid(Path jar) throws IOException {
        if (!Files.isRegularFile(jar)) {
            return false;
        }
        try (JarFile file = new JarFile(jar.toFile())) {
            Manifest manifest = file.getManifest();
            String name =
                    manifest == null ? null : manifest.getMainAttributes().getValue(Constants.BUNDLE_SYMBOLICNAME);
            return name != null && name.startsWith("io.ngrid.");
        }
    }

    void startNode() throws Exception {
        configure(
                "io.ngrid.node",
                Map.of("port", "0", "data.directory", directory.resolve("data").toString()));
    }

    /** Uses reflection, because the Configuration Admin API is loaded from a bundle. */
    void configure(String pid, Map<String, String> values) throws Exception {
        Object admin = service("org.osgi.service.cm.ConfigurationAdmin");
        Object configuration = admin.getClass()
                .getMethod("getConfiguration", String.class, String.class)
                .invoke(admin, pid, "?");
        configuration.getClass().getMethod("update", Dictionary.class).invoke(configuration, new Hashtable<>(values));
    }

    /** Waits for a service. */
    Object service(String type) {
        return context()
                .getService(await("service " + type)
                        .atMost(Timeouts.HANG)
                        .until(() -> references("(objectClass=" + type + ")"), found -> !found.isEmpty())
                        .getFirst());
    }

    List<ServiceReference<?>> references(String filter) throws InvalidSyntaxException {
        ServiceReference<?>[] found = context().getAllServiceReferences(null, filter);
        return found == null ? List.of() : List.of(found);
    }

    Bundle bundle(String symbolicName) {
        return Stream.of(context().getBundles())
                .filter(bundle -> symbolicName.equals(bundle.getSymbolicName()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no bundle " + symbolicName));
    }

    private BundleContext context() {
        return framework.getBundleContext();
    }

    @Override
    public void close() throws BundleException, InterruptedException {
        framework.stop();
        framework.waitForStop(Timeouts.HANG.toMillis());
    }
}
