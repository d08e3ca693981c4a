package io.ngrid.management.jmx;

import io.ngrid.api.Printable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers MBeans directly with a changing set of MBean servers. Unlike the JMX whiteboard, it needs no OSGi service per
 * MBean; each service event visits the listeners of the whole container. Thread-safe.
 */
public final class ServerRegistry implements NodeBeans.Registry {
    private static final Logger LOG = LoggerFactory.getLogger(ServerRegistry.class);

    private final Map<ObjectName, Object> beans = new HashMap<>();

    /** The names that each server has accepted. A name that it refused may belong to another MBean. */
    private final Map<MBeanServer, Set<ObjectName>> servers = new IdentityHashMap<>();

    private final MBeanServer fallback;
    private boolean usesFallback;

    /** Uses the fallback while no server is added. */
    public ServerRegistry(MBeanServer fallback) {
        this.fallback = fallback;
        fallBack();
    }

    /** Leaves the fallback first, because Karaf's server is a proxy for the platform's. */
    public synchronized void add(MBeanServer server) {
        if (usesFallback) {
            usesFallback = false;
            detach(fallback);
        }
        attach(server);
    }

    public synchronized void remove(MBeanServer server) {
        detach(server);
        if (servers.isEmpty()) {
            fallBack();
        }
    }

    private void fallBack() {
        usesFallback = true;
        attach(fallback);
    }

    private void attach(MBeanServer server) {
        if (!servers.containsKey(server)) {
            Set<ObjectName> accepted = new HashSet<>();
            servers.put(server, accepted);
            beans.forEach((name, bean) -> register(server, accepted, name, bean));
        }
    }

    private void detach(MBeanServer server) {
        Set<ObjectName> accepted = servers.remove(server);
        if (accepted != null) {
            accepted.forEach(name -> unregister(server, name));
        }
    }

    @Override
    public synchronized Runnable register(String objectName, Class<?> type, Object bean) {
        ObjectName name;
        try {
            name = new ObjectName(objectName);
        } catch (MalformedObjectNameException e) {
            LOG.warn("MBean {} is not registered: its name is not valid in JMX", Printable.of(objectName));
            return () -> {};
        }
        beans.put(name, bean);
        servers.forEach((server, accepted) -> register(server, accepted, name, bean));
        return () -> unregister(name);
    }

    private synchronized void unregister(ObjectName name) {
        beans.remove(name);
        servers.forEach((server, accepted) -> {
            if (accepted.remove(name)) {
                unregister(server, name);
            }
        });
    }

    private static void register(MBeanServer server, Set<ObjectName> accepted, ObjectName name, Object bean) {
        try {
            server.registerMBean(bean, name);
            accepted.add(name);
        } catch (JMException e) {
            LOG.warn("MBean {} could not be registered: {}", name, e.toString());
        }
    }

    private static void unregister(MBeanServer server, ObjectName name) {
        try {
            server.unregisterMBean(name);
        } catch (JMException e) {
            LOG.warn("MBean {} could not be unregistered: {}", name, e.toString());
        }
    }
}
