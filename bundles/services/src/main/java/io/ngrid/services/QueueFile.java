package io.ngrid.services;

import io.ngrid.api.QueueSettings;
import io.ngrid.spi.settings.RefusedFiles;
import org.osgi.framework.BundleContext;
import org.osgi.service.cm.ManagedService;
import org.osgi.service.cm.ManagedServiceFactory;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.Designate;

/** Receives the io.ngrid.queue-*.cfg files. */
@Component(
        service = {ManagedService.class, ManagedServiceFactory.class},
        immediate = true,
        configurationPid = QueueFile.PID,
        configurationPolicy = ConfigurationPolicy.IGNORE,
        property = "service.pid=" + QueueFile.PID)
@Designate(ocd = SettingsFile.QueueKeys.class, factory = true)
public final class QueueFile extends DeclaredFiles<QueueSettings> {
    static final String PID = "io.ngrid.queue";

    @Activate
    public QueueFile(BundleContext bundle, @Reference GridServices grid) {
        super(PID, grid.queues(), SettingsFile::queue, new RefusedFiles(bundle));
    }

    @Deactivate
    void deactivate() {
        close();
    }
}
