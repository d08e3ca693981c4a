package io.ngrid.node.loop.apply;

import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.loop.lanes.GroupLanes;
import io.ngrid.node.state.ChangedNames;
import io.ngrid.node.state.FanOut;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.spi.EpochStart;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.Bodies;
import io.ngrid.spi.storage.ChangeLog;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Schedules committed entries for application, within memory limits. Small batches are applied inline, all others on
 * the apply lane. Event loop only.
 */
public final class ApplyScheduler {
    private static final int BATCH_BYTES = 1 << 20;

    /** Applying a batch up to this size is faster than waking the apply lane. */
    private static final long MAX_INLINE_BYTES = 8 << 10;

    static final long MAX_IN_FLIGHT_BYTES = 8L << 20;

    /**
     * Limited to a quarter of the heap, so that a queue that grows faster than checkpoints are written cannot exhaust
     * memory.
     */
    static final long MAX_BODIES_IN_MEMORY =
            Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 4);

    /** Notified of each applied batch, on the event loop. */
    public interface Listener {
        void applied(GridState state, List<Applier.AppliedCommand> outcomes, long[] hashes, ChangedNames names);
    }

    private final ChangeLog log;
    private final Bodies bodies;
    private final GroupLanes lanes;
    private final Listener listener;
    private final Applier applier;
    private long commitIndex;
    private long submittedIndex;
    private long inFlightBytes;

    private record Batch(long lastIndex, long bytes) {}

    /** The batches in flight, which complete in submission order. */
    private final Deque<Batch> inFlight = new ArrayDeque<>();

    /** Whether the applier has not finished a batch. The rest is submitted again when none is in flight. */
    private boolean cutShort;

    /** The last index that the listener was notified of. */
    private long completedIndex;

    /** The last index submitted to the apply lane. Nothing may be applied inline until it has completed. */
    private long lastOnLane;

    private boolean stopped;

    /**
     * Starts after the last index applied to the given state.
     *
     * @param maps notified of each batch's map changes, on the thread that applied it
     */
    public ApplyScheduler(
            GridState start,
            ChangeLog log,
            Bodies bodies,
            GroupLanes lanes,
            BiConsumer<GridState, List<MapChange>> maps,
            Listener listener) {
        this.log = log;
        this.bodies = bodies;
        this.lanes = lanes;
        this.listener = listener;
        this.applier = new Applier(start, bodies, (state, outcomes, hashes, changes, names) -> {
            maps.accept(state, changes);
            lanes.loop().execute(() -> applied(state, outcomes, hashes, names));
        });
        this.commitIndex = start.appliedIndex();
        this.submittedIndex = start.appliedIndex();
    }

    public Applier applier() {
        return applier;
    }

    public GridState state() {
        return applier.state();
    }

    public void committed(long index) {
        commitIndex = index;
        schedule();
    }

    /** Submits further batches as far as the memory limits allow. */
    public void schedule() {
        while (submittedIndex < commitIndex
                && !cutShort
                && inFlightBytes < MAX_IN_FLIGHT_BYTES
                && bodies.memoryBytes() < MAX_BODIES_IN_MEMORY) {
            List<LogEntry> entries = log.entries(submittedIndex + 1, BATCH_BYTES);
            List<LogEntry> batch =
                    List.copyOf(entries.subList(0, (int) Math.min(entries.size(), commitIndex - submittedIndex)));
            submittedIndex += batch.size();
            long bytes = 0;
            boolean inline = completedIndex >= lastOnLane;
            for (LogEntry entry : batch) {
                bytes += entry.size();
                inline = inline && bytes <= MAX_INLINE_BYTES && isCheap(entry);
            }
            inFlightBytes += bytes;
            inFlight.add(new Batch(submittedIndex, bytes));

            if (inline) {
                applier.apply(batch);
            } else {
                lastOnLane = submittedIndex;
                lanes.apply().execute(() -> applier.apply(batch));
            }
        }
    }

    /**
     * Whether the entry is quick to apply regardless of the state's size. Heartbeats wait while it is applied inline.
     */
    private boolean isCheap(LogEntry entry) {
        return switch (entry.kind()) {
            case COMMAND -> CommandCodec.isCheap(entry.payload()) && !publishes(entry);
            case NO_OP -> EpochStart.bridgedBy(entry) == 0 && !EpochStart.isPlanned(entry); // else it extends leases
            case TICK -> true;
            default -> false;
        };
    }

    /** The work of a publication grows with the subscriptions [Q36]. Only small entries get here, so decoding them is cheap. */
    private boolean publishes(LogEntry entry) {
        if (state().subscriptions().byTopic().isEmpty()) {
            return false;
        }
        Command command;
        try {
            command = CommandCodec.decode(entry.payload());
        } catch (IllegalArgumentException e) {
            return false; // a malformed command has no effect
        }
        return switch (command) {
            // The actions of a step have the same destination.
            case Command.Batch batch -> batch.steps().stream().anyMatch(step -> FanOut.publishes(step.action(0)));
            case Command.Execute execute -> FanOut.publishes(execute.action());
            case Command.OpenSession _, Command.CloseSession _, Command.DropElements _, Command.MarkDamaged _ -> false;
        };
    }

    private void applied(GridState state, List<Applier.AppliedCommand> outcomes, long[] hashes, ChangedNames names) {
        if (stopped) {
            return;
        }
        Batch batch = inFlight.remove();
        inFlightBytes -= batch.bytes;
        completedIndex = state.appliedIndex();
        cutShort |= completedIndex < batch.lastIndex;
        if (cutShort && inFlight.isEmpty()) {
            cutShort = false;
            submittedIndex = completedIndex;
            lastOnLane = completedIndex;
        }
        if (hashes.length > 0) {
            listener.applied(state, outcomes, hashes, names);
        }
        schedule();
    }

    /** Ignores the results of batches still in flight. */
    public void stop() {
        stopped = true;
    }
}
