package io.ngrid.management.installer;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import org.osgi.framework.BundleContext;

/** The parameters and the state of an installation. They are in a file, so that the installation continues after a restart of the JVM. */
public final class Plan {
    /** The location of the temporary bundle that runs the plan. */
    public static final String INSTALLER = "ngrid-installer";

    /** The property of the {@code Consumer} service that receives the finished plan. */
    public static final String RECEIVER = "ngrid.installation";

    // The receiver may belong to another release, so these five keys and VERSION never change.
    public static final String TOKEN = "token";
    public static final String USER = "user";
    public static final String CHANNEL = "channel";
    public static final String SUCCEEDED = "succeeded";
    public static final String RESULT = "result";

    public static final String VERSION = "version";
    public static final String PREVIOUS_VERSION = "previous.version";
    /** A validated KAR of the previous release, if the operator has put one beside the new KAR. */
    public static final String PREVIOUS_KAR = "previous.kar";

    public static final String TIMEOUT_MILLIS = "timeout";
    public static final String LOCKED_UNTIL_MILLIS = "locked.until";

    /** The time that a release has to start and catch up, unless the operator gives another. */
    public static final long DEFAULT_TIMEOUT_MILLIS = 180_000;

    private final Path directory;
    private final Properties values = new Properties();

    /** Creates an empty plan. */
    public Plan(Path directory) {
        this.directory = directory;
    }

    /** The directory that has the plan, the KAR and the progress. It does not exist outside Karaf. */
    public static Path directory(BundleContext context) {
        return Path.of(Objects.requireNonNullElse(context.getProperty("karaf.data"), "data"), "ngrid-install");
    }

    /** The name of a release's KAR in Karaf, which is that of its file without the extension. */
    public static String karName(String version) {
        return "ngrid-features-" + version;
    }

    static Plan read(Path directory) throws IOException {
        Plan plan = new Plan(directory);
        try (Reader in = Files.newBufferedReader(plan.file())) {
            plan.values.load(in);
        }
        return plan;
    }

    private Path file() {
        return directory.resolve("plan.properties");
    }

    /** The validated copy of the KAR. */
    public Path kar() {
        return directory.resolve(karName(get(VERSION)) + ".kar");
    }

    /** Sets a value in memory. */
    public Plan with(String key, Object value) {
        values.setProperty(key, value.toString());
        return this;
    }

    Plan withAll(String key, Collection<String> items) {
        return with(key, String.join("\n", items));
    }

    String get(String key) {
        return values.getProperty(key, "");
    }

    long number(String key) {
        return Long.parseLong(get(key));
    }

    Set<String> all(String key) {
        return new TreeSet<>(get(key).lines().toList());
    }

    Map<String, String> toMap() {
        Map<String, String> map = new HashMap<>();
        values.stringPropertyNames().forEach(key -> map.put(key, get(key)));
        return map;
    }

    /** Replaces the file atomically. */
    public void save() {
        try {
            StringWriter text = new StringWriter();
            values.store(text, null);
            Path next = Files.writeString(
                    directory.resolve("plan.next"),
                    text.toString(),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.SYNC);
            Files.move(next, file(), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file() + ": " + e, e);
        }
    }

    /** Deletes the plan and the copy of the KAR. */
    public void delete() throws IOException {
        Files.deleteIfExists(file());
        Files.deleteIfExists(kar());
    }
}
