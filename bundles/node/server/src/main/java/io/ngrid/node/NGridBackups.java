package io.ngrid.node;

import io.ngrid.api.NodeId;
import io.ngrid.node.backup.ClusterBootstrap;
import io.ngrid.node.backup.Exporter;
import io.ngrid.node.backup.IntactData;
import io.ngrid.node.backup.Salvage;
import io.ngrid.node.backup.SavedGrid;
import io.ngrid.spi.settings.UserPaths;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.view.Selection;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Restores and exports data offline, without a running node. To back up, restore or import on a running node, use
 * {@link io.ngrid.spi.view.NodeView}, which every node returned by {@link NGridNodes#start} implements.
 */
public final class NGridBackups {
    private NGridBackups() {}

    /**
     * Creates the data directory from which a new cluster starts with all queues, topics and maps of a backup.
     * Start the node with that directory and node ID. If it has peers, they must list it too, and start empty.
     *
     * @param backup the backup, or the data directory of a stopped node
     * @param node the ID of the new node
     * @param dataDirectory the data directory to create; must be missing or empty
     * @param progress notified of each file before it is read, and of the elements that are omitted because the
     *     cluster had set them aside
     * @throws IllegalArgumentException if either directory is unsuitable
     * @throws io.ngrid.spi.storage.StorageException if a directory cannot be read or written, or other data is lost; no
     *     partial result is left
     */
    public static void restore(Path backup, NodeId node, Path dataDirectory, Consumer<String> progress) {
        UserPaths.check(dataDirectory);
        StorageFactory storage = NGridNodes.loadService(StorageFactory.class);
        try (SavedGrid grid = SavedGrid.open(storage, backup, true, progress)) {
            IntactData data = Salvage.forRestore(grid, Selection.ALL, progress);
            ClusterBootstrap.restore(storage, data, node, dataDirectory, new SecureRandom());
            data.lossSummary().ifPresent(summary -> progress.accept("restored with losses: " + summary));
        }
    }

    /**
     * Exports queues and maps as JSON Lines. The source is not modified. If it is damaged, everything
     * intact is exported.
     *
     * @param directory a backup, or the data directory of a stopped node
     * @param selection the queues and maps to export
     * @param classes loads the classes used with the {@code kryo} codec, so that objects are exported in readable form;
     *     null to export only their bytes
     * @param out receives the UTF-8 output; flushed, but not closed
     * @param notes notified of data that may never have been acknowledged, and of data that cannot be read or decoded
     * @return whether all data could be read
     * @throws IllegalArgumentException if the directory or the selection is invalid
     * @throws io.ngrid.spi.storage.StorageException if the directory cannot be read
     * @throws java.io.UncheckedIOException if {@code out} cannot be written
     */
    public static boolean export(
            Path directory,
            Selection selection,
            @Nullable ClassLoader classes,
            OutputStream out,
            Consumer<String> notes) {
        return new Exporter(NGridNodes.loadService(StorageFactory.class), true, classes, notes)
                .run(directory, selection, out);
    }
}
