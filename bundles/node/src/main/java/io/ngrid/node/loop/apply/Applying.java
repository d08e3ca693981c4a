package io.ngrid.node.loop.apply;

import io.ngrid.node.loop.lanes.GroupLanes;
import io.ngrid.node.state.CommandCodec;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.MapChange;
import io.ngrid.spi.EpochStart;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.Bodies;
import io.ngrid.spi.storage.ChangeLog;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Applies committed entries: few and small ones at once, the others on the apply lane, within bounds of memory. Event loop only.
 */
public final class Applying {
    private static final int BATCH_BYTES = 1 << 20;

    /** What is smaller is applied sooner than another lane wakes up. */
    private static final long BRIEF_BYTES = 8 << 10;

    private static final long MAX_HANDED_BYTES = 8L << 20;

    /** A quarter of a small heap: a node must not run out of memory because a queue grows faster than checkpoints are written. */
    static final long MAX_BODIES_IN_MEMORY =
            Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 4);

    /** Hears of what was applied, on the event loop. */
    public interface Listener {
        /** A batch was applied. */
        void applied(GridState state, List<Applier.AppliedCommand> outcomes, long[] hashes);
    }

    private final ChangeLog log;
    private final Bodies bodies;
    private final GroupLanes lanes;
    private final Listener listener;
    private final Applier applier;
    private long commitIndex;
    private long handedIndex;
    private long handedBytes;

    /** Batches handed over, and those whose end was heard of. */
    private long handed;

    private long ended;

    /** The last batch that went to the apply lane: before its end, nothing may be applied here. */
    private long lastOnLane;

    private boolean over;

    /** @param maps told what each batch did to maps, where it was applied */
    public Applying(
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
        this.applier = new Applier(
                start,
                bodies,
                (state, outcomes, hashes, bytes) -> lanes.loop().execute(() -> applied(state, outcomes, hashes, bytes)),
                maps);
        this.commitIndex = start.appliedIndex();
        this.handedIndex = start.appliedIndex();
    }

    public Applier applier() {
        return applier;
    }

    public GridState state() {
        return applier.state();
    }

    public void committed(long index) {
        commitIndex = index;
        feed();
    }

    /** Goes on, now that there may be room. */
    public void feed() {
        while (handedIndex < commitIndex
                && handedBytes < MAX_HANDED_BYTES
                && bodies.memoryBytes() < MAX_BODIES_IN_MEMORY) {
            List<LogEntry> entries = log.entries(handedIndex + 1, BATCH_BYTES);
            long last = entries.get(entries.size() - 1).index();
            if (last > commitIndex) {
                entries = entries.subList(0, (int) (commitIndex - handedIndex));
            }
            List<LogEntry> batch = List.copyOf(entries);
            handedIndex += batch.size();
            long bytes = batch.stream().mapToLong(LogEntry::size).sum();
            handedBytes += bytes;
            handed++;
            if (ended >= lastOnLane && bytes <= BRIEF_BYTES && batch.stream().allMatch(Applying::isBrief)) {
                applier.apply(batch);
            } else {
                lastOnLane = handed;
                lanes.apply().execute(() -> applier.apply(batch));
            }
        }
    }

    /** Whether it cannot take long, however large the state is: heartbeats wait meanwhile. */
    private static boolean isBrief(LogEntry entry) {
        return switch (entry.kind()) {
            case COMMAND -> CommandCodec.isBrief(entry.payload());
            case NO_OP -> EpochStart.bridgedBy(entry) == 0; // otherwise it extends every lease
            case TICK -> true;
            default -> false;
        };
    }

    private void applied(GridState state, List<Applier.AppliedCommand> outcomes, long[] hashes, long bytes) {
        if (over) {
            return;
        }
        handedBytes -= bytes;
        ended++;
        listener.applied(state, outcomes, hashes);
        feed();
    }

    /** Whatever is still under way is of no interest. */
    public void end() {
        over = true;
    }
}
