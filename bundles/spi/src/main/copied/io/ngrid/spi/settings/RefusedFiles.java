package io.ngrid.spi.settings;

import java.util.Comparator;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;

/**
 * Publishes rejected configurations to the management and shell bundles. Each rejection is a service with
 * string properties, so that bundles with separate copies of this class can interoperate.
 */
public final class RefusedFiles {
    /** What was rejected. */
    public enum Cause {
        /** A file with invalid content. */
        FILE,
        /** The configuration that Karaf has kept of a deleted file. */
        DELETED_FILE,
        /** A listener service. */
        LISTENER,
        /** An installation that has two releases. */
        TWO_RELEASES
    }

    /** A rejection. */
    public record Refusal(Cause cause, String reason) {}

    /**
     * A property of any service whose owner has refused an edit of its file, and reports that itself. Its value is the reason. A restart of the
     * bundle would replace the settings that are in effect.
     */
    public static final String EDIT = "ngrid.refused.edit";

    private static final String PID = "ngrid.refused.pid";
    private static final String CAUSE = "ngrid.refused.cause";
    private static final String REASON = "ngrid.refused.reason";

    private final BundleContext bundle;
    private final Map<String, ServiceRegistration<?>> refused = new HashMap<>();

    /**
     * Creates an empty registry.
     *
     * @param bundle the bundle that reads the configurations
     */
    public RefusedFiles(BundleContext bundle) {
        this.bundle = bundle;
    }

    /**
     * Publishes the rejection of a file.
     *
     * @param pid the configuration's PID, or another unique ID
     * @param reason names the file, the problem, and the settings in effect instead
     */
    public void refuse(String pid, String reason) {
        refuse(pid, Cause.FILE, reason);
    }

    /** Like {@link #refuse(String, String)}, for any cause. */
    public synchronized void refuse(String pid, Cause cause, String reason) {
        Dictionary<String, Object> properties = new Hashtable<>(Map.of(PID, pid, CAUSE, cause.name(), REASON, reason));
        ServiceRegistration<?> existing = refused.get(pid);
        if (existing == null) {
            refused.put(pid, bundle.registerService(new String[] {String.class.getName()}, reason, properties));
        } else {
            existing.setProperties(properties);
        }
    }

    /**
     * Withdraws a rejection.
     *
     * @param pid the PID
     */
    public synchronized void accept(String pid) {
        ServiceRegistration<?> existing = refused.remove(pid);
        if (existing != null) {
            existing.unregister();
        }
    }

    /**
     * Returns why a configuration was rejected.
     *
     * @param context any bundle
     * @param pid the PID
     * @return the reason, or null if it was not rejected
     */
    public static @Nullable String reason(BundleContext context, String pid) {
        List<Refusal> found = find(context, "(" + PID + "=" + pid + ")");
        return found.isEmpty() ? null : found.getFirst().reason();
    }

    /**
     * Lists all rejections.
     *
     * @param context any bundle
     * @return the rejections, sorted by their reasons
     */
    public static List<Refusal> all(BundleContext context) {
        return find(context, "(" + PID + "=*)");
    }

    /**
     * Finds a refused {@link #EDIT}.
     *
     * @param context any bundle
     * @return its reason, or null if there is none
     */
    public static @Nullable String edit(BundleContext context) {
        try {
            ServiceReference<?>[] owners = context.getAllServiceReferences(null, "(" + EDIT + "=*)");
            return owners == null ? null : String.valueOf(owners[0].getProperty(EDIT));
        } catch (InvalidSyntaxException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static List<Refusal> find(BundleContext context, String filter) {
        try {
            return context.getServiceReferences(String.class, filter).stream()
                    .map(each -> new Refusal(cause(each.getProperty(CAUSE)), String.valueOf(each.getProperty(REASON))))
                    .sorted(Comparator.comparing(Refusal::reason))
                    .toList();
        } catch (InvalidSyntaxException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** A bundle of another release may name no cause, or an unknown one. */
    private static Cause cause(@Nullable Object name) {
        return Stream.of(Cause.values())
                .filter(cause -> cause.name().equals(name))
                .findAny()
                .orElse(Cause.FILE);
    }
}
