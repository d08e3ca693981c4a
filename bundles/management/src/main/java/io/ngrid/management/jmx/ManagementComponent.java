package io.ngrid.management.jmx;

import io.ngrid.spi.admin.Management;
import java.util.Hashtable;
import javax.management.MBeanServer;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Exposes the container's node over JMX while the node is available. */
@Component(
        service = {},
        immediate = true)
public final class ManagementComponent {
    private final ServerRegistry servers = new ServerRegistry();
    private final NodeBeans beans;

    /**
     * Registers the MXBeans of the node, the cluster and the peers as services, which the JMX whiteboard finds by their
     * property. Those of queues and maps are too many for that, and go directly to the same MBean servers.
     */
    @Activate
    public ManagementComponent(@Reference Management management, BundleContext context) {
        NodeBeans.Registry whiteboard = (objectName, type, bean) -> {
            Hashtable<String, Object> properties = new Hashtable<>();
            properties.put("jmx.objectname", objectName);
            ServiceRegistration<?> registration =
                    context.registerService(new String[] {type.getName()}, bean, properties);
            return registration::unregister;
        };
        beans = new NodeBeans(management, whiteboard, servers);
        beans.start();
    }

    /** Registers the MXBeans of queues and maps with this server. */
    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    public void bindServer(MBeanServer server) {
        servers.add(server);
    }

    void unbindServer(MBeanServer server) {
        servers.remove(server);
    }

    /** Unregisters the MXBeans. */
    @Deactivate
    public void deactivate() {
        beans.close();
    }
}
