package io.ngrid.storage.segment;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The ordered, copy-on-write list of a queue's segments. There is a single writer; any thread may read. */
final class SegmentList {
    private volatile List<QueueSegment> segments = List.of();

    List<QueueSegment> all() {
        return segments;
    }

    boolean isEmpty() {
        return segments.isEmpty();
    }

    /** Returns the newest segment, which is the active one unless it is sealed. */
    QueueSegment last() {
        return segments.getLast();
    }

    void add(QueueSegment segment) {
        List<QueueSegment> updated = new ArrayList<>(segments);
        updated.add(segment);
        segments = List.copyOf(updated);
    }

    void remove(QueueSegment segment) {
        List<QueueSegment> updated = new ArrayList<>(segments);
        updated.remove(segment);
        segments = List.copyOf(updated);
    }

    /** Atomically replaces a run of adjacent segments with one segment. */
    void replace(List<QueueSegment> run, QueueSegment replacement) {
        List<QueueSegment> all = new ArrayList<>(segments);
        all.set(all.indexOf(run.getFirst()), replacement);
        all.removeAll(run);
        segments = List.copyOf(all);
    }

    /** Returns the segment that would hold the given sequence, or null. */
    @Nullable
    QueueSegment find(long sequence) {
        List<QueueSegment> all = segments;
        int at = floor(all, sequence);
        return at < 0 || all.get(at).last < sequence ? null : all.get(at);
    }

    /** Returns the segments that may hold elements in {@code [first, last]}. */
    List<QueueSegment> between(long first, long last) {
        List<QueueSegment> all = segments;
        return all.subList(Math.max(0, floor(all, first)), floor(all, last) + 1);
    }

    /** Returns the position of the last segment that starts at or before the given sequence, or -1. */
    private static int floor(List<QueueSegment> all, long sequence) {
        int low = 0;
        int high = all.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (all.get(middle).first() <= sequence) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }
}
