package io.ngrid.storage.segment;

import io.ngrid.storage.segment.QueueStore.Fsync;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The sealed segments of a queue that have not been synced yet, oldest first. */
public final class UnsyncedSegments {
    /** If the background fsync falls this many segments behind, a roll syncs them inline. */
    private static final int MAX_BACKLOG = 8;

    private final int maxUnsynced;
    private final List<QueueSegment> segments = new ArrayList<>();

    /**
     * @param maxUnsynced number of segments that may stay unsynced
     */
    UnsyncedSegments(int maxUnsynced) {
        this.maxUnsynced = maxUnsynced;
    }

    boolean isEmpty() {
        return segments.isEmpty();
    }

    void add(QueueSegment full) {
        segments.add(full);
    }

    void remove(QueueSegment segment) {
        segments.remove(segment);
    }

    void removeAll(List<QueueSegment> durable) {
        segments.removeAll(durable);
    }

    /** Returns an fsync of all segments, or null if there are none. */
    @Nullable
    Fsync all() {
        return of(segments);
    }

    /** Returns an fsync of all segments plus the active one, whose records end at the given position. */
    Fsync with(QueueSegment current, long position) {
        List<QueueSegment> all = new ArrayList<>(segments);
        all.add(current);
        return new Fsync(all, position);
    }

    /** Returns an fsync of the segments in excess of the limit, or null if there are none. */
    @Nullable
    public Fsync surplus() {
        return of(segments.subList(0, Math.max(0, segments.size() - maxUnsynced)));
    }

    public boolean hasSurplus() {
        return segments.size() > maxUnsynced;
    }

    boolean isBacklogged() {
        return segments.size() > maxUnsynced + MAX_BACKLOG;
    }

    /** Returns an fsync of only the oldest segment, or null unless several are deliberately left unsynced. */
    @Nullable
    public Fsync oldest() {
        return maxUnsynced > 0 && segments.size() > 1 ? of(segments.subList(0, 1)) : null;
    }

    private static @Nullable Fsync of(List<QueueSegment> oldest) {
        return oldest.isEmpty()
                ? null
                : new Fsync(List.copyOf(oldest), oldest.getLast().end());
    }
}
