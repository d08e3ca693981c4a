package io.ngrid.node.backup;

import io.ngrid.node.backup.json.JsonLinesWriter;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.view.Selection;
import java.io.BufferedWriter;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Exports queues and maps as JSON Lines. Corrupt data is skipped and reported, because this may be the only remaining
 * copy.
 *
 * @param withLog whether to replay a node's log after its checkpoint
 * @param classes loads the classes of codec {@code kryo}; may be null
 * @param notes receives warnings about data that is possibly unacknowledged, unreadable or not renderable
 */
public record Exporter(
        StorageFactory storage, boolean withLog, @Nullable ClassLoader classes, Consumer<String> notes) {
    /**
     * Runs the export.
     *
     * @param directory a backup, or the data directory of a stopped node
     * @param out flushed, but not closed
     * @return whether all data could be read
     */
    public boolean run(Path directory, Selection selection, OutputStream out) {
        Writer writer = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8), 1 << 16);
        try (SavedGrid grid = SavedGrid.open(storage, directory, withLog, file -> {})) {
            notes.accept(grid.origin());
            IntactData data = Salvage.forExport(grid, selection, notes);
            data.streamTo(new JsonLinesWriter(writer, classes, notes));
            return data.isComplete();
        }
    }

    /** Exports only the element with a sequence, and fails if there is no intact one. */
    void runForElement(Path directory, Selection selection, long sequence, OutputStream out) {
        Writer writer = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
        try (SavedGrid grid = SavedGrid.open(storage, directory, withLog, file -> {})) {
            notes.accept(grid.origin());
            Salvage.describe(grid, notes);
            SingleElement.stream(grid, selection, sequence, new JsonLinesWriter(writer, classes, notes), notes);
        }
    }
}
