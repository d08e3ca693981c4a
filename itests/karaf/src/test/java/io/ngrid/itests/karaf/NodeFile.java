package io.ngrid.itests.karaf;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.Dictionary;
import java.util.Hashtable;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.cm.ConfigurationListener;

/** Edits the container's etc/io.ngrid.node.cfg, and restores it on close. */
final class NodeFile implements AutoCloseable {
    static final Path FILE = Path.of(System.getProperty("karaf.etc"), "io.ngrid.node.cfg");

    static final Path IDENTITY = Path.of(System.getProperty("karaf.base"), "ngrid.identity");
    private static final String PID = "io.ngrid.node";

    private final ConfigurationAdmin admin;
    private final String original;

    NodeFile(ConfigurationAdmin admin) throws IOException {
        this.admin = admin;
        this.original = Files.readString(FILE);
    }

    /** Changes or adds keys, and waits until the container has applied them. */
    void edit(Map<String, String> changes) throws IOException {
        StringBuilder text = new StringBuilder();
        original.lines()
                .filter(line -> !changes.containsKey(line.split("=", 2)[0].strip()))
                .forEach(line -> text.append(line).append('\n'));
        changes.forEach(
                (key, value) -> text.append(key).append(" = ").append(value).append('\n'));
        write(text.toString());
    }

    /** A test may have joined another cluster, which the node leaves only after its identity is deleted. */
    void restore() throws IOException {
        Files.deleteIfExists(IDENTITY);
        write(original);
    }

    /**
     * After each update, a stock Karaf writes the configuration back to its file, which would overwrite a concurrent edit. This
     * method therefore waits for that write.
     */
    private void write(String text) throws IOException {
        Properties wanted = new Properties();
        wanted.load(new StringReader(text));
        if (isApplied(wanted)) {
            return;
        }
        BlockingQueue<String> updated = new LinkedBlockingQueue<>();
        ServiceRegistration<?> listener = FrameworkUtil.getBundle(NodeFile.class)
                .getBundleContext()
                .registerService(ConfigurationListener.class, event -> updated.add(event.getPid()), null);
        try {
            awaitEarlierEvents(updated);
            // Karaf could otherwise read a half-written file, and write that configuration back over the new text.
            Path complete = Files.writeString(FILE.resolveSibling("io.ngrid.node.new"), text);
            Files.move(complete, FILE, StandardCopyOption.ATOMIC_MOVE);
            await("the configuration update to " + text)
                    .atMost(Containers.TIMEOUT)
                    .until(() -> PID.equals(updated.poll()) && isApplied(wanted));
            awaitEarlierEvents(updated);
        } finally {
            listener.unregister();
        }
    }

    /** Configuration Admin delivers an event to all listeners before it delivers the next. */
    private void awaitEarlierEvents(BlockingQueue<String> updated) throws IOException {
        Configuration next = admin.getConfiguration("io.ngrid.itests.next", null);
        next.update(new Hashtable<>(Map.of("time", System.nanoTime())));
        await("the next event")
                .atMost(Containers.TIMEOUT)
                .until(() -> next.getPid().equals(updated.poll()));
    }

    private boolean isApplied(Properties wanted) throws IOException {
        Dictionary<String, Object> applied = admin.getConfiguration(PID, null).getProperties();
        return applied != null
                && wanted.stringPropertyNames().stream()
                        .allMatch(key -> value(wanted, key).equals(applied.get(key)))
                // The container adds these keys.
                && Collections.list(applied.keys()).stream()
                        .allMatch(key ->
                                wanted.containsKey(key) || key.startsWith("service.") || key.startsWith("felix."));
    }

    private static String value(Properties wanted, String key) {
        return wanted.getProperty(key).trim().replace("${karaf.base}", System.getProperty("karaf.base"));
    }

    @Override
    public void close() throws IOException {
        restore();
    }
}
