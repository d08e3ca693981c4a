package io.ngrid.node.backup;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.view.Selection;
import java.util.function.Consumer;

/** Reduces a {@link SavedGrid} to its intact data, and decides what that means for an export or a restore. */
public final class Salvage {
    private static final String REMEDY =
            ". Nothing was restored: write the intact data to a file with bin/ngrid-export,"
                    + " and load that with ngrid:import. A backup may have what the export reports as lost";

    private Salvage() {}

    /**
     * Prepares a restore, which continues without the elements that the cluster had set aside.
     *
     * @param notes receives warnings, and each loss
     * @throws CorruptionException if other selected data is lost
     */
    public static IntactData forRestore(SavedGrid grid, Selection selection, Consumer<String> notes) {
        try {
            grid.requireIntact();
        } catch (CorruptionException e) {
            throw refusal(e);
        }
        IntactData data = reduce(grid, selection, notes);
        CorruptionException damage = data.losses().damage();
        if (damage != null) {
            throw refusal(damage);
        }
        return data;
    }

    /** Prepares an export, which continues despite any damage. */
    static IntactData forExport(SavedGrid grid, Selection selection, Consumer<String> notes) {
        IntactData data = reduce(grid, selection, notes);
        grid.orphans(selection).forEach(queue -> notes.accept(queue.note()));
        return data;
    }

    /** Reports the damaged files, and the changes that are lost or uncertain. */
    static void describe(SavedGrid grid, Consumer<String> notes) {
        grid.damage()
                .forEach(damage -> notes.accept(String.valueOf(damage.cause().getMessage())));
        grid.lostEntries().ifPresent(notes);
        grid.queues().uncommittedWarnings().forEach(notes);
    }

    private static IntactData reduce(SavedGrid grid, Selection selection, Consumer<String> notes) {
        describe(grid, notes);
        IntactData data = IntactData.of(grid, selection);
        data.losses().lines().forEach(notes);
        return data;
    }

    private static CorruptionException refusal(CorruptionException cause) {
        return new CorruptionException(cause.file(), cause.offset(), cause.detail() + REMEDY);
    }
}
