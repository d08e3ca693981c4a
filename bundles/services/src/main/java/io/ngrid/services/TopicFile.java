package io.ngrid.services;

import io.ngrid.api.TopicSettings;
import io.ngrid.spi.settings.RefusedFiles;
import org.osgi.framework.BundleContext;
import org.osgi.service.cm.ManagedService;
import org.osgi.service.cm.ManagedServiceFactory;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Receives the io.ngrid.topic-*.cfg files. */
@Component(
        service = {ManagedService.class, ManagedServiceFactory.class},
        immediate = true,
        configurationPid = TopicFile.PID,
        configurationPolicy = ConfigurationPolicy.IGNORE,
        property = "service.pid=" + TopicFile.PID)
public final class TopicFile extends DeclaredFiles<TopicSettings> {
    static final String PID = "io.ngrid.topic";

    @Activate
    public TopicFile(BundleContext bundle, @Reference GridServices grid) {
        super(PID, grid.topics(), new RefusedFiles(bundle));
    }

    @Deactivate
    void deactivate() {
        close();
    }
}
