package io.ngrid.management.osgi;

import io.ngrid.management.jmx.NodeBeans;
import io.ngrid.management.jmx.ServerRegistry;
import io.ngrid.spi.admin.Management;
import java.lang.management.ManagementFactory;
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
        name = "io.ngrid.management.jmx.ManagementComponent", // as in earlier releases
        service = {},
        immediate = true)
public final class ManagementComponent {
    private final ServerRegistry servers = new ServerRegistry(ManagementFactory.getPlatformMBeanServer());
    private final NodeBeans beans;

    /** The MXBeans of the node, the cluster and the peers are also services. Those of queues and maps are too many for that. */
    @Activate
    public ManagementComponent(@Reference Management management, BundleContext context) {
        NodeBeans.Registry serversAndServices = (objectName, type, bean) -> {
            // Without the property jmx.objectname, with which a JMX whiteboard would register the bean a second time.
            ServiceRegistration<?> service = context.registerService(new String[] {type.getName()}, bean, null);
            Runnable unregister = servers.register(objectName, type, bean);
            return () -> {
                unregister.run();
                service.unregister();
            };
        };
        beans = new NodeBeans(management, serversAndServices, servers);
    }

    /** Registers the MXBeans. The existing servers are bound by now, so no bean has to move. */
    @Activate
    public void activate() {
        beans.start();
    }

    /** Registers the MXBeans with this server. Without any such service, they are in the platform's. */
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
