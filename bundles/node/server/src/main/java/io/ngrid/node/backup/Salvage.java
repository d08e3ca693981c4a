package io.ngrid.node.backup;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.SavedState.Damage;
import io.ngrid.spi.view.Selection;
import java.util.Optional;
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
     * @return a summary of the losses; empty if there are none
     * @throws CorruptionException if other selected data is lost
     */
    public static Optional<String> forRestore(SavedGrid grid, Selection selection, Consumer<String> notes) {
        try {
            grid.requireIntact();
        } catch (CorruptionException e) {
            throw refusal(e);
        }
        Losses losses = reduce(grid, selection, notes);
        CorruptionException damage = losses.damage();
        if (damage != null) {
            throw refusal(damage);
        }
        return losses.isEmpty() ? Optional.empty() : Optional.of(losses.summary());
    }

    /** Prepares an export, which continues despite any damage. Returns whether the selected data is certain to be complete. */
    static boolean forExport(SavedGrid grid, Selection selection, Consumer<String> notes) {
        Losses losses = reduce(grid, selection, notes);
        grid.orphans(selection).forEach(queue -> notes.accept(queue.note()));
        return losses.isEmpty() && grid.damage().stream().allMatch(damage -> damage.scope() == Damage.Scope.BODIES);
    }

    /** Reports the damaged files, and the changes that are lost or uncertain. */
    static void describe(SavedGrid grid, Consumer<String> notes) {
        grid.damage()
                .forEach(damage -> notes.accept(String.valueOf(damage.cause().getMessage())));
        grid.lostEntries().ifPresent(notes);
        grid.uncommittedWarnings().forEach(notes);
    }

    private static Losses reduce(SavedGrid grid, Selection selection, Consumer<String> notes) {
        describe(grid, notes);
        Losses losses = grid.removeLost(selection);
        losses.lines().forEach(notes);
        return losses;
    }

    private static CorruptionException refusal(CorruptionException cause) {
        return new CorruptionException(cause.file(), cause.offset(), cause.detail() + REMEDY);
    }
}
