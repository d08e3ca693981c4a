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
 * Writes queues and maps as JSON Lines. What is damaged is left out with a note, since this may be all that is left of them.
 *
 * @param storage reads the files
 * @param withLog whether a node's log behind the checkpoint counts
 * @param classes where the classes of codec {@code kryo} are, or null
 * @param notes told what may never have been acknowledged, and what cannot be read or shown
 */
public record Exporter(
        StorageFactory storage, boolean withLog, @Nullable ClassLoader classes, Consumer<String> notes) {
    /**
     * Writes them.
     *
     * @param directory a backup, or the data directory of a node that is not running
     * @param selection which of them
     * @param out where to; flushed, not closed
     * @return whether everything could be read
     */
    public boolean run(Path directory, Selection selection, OutputStream out) {
        Writer writer = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8), 1 << 16);
        boolean[] whole = {true};
        try (SavedGrid grid = SavedGrid.open(storage, directory, withLog, file -> {})) {
            notes.accept(grid.origin());
            grid.uncertain().forEach(notes);
            grid.send(selection, new JsonLinesWriter(writer, classes, notes), damage -> {
                whole[0] = false;
                notes.accept(damage.getMessage() + "; what lies behind that place is left out");
            });
        }
        return whole[0];
    }
}
