package io.ngrid.node.loop.apply;

import io.ngrid.node.command.Outcome;
import io.ngrid.node.state.ApplyResult;
import io.ngrid.node.state.BodyChanges;
import io.ngrid.node.state.ChangedNames;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.Bodies;
import io.ngrid.spi.storage.FrozenBodies;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Applies committed entries to the state, in order. Runs on the apply lane or, while that lane is idle, on the event
 * loop, so there is one writer at a time. Performs no I/O [R6]. The published state is immutable, so other lanes read
 * it without locking.
 */
public final class Applier {
    /**
     * The limit on element bodies in memory. The batches in flight can reach it, because each publication adds its
     * body to many queues [Q36].
     */
    static final long MAX_BODIES_BYTES = ApplyScheduler.MAX_BODIES_IN_MEMORY + 2 * ApplyScheduler.MAX_IN_FLIGHT_BYTES;

    /** Notified of each batch, on the thread that applied it. */
    public interface Listener {
        /**
         * Called after a batch was applied.
         *
         * @param state the resulting state
         * @param outcomes the outcomes of its commands, in index order
         * @param hashes the running hash after each entry
         * @param changes its changes to maps
         * @param names the queues and maps that it may have changed
         */
        void applied(
                GridState state,
                List<AppliedCommand> outcomes,
                long[] hashes,
                List<MapChange> changes,
                ChangedNames names);
    }

    /** A command's log entry and its outcome. */
    public record AppliedCommand(LogEntry entry, Outcome outcome) {
        public long index() {
            return entry.index();
        }
    }

    /** A state and the element bodies that were live in it, captured for a checkpoint. */
    record Frozen(GridState state, FrozenBodies bodies) {}

    private final Bodies bodies;
    private final Listener listener;

    private volatile GridState state;
    private volatile long lastMapChange;

    /** Whether a batch was started but not finished, so the body store may be ahead of the state. Guarded by this. */
    private boolean partiallyApplied;

    /** Whether the last batch stopped early at the memory limit for bodies. Guarded by this. */
    private boolean cutShort;

    public Applier(GridState state, Bodies bodies, Listener listener) {

        this.state = state;
        this.bodies = bodies;
        this.listener = listener;
    }

    /** The most recently published state. Any thread. */
    public GridState state() {
        return state;
    }

    /** The last index of the latest batch that created, changed or deleted a map; 0 if there was none. Any thread. */
    long lastMapChange() {
        return lastMapChange;
    }

    /**
     * Applies a batch, or as much of it as the memory for bodies allows. Later batches then have no effect until the rest is submitted
     * again. After an exception the state and the bodies are inconsistent, so all later calls fail.
     */
    public synchronized void apply(List<LogEntry> entries) {
        checkConsistent();
        partiallyApplied = true;
        GridState next = state;
        List<AppliedCommand> outcomes = new ArrayList<>(entries.size());
        long[] hashes = new long[entries.size()];
        List<MapChange> changes = new ArrayList<>();
        ChangedNames names = new ChangedNames();
        int count = 0;

        for (LogEntry entry : entries) {
            cutShort =
                    (cutShort && entry.index() > next.appliedIndex() + 1) || bodies.memoryBytes() >= MAX_BODIES_BYTES;
            if (cutShort) {
                hashes = Arrays.copyOf(hashes, count);
                break;
            }

            ApplyResult applied = next.apply(entry);
            bodies.applying(entry);
            BodyChanges.apply(applied.bodies(), bodies);
            next = applied.state();
            changes.addAll(applied.changes());
            names.addAll(applied.names());
            hashes[count++] = next.hash();
            Outcome outcome = applied.outcome();
            if (outcome != null) {
                outcomes.add(new AppliedCommand(entry, outcome));
            }
        }
        if (!names.maps().isEmpty()) {
            lastMapChange = next.appliedIndex();
        }
        state = next; // publishes a command's deduplication marks and effects atomically [H01]
        partiallyApplied = false;

        listener.applied(next, outcomes, hashes, changes, names);
    }

    /**
     * Captures the state for a checkpoint. Called on the apply lane, between batches.
     *
     * @throws IllegalStateException if a batch was partially applied; a restart could not replay the log from such a
     *     state
     */
    synchronized Frozen freeze() {
        checkConsistent();
        GridState current = state;
        return new Frozen(current, bodies.freeze(current.appliedIndex(), current.appliedEpoch(), current.time()));
    }

    private void checkConsistent() {
        if (partiallyApplied) {
            throw new IllegalStateException(
                    "the batch after index " + state.appliedIndex() + " was partially applied: restart the node");
        }
    }
}
