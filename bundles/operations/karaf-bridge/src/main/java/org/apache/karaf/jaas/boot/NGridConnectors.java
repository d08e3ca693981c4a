package org.apache.karaf.jaas.boot;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import javax.management.MBeanServer;
import javax.management.MBeanServerDelegate;
import javax.management.ObjectName;
import javax.management.remote.JMXAuthenticator;
import javax.management.remote.JMXConnectorServer;
import javax.management.remote.JMXConnectorServerFactory;
import javax.management.remote.JMXServiceURL;
import javax.security.auth.Subject;
import org.jspecify.annotations.NullMarked;

/** Adds two checks to Karaf's JMX connector, whose guard covers only operations and attributes. */
@NullMarked
public final class NGridConnectors {
    private static final Set<String> REGISTRATIONS = Set.of("createMBean", "registerMBean", "unregisterMBean");

    private NGridConnectors() {}

    /**
     * Replaces {@link JMXConnectorServerFactory#newJMXConnectorServer}.
     *
     * @param guard Karaf's {@code KarafMBeanServerGuard}
     */
    public static JMXConnectorServer create(
            JMXServiceURL url, Map<String, ?> environment, MBeanServer server, InvocationHandler guard)
            throws IOException {
        Map<String, Object> checked = new HashMap<>(environment);
        if (environment.get(JMXConnectorServer.AUTHENTICATOR) instanceof JMXAuthenticator realm) {
            checked.put(JMXConnectorServer.AUTHENTICATOR, (JMXAuthenticator)
                    credentials -> requireListedRole(realm.authenticate(credentials), guard));
        }
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (REGISTRATIONS.contains(method.getName())) {
                checkRegistration(method.getName(), guard);
            }
            return Proxy.getInvocationHandler(server).invoke(server, method, arguments);
        };
        return JMXConnectorServerFactory.newJMXConnectorServer(url, checked, (MBeanServer) Proxy.newProxyInstance(
                MBeanServer.class.getClassLoader(), new Class<?>[] {MBeanServer.class}, handler));
    }

    /** The caller chooses the name of a new MBean, so the list of that name, which may allow everything, must not decide. */
    private static void checkRegistration(String operation, InvocationHandler guard) throws Throwable {
        Method invoke =
                MBeanServer.class.getMethod("invoke", ObjectName.class, String.class, Object[].class, String[].class);
        guard.invoke(
                null, invoke, new Object[] {MBeanServerDelegate.DELEGATE_NAME, operation, new Object[0], new String[0]
                });
    }

    /** No guard covers the names of MBeans and their notifications, so a user who may call nothing must not log in. */
    private static Subject requireListedRole(Subject user, InvocationHandler guard) {
        Set<String> listed;
        try {
            listed = listedRoles(guard);
        } catch (ReflectiveOperationException e) {
            throw new SecurityException("cannot read the access lists etc/jmx.acl*.cfg: " + e);
        }
        if (!listed.contains("*")
                && NGridLogins.names(user, "RolePrincipal").noneMatch(listed::contains)
                && user.getPrincipals().stream()
                        .noneMatch(other -> listed.contains(other.getClass().getName() + ":" + other.getName()))) {
            throw new SecurityException(
                    "the user has no role that an access list etc/jmx.acl*.cfg names, such as viewer");
        }
        return user;
    }

    /** Uses reflection, because only bundles see the types of Configuration Admin. */
    private static Set<String> listedRoles(InvocationHandler guard) throws ReflectiveOperationException {
        Method getter = guard.getClass().getMethod("getConfigAdmin");
        Method list = getter.getReturnType().getMethod("listConfigurations", String.class);
        Method properties = list.getReturnType().getComponentType().getMethod("getProperties");
        Set<String> roles = new HashSet<>();
        if (list.invoke(getter.invoke(guard), "(service.pid=jmx.acl*)") instanceof Object[] configurations) {
            for (Object configuration : configurations) {
                for (Object rule : Collections.list(((Dictionary<?, ?>) properties.invoke(configuration)).elements())) {
                    Collections.addAll(
                            roles,
                            rule.toString().replaceFirst("#.*", "").strip().split("\\s*,\\s*"));
                }
            }
        }
        return roles;
    }
}
