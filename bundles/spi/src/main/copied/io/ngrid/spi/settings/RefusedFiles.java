package io.ngrid.spi.settings;

import java.util.ArrayList;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;

/**
 * Publishes rejected configurations to the management and shell bundles. Each rejection is a service with two
 * properties, so that bundles with separate copies of this class can interoperate.
 */
public final class RefusedFiles {
    /** The start of a reason that concerns a listener service instead of a file. */
    public static final String LISTENER = "listener ";

    /** The start of a reason that concerns the installation instead of a file. */
    public static final String TWO_RELEASES = "Karaf has installed two releases of NGrid, ";

    /** The part of a reason that follows the name of a deleted file, whose configuration Karaf has kept. */
    public static final String DELETED = " no longer exists, ";

    /**
     * A property of any service whose owner has refused an edit of its file, and reports that itself. Its value is the reason. A restart of the
     * bundle would replace the settings that are in effect.
     */
    public static final String EDIT = "ngrid.refused.edit";

    private static final String PID = "ngrid.refused.pid";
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
     * Publishes a rejection.
     *
     * @param pid the configuration's PID, or another unique ID
     * @param reason names the file, the problem, and the settings in effect instead
     */
    public synchronized void refuse(String pid, String reason) {
        Dictionary<String, Object> properties = new Hashtable<>(Map.of(PID, pid, REASON, reason));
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
        List<String> reasons = reasons(context, "(" + PID + "=" + pid + ")");
        return reasons.isEmpty() ? null : reasons.get(0);
    }

    /**
     * Lists all rejections.
     *
     * @param context any bundle
     * @return the reasons, sorted
     */
    public static List<String> reasons(BundleContext context) {
        return reasons(context, "(" + PID + "=*)");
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

    private static List<String> reasons(BundleContext context, String filter) {
        try {
            List<String> reasons = new ArrayList<>();
            for (ServiceReference<String> reference : context.getServiceReferences(String.class, filter)) {
                reasons.add(String.valueOf(reference.getProperty(REASON)));
            }
            return reasons.stream().sorted().toList();
        } catch (InvalidSyntaxException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
