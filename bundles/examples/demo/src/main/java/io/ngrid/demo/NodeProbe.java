package io.ngrid.demo;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import javax.management.Attribute;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.jspecify.annotations.Nullable;

/** Reads a node's MBeans over JMX. The connection is reused until it fails. */
public final class NodeProbe implements AutoCloseable {
    /** The JDK's periodic check of a connection prints warnings when a node is down, which the demo causes on purpose. */
    private static final String CHECK_PERIOD = "jmx.remote.x.client.connection.check.period";

    private final KarafInstance instance;
    private @Nullable JMXConnector connector;

    /**
     * Creates a probe that connects on first use.
     *
     * @param instance the container
     */
    public NodeProbe(KarafInstance instance) {
        this.instance = instance;
    }

    /**
     * Reads attributes of the node's MBean.
     *
     * @param names the attribute names
     * @return the values by name, or null if the node does not respond
     */
    public @Nullable Map<String, Object> node(String... names) {
        return attributes("io.ngrid:type=Node,node=" + instance.nodeId(), names);
    }

    /**
     * Reads attributes of a queue's MBean.
     *
     * @param queue the name of the queue
     * @param names the attribute names
     * @return the values by name, or null if the node does not respond
     */
    public @Nullable Map<String, Object> queue(String queue, String... names) {
        return attributes("io.ngrid:type=Queue,node=" + instance.nodeId() + ",name=" + queue, names);
    }

    private @Nullable Map<String, Object> attributes(String objectName, String... names) {
        if (!instance.isAlive()) {
            close();
            return null;
        }
        try {
            MBeanServerConnection server = connect();
            Map<String, Object> values = new HashMap<>();
            for (Attribute attribute :
                    server.getAttributes(new ObjectName(objectName), names).asList()) {
                values.put(attribute.getName(), attribute.getValue());
            }
            return values.size() == names.length ? values : null;
        } catch (IOException | SecurityException e) {
            close(); // not up yet, or just killed; the next call reconnects
            return null;
        } catch (JMException e) {
            return null; // the MBean is not registered yet
        }
    }

    @SuppressWarnings("BanJNDI") // a fixed address on loopback
    private MBeanServerConnection connect() throws IOException {
        JMXConnector open = connector;
        if (open == null) {
            String[] login = {KarafInstance.USER, instance.password()};
            open = JMXConnectorFactory.connect(
                    new JMXServiceURL(instance.jmxUrl()), Map.of(JMXConnector.CREDENTIALS, login, CHECK_PERIOD, 0L));
            connector = open;
        }
        return open.getMBeanServerConnection();
    }

    @Override
    public void close() {
        JMXConnector open = connector;
        connector = null;
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                // the server is gone, so there is nothing left to close
            }
        }
    }
}
