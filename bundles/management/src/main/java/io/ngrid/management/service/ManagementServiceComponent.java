package io.ngrid.management.service;

import io.ngrid.spi.admin.Management;
import io.ngrid.spi.settings.RefusedFiles;
import io.ngrid.spi.view.NodeView;
import java.nio.file.Path;
import org.osgi.annotation.bundle.Capability;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Registers {@link Management} while a node is running. */
@Component(
        service = {},
        immediate = true)
@Capability(
        namespace = "osgi.service",
        attribute = "objectClass:List<String>=io.ngrid.spi.admin.Management",
        effective = "active")
public final class ManagementServiceComponent {
    private final ManagementService service;
    private final ServiceRegistration<Management> registration;

    /** Starts and registers the service. */
    @Activate
    public ManagementServiceComponent(@Reference NodeView view, BundleContext context) {
        String etc = context.getProperty("karaf.etc");
        service = new ManagementService(view, () -> RefusedFiles.reasons(context), etc == null ? null : Path.of(etc));
        registration = context.registerService(Management.class, service, null);
    }

    /** Unregisters the service before closing it. */
    @Deactivate
    public void deactivate() {
        registration.unregister();
        service.close();
    }
}
