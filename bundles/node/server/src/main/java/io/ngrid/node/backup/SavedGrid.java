package io.ngrid.node.backup;

import io.ngrid.node.state.ApplyResult;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.settings.UserPaths;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.SavedState;
import io.ngrid.spi.storage.SavedState.Damage;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.spi.view.Selection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The queues and maps in a backup or in the data directory of a stopped node. For a node, this is the state after the
 * last entry of its log. Unless it was the only voter, it cannot tell how many of the entries after its checkpoint were
 * committed.
 *
 * <p>The state does not change after {@link #open}, and includes the elements whose bodies are lost. {@link IntactData} omits those.
 */
public final class SavedGrid implements AutoCloseable {

    private final SavedState files;
    private final SavedBodies bodies;
    private final Orphans orphans = new Orphans();
    private final SavedQueues queues;

    // Only the constructor changes these, by replaying the log.
    private GridState state;
    private long lastLogged;
    private @Nullable CorruptionException logCorruption;

    private SavedGrid(SavedState files, Path directory, boolean withLog) {
        this.files = files;
        this.bodies = new SavedBodies(files);
        GridState checkpoint = read(files.checkpoint(), directory);
        state = checkpoint;
        if (withLog) {
            replay();
        }
        if (state.level() > FeatureLevel.LATEST) { // the file that declares the level may be lost
            throw new IllegalArgumentException(
                    directory + " needs feature level " + state.level() + ": use a newer version of NGrid");
        }
        state = state.at(files.logTime(state.appliedEpoch()));
        queues = new SavedQueues(state, checkpoint, bodies);
    }

    /**
     * Opens a backup or a data directory, which may be damaged: see {@link Salvage}.
     *
     * @param withLog whether to replay a node's log after its checkpoint
     * @param reading notified before each file of a backup is read
     * @throws RuntimeException as {@link StorageFactory#salvage} does
     */
    public static SavedGrid open(StorageFactory storage, Path directory, boolean withLog, Consumer<String> reading) {
        SavedState files =
                storage.salvage(UserPaths.check(directory).toAbsolutePath().normalize(), reading);
        boolean done = false;
        try {
            SavedGrid grid = new SavedGrid(files, directory, withLog);
            done = true;
            return grid;
        } finally {
            if (!done) {
                files.close();
            }
        }
    }

    private static GridState read(Checkpoints.@Nullable Loaded checkpoint, Path directory) {
        if (checkpoint == null) {
            return GridState.EMPTY;
        }
        try {
            return StateCodec.read(checkpoint.state());
        } catch (ShortageException e) {
            throw new UnfinishedException("cannot read the checkpoint in " + directory + ": " + e.getMessage(), e);
        } catch (IOException | IllegalArgumentException e) {
            throw new CorruptionException(
                    directory + ", checkpoint " + checkpoint.index(), 0, "its state cannot be read: " + e.getMessage());
        }
    }

    private void replay() {
        try {
            files.log(this::apply);
        } catch (CorruptionException e) {
            logCorruption = e;
        }
        if (isStale()) {
            replayRemains();
        }
    }

    /** Continues after damage in the log. Entries apply until one is missing; later ones only yield {@link Orphans}. */
    private void replayRemains() {
        lastLogged = files.remainingLog(state.appliedIndex(), entry -> {
            if (entry.index() == state.appliedIndex() + 1
                    && entry.epoch() >= state.appliedEpoch()
                    && entry.time() >= state.time()) {
                apply(entry);
            } else {
                orphans.add(entry);
            }
        });
    }

    /** Describes the log entries that could not be applied. */
    Optional<String> lostEntries() {
        return lastLogged > state.appliedIndex()
                ? Optional.of("lost: the effects of log entries " + (state.appliedIndex() + 1) + "-" + lastLogged)
                : Optional.empty();
    }

    private void apply(LogEntry entry) {
        ApplyResult applied = state.apply(entry);
        applied.bodies().forEach(bodies::replay);
        state = applied.state();
    }

    Identity identity() {
        return files.identity();
    }

    /** The position of the last applied entry. */
    LogPosition last() {
        return new LogPosition(state.appliedEpoch(), state.appliedIndex());
    }

    /**
     * Describes the source node and its last entry. Of several nodes, the one with the highest entry has the most data.
     */
    String origin() {
        String source;
        try {
            source = "node " + identity().node() + " of cluster " + identity().cluster();
        } catch (CorruptionException e) { // part of the reported damage
            source = "an unknown node";
        }
        return "data of " + source + ", up to entry " + state.appliedEpoch() + ":" + state.appliedIndex();
    }

    /** The damaged files. Damage in a node's queue segments is found only by {@link IntactData#of}. */
    List<Damage> damage() {
        List<Damage> all = new ArrayList<>(files.damage());
        if (logCorruption != null) {
            all.add(new Damage(logCorruption, Damage.Scope.STATE));
        }
        return all;
    }

    private boolean isStale() {
        return damage().stream().anyMatch(damage -> damage.scope() == Damage.Scope.STATE);
    }

    /** Throws the damage in the log or the checkpoint, if it may have left the state stale. */
    void requireIntact() {
        for (Damage damage : damage()) {
            if (damage.scope() == Damage.Scope.STATE) {
                throw damage.cause();
            }
        }
    }

    SavedQueues queues() {
        return queues;
    }

    /** Throws an {@link IllegalArgumentException} if the selected queue or map does not exist. */
    SavedSelection select(Selection selection) {
        SavedSelection selected = new SavedSelection(state, selection);
        selected.check(files);
        return selected;
    }

    List<Orphans.Queue> orphans(Selection selection) {
        return orphans.queues(files, state, selection);
    }

    @Override
    public void close() {
        files.close();
    }
}
