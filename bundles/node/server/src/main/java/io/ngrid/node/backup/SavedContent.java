package io.ngrid.node.backup;

import io.ngrid.node.state.GridState;
import io.ngrid.spi.admin.InternalMaps;
import io.ngrid.spi.storage.KeptCopy;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.StorageFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Tells whether a former data directory has elements or entries, without harm to the running node. */
public final class SavedContent {
    /** Reading a directory puts its state and the bodies of its log on the heap, so it may take only this fraction of the heap's size. */
    private static final int HEAP_DIVISOR = 16;

    private static final String RESERVE = "reserve";

    private SavedContent() {}

    /** Returns false only if the directory has been read completely, and is empty. */
    public static boolean mayExist(StorageFactory storage, Path directory) {
        try {
            if (hasKeptFiles(directory)
                    || bytes(directory) > Runtime.getRuntime().maxMemory() / HEAP_DIVISOR) {
                return true;
            }
            try (SavedGrid grid = SavedGrid.open(storage, directory, true, file -> {})) {
                return !grid.damage().isEmpty() || hasContent(grid.queues().state());
            }
        } catch (IOException
                | UncheckedIOException
                | StorageException
                | IllegalArgumentException
                | IllegalStateException e) {
            return true; // the operator's export reports the cause
        }
    }

    private static boolean hasContent(GridState state) {
        return state.queues().values().exists(queue -> queue.totalSize() > 0)
                || state.maps().exists(map -> map._2().size() > 0 && !InternalMaps.contains(map._1()));
    }

    /** A setup file moves the whole data directory, with any kept files in it. */
    private static boolean hasKeptFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.anyMatch(file -> Stream.of(KeptCopy.Origin.values())
                    .anyMatch(origin -> file.getFileName().toString().startsWith(origin.prefix())));
        }
    }

    private static long bytes(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory.toRealPath())) {
            return files.filter(file -> !file.endsWith(RESERVE))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }
}
