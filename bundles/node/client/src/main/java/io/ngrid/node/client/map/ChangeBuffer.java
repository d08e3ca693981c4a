package io.ngrid.node.client.map;

import io.ngrid.node.state.map.MapChange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedList;
import java.util.List;
import java.util.Queue;

/**
 * The changes of a map that one listener has yet to receive, in log order [L3]. A buffer that overflows is compacted: it drops the puts, which
 * the map's state can supply, and keeps the removals, which the state soon forgets. Not thread-safe.
 */
final class ChangeBuffer {
    /** The heap of a buffered removal without its key. It is less than that of the entry in its map. */
    private static final int REMOVAL_BYTES = 80;

    @SuppressWarnings("JdkObsolete") // an ArrayDeque that has failed to grow cannot even be cleared [D5]
    private final Queue<MapChange> changes = new LinkedList<>();

    private long bytes;
    private boolean compacted;

    void add(MapChange change) {
        if (compacted && change.key() == null) { // a clear supersedes all earlier removals
            changes.clear();
            bytes = 0;
        }
        if (!compacted || change.value() == null) {
            changes.add(change);
            bytes += sizeOf(change);
        }
    }

    /** Keeps only the last clear and the removals after it, until the buffer is emptied. */
    void compact() {
        List<MapChange> all = takeAll();
        compacted = true;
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

    /** Removes the changes of the first log entry. */
    ArrayDeque<MapChange> takeEntry() {
        long index = changes.element().index();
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
    }

    /** Only a compacted buffer counts the overhead, because the number of its changes has no other limit. */
    private long sizeOf(MapChange change) {
        byte[] key = change.key();
        byte[] value = change.value();
        return (key == null ? 0L : key.length) + (value == null ? 0 : value.length) + (compacted ? REMOVAL_BYTES : 0);
    }
}
