package io.ngrid.itests.processes.stock;

import io.ngrid.api.ClusterReady;
import io.ngrid.api.Codecs;
import io.ngrid.api.NGridNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Restarts with the node, and then uses a part of it that nothing else loads. */
@Component(immediate = true)
public final class Inventory {
    @Activate
    public Inventory(@Reference NGridNode node, @Reference ClusterReady ready, BundleContext context)
            throws IOException {
        Files.write(
                Path.of(context.getProperty("karaf.base"), "inventory"),
                node.map("stock", Codecs.string(), Codecs.string()).keySet());
    }
}
