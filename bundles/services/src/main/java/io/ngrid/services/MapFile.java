package io.ngrid.services;

import io.ngrid.api.MapSettings;
import io.ngrid.spi.settings.RefusedFiles;
import org.osgi.framework.BundleContext;
import org.osgi.service.cm.ManagedService;
import org.osgi.service.cm.ManagedServiceFactory;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Receives the io.ngrid.map-*.cfg files. */
@Component(
        service = {ManagedService.class, ManagedServiceFactory.class},
        immediate = true,
        configurationPid = MapFile.PID,
        configurationPolicy = ConfigurationPolicy.IGNORE,
        property = "service.pid=" + MapFile.PID)
public final class MapFile extends DeclaredFiles<MapSettings> {
    static final String PID = "io.ngrid.map";

    @Activate
    public MapFile(BundleContext bundle, @Reference GridServices grid) {
        super(PID, grid.maps(), new RefusedFiles(bundle));
    }

    @Deactivate
    void deactivate() {
        close();
    }
}
