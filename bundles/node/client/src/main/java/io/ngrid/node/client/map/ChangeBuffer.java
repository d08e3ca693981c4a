package io.ngrid.node.client.map;

import io.ngrid.node.state.map.MapChange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a map that one listener has yet to receive, in log order [L3]. A buffer that overflows is compacted: it drops the puts, which
 * the map's state can supply, and keeps the removals, which the state soon forgets. Not thread-safe.
 */
final class ChangeBuffer {
    /** The heap of a buffered removal without its key. It is less than that of the entry in its map. */
    private static final int REMOVAL_BYTES = 80;

    @SuppressWarnings("JdkObsolete") // an ArrayDeque that has failed to grow cannot even be cleared [D5]
    private final Queue<MapChange> changes = new LinkedList<>();

    private final boolean keepsPrevious;
    private long bytes;
    private boolean compacted;

    /** Only while the buffer is compacted. */
    private @Nullable PreviousValues skipped;

    ChangeBuffer(boolean keepsPrevious) {
        this.keepsPrevious = keepsPrevious;
    }

    void add(MapChange change) {
        if (skipped != null) {
            skipped.record(change);
        }
        if (compacted && change.key() == null) { // a clear supersedes all earlier removals
            changes.clear();
            bytes = 0;
        }
        if (!compacted || change.value() == null) {
            MapChange kept = keepsPrevious && !compacted ? change : change.withoutPrevious();
            changes.add(kept);
            bytes += sizeOf(kept);
        }
    }

    /** Keeps only the last clear and the removals after it, until the buffer is emptied. */
    void compact() {
        List<MapChange> all = takeAll();
        compacted = true;
        skipped = keepsPrevious ? new PreviousValues() : null;
        all.forEach(this::add);
    }

    boolean isCompacted() {
        return compacted;
    }

    int size() {
        return changes.size();
    }

    long bytes() {
        return bytes;
    }

    /** The size of the previous values of a compacted buffer, which {@link #bytes} excludes. */
    long skippedBytes() {
        return skipped == null ? 0 : skipped.bytes();
    }

    /** Removes the previous values of a compacted buffer, and stops recording them. */
    PreviousValues takeSkipped() {
        PreviousValues taken = skipped == null ? new PreviousValues() : skipped;
        skipped = null;
        return taken;
    }

    long firstIndex() {
        return changes.element().index();
    }

    /** Removes the changes of the first log entry. */
    ArrayDeque<MapChange> takeEntry() {
        long index = firstIndex();
        ArrayDeque<MapChange> entry = new ArrayDeque<>(1);
        while (!changes.isEmpty() && changes.element().index() == index) {
            bytes -= sizeOf(changes.element());
            entry.add(changes.remove());
        }
        return entry;
    }

    List<MapChange> takeAll() {
        List<MapChange> all = new ArrayList<>(changes);
        clear();
        return all;
    }

    void clear() {
        changes.clear();
        bytes = 0;
        compacted = false;
        skipped = null;
    }

    /** Only a compacted buffer counts the overhead, because the number of its changes has no other limit. */
    private long sizeOf(MapChange change) {
        return length(change.key())
                + length(change.value())
                + length(change.previous())
                + (compacted ? REMOVAL_BYTES : 0);
    }

    private static long length(byte @Nullable [] array) {
        return array == null ? 0 : array.length;
    }
}
