package io.ngrid.management.osgi;

import io.ngrid.api.ClientGateway;
import io.ngrid.management.installer.Plan;
import io.ngrid.management.operations.Container;
import io.ngrid.management.service.ManagementService;
import io.ngrid.spi.admin.Management;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.settings.RefusedFiles;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.osgi.annotation.bundle.Capability;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Registers {@link Management} while a node is running. */
@Component(
        name = "io.ngrid.management.service.ManagementServiceComponent", // as in earlier releases
        service = {},
        immediate = true)
@Capability(
        namespace = "osgi.service",
        attribute = "objectClass:List<String>=io.ngrid.spi.admin.Management",
        effective = "active")
public final class ManagementServiceComponent {
    private record PlainOsgi(BundleContext context) implements Container {
        @Override
        public List<RefusedFiles.Refusal> refusals() {
            return RefusedFiles.all(context);
        }
    }

    private final ManagementService service;
    private final ServiceRegistration<Management> registration;
    private final ServiceRegistration<?> receiver;

    /** Starts and registers the service. */
    @Activate
    public ManagementServiceComponent(@Reference NodeAdmin view, BundleContext context) {
        Installations installations = new Installations(view, context);
        service = new ManagementService(
                view,
                context.getProperty(KarafContainer.ETC) == null
                        ? new PlainOsgi(context)
                        : new KarafContainer(context, installations));
        Consumer<Map<String, String>> finished = installations::finished;
        receiver = context.registerService(
                Consumer.class, finished, FrameworkUtil.asDictionary(Map.of(Plan.RECEIVER, true)));
        registration = context.registerService(Management.class, service, null);
    }

    /** Shows a gateway. The node names the bundle in the same way when it reports the gateway's receives. */
    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    public void bindGateway(ClientGateway gateway, ServiceReference<ClientGateway> reference) {
        Bundle bundle = reference.getBundle(); // null once the service is unregistered
        service.addGateway(gateway, bundle == null ? "" : bundle.getSymbolicName() + " [" + bundle.getBundleId() + "]");
    }

    void unbindGateway(ClientGateway gateway) {
        service.removeGateway(gateway);
    }

    /** Unregisters the service before closing it. */
    @Deactivate
    public void deactivate() {
        registration.unregister();
        receiver.unregister();
        service.close();
    }
}
