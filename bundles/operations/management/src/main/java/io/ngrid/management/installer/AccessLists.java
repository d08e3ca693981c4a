package io.ngrid.management.installer;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Objects;
import javax.management.MBeanInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.security.auth.Subject;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceReference;

/**
 * Applies Karaf's access lists to the caller of an MBean. Karaf does that only in its own connector, while others, such as Jolokia, accept
 * every user of the realm. The class is in this package because the installer's bundle has an MBean too.
 *
 * <p>Karaf's own guard decides, so that a list has the same meaning on all paths. Its MBean {@code canInvoke} would not, because it ignores
 * the rules for arguments. The guard is loaded by name: an import would not resolve in other containers, and an optional one would let
 * another bundle refresh NGrid.
 */
public final class AccessLists {
    private static final String GUARD_BUNDLE = "org.apache.karaf.management.server";
    private static final String GUARD = "org.apache.karaf.management.KarafMBeanServerGuard";
    private static final String CONFIGURATIONS = "org.osgi.service.cm.ConfigurationAdmin";

    private AccessLists() {}

    /** Like {@link #check}, for the getter of an attribute. */
    public static void checkRead(ObjectName name, MBeanInfo info, String attribute) {
        boolean is = Arrays.stream(info.getAttributes())
                .anyMatch(known -> known.isIs() && known.getName().equals(attribute));
        check(name, (is ? "is" : "get") + attribute, null, null);
    }

    /**
     * Accepts any call outside Karaf, and any call without a login, as from the same JVM.
     *
     * @throws SecurityException if the caller lacks the role, or if the lists cannot be applied
     */
    public static void check(
            ObjectName name, String operation, @Nullable Object @Nullable [] arguments, String @Nullable [] signature) {
        Subject caller = Subject.current();
        if (System.getProperty("karaf.etc") == null // plain Java may lack the classes of OSGi
                || caller == null
                || caller.getPrincipals().isEmpty()) {
            return;
        }
        Bundle own = FrameworkUtil.getBundle(AccessLists.class);
        if (own == null) {
            return;
        }
        Object[] call = {
            name,
            operation,
            Objects.requireNonNullElse(arguments, new Object[0]),
            Objects.requireNonNullElse(signature, new String[0])
        };
        // The exceptions have no cause, because remote clients can deserialize only the JDK's.
        try {
            askGuard(own.getBundleContext(), call);
        } catch (SecurityException e) {
            throw new SecurityException(
                    "the user lacks the role that etc/jmx.acl.io.ngrid*.cfg requires for " + operation + " of " + name);
        } catch (Throwable e) {
            throw new SecurityException(operation + " of " + name
                    + " is refused, because Karaf's access lists cannot be applied; check that its feature management runs: "
                    + e);
        }
    }

    /** Keeps nothing between calls, so a restart of Karaf's bundles needs no handling. */
    private static void askGuard(BundleContext context, Object[] call) throws Throwable {
        Class<?> type = Arrays.stream(context.getBundles())
                .filter(bundle -> GUARD_BUNDLE.equals(bundle.getSymbolicName()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(GUARD_BUNDLE + " is not installed"))
                .loadClass(GUARD);
        InvocationHandler guard = (InvocationHandler) type.getConstructor().newInstance();
        Method invoke =
                MBeanServer.class.getMethod("invoke", ObjectName.class, String.class, Object[].class, String[].class);
        ServiceReference<?> configurations =
                Objects.requireNonNull(context.getServiceReference(CONFIGURATIONS), CONFIGURATIONS);
        try {
            type.getMethod("setConfigAdmin", Class.forName(CONFIGURATIONS, false, type.getClassLoader()))
                    .invoke(guard, context.getService(configurations));
            guard.invoke(null, invoke, call);
        } finally {
            context.ungetService(configurations);
        }
    }
}
