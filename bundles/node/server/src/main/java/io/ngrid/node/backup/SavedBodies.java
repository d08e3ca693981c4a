package io.ngrid.node.backup;

import io.ngrid.node.state.BodyChange;
import io.ngrid.node.state.queue.ReadOnlyQueue.RangeConsumer;
import io.ngrid.spi.storage.SavedState;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The bodies of a {@link SavedGrid}: those that its checkpoint lists, and those of the log entries after it. */
final class SavedBodies {
    /** Bounds the heap, because millions of elements can each be a range. Each batch reads its files from their start. */
    private static final int MAX_RANGES = 100_000;

    private final SavedState files;
    private final int maxRanges;
    private final Map<Long, TreeMap<Long, byte[]>> replayed = new HashMap<>();

    SavedBodies(SavedState files) {
        this(files, MAX_RANGES);
    }

    SavedBodies(SavedState files, int maxRanges) {
        this.files = files;
        this.maxRanges = maxRanges;
    }

    /** Applies a change of an entry after the checkpoint. */
    void replay(BodyChange change) {
        change.forEachNew((key, sequence, body) ->
                replayed.computeIfAbsent(key, number -> new TreeMap<>()).put(sequence, body));
        change.forEachRelease(release -> {
            TreeMap<Long, byte[]> bodies = replayed.get(release.queue());
            if (bodies != null) {
                bodies.subMap(release.first(), true, release.last(), true).clear();
            }
        });
    }

    /**
     * Streams bodies in order.
     *
     * @param key their key in the body store
     * @param checkpointEnd the first sequence that was assigned after the checkpoint
     * @param ranges reports the sequences as inclusive ranges, lowest first
     */
    void read(long key, long checkpointEnd, Consumer<RangeConsumer> ranges, SavedState.BodySink sink) {
        TreeMap<Long, Long> saved = new TreeMap<>();
        TreeMap<Long, byte[]> later = replayed.getOrDefault(key, new TreeMap<>());
        ranges.accept((first, last) -> {
            if (first < checkpointEnd) {
                Map.Entry<Long, Long> previous = saved.lastEntry();
                long start = previous != null && previous.getValue() + 1 == first ? previous.getKey() : first;
                saved.put(start, Math.min(last, checkpointEnd - 1));
            }
            if (saved.size() == maxRanges || last >= checkpointEnd) {
                readSaved(key, saved, sink);
            }
            if (last >= checkpointEnd) {
                later.subMap(Math.max(first, checkpointEnd), last + 1).forEach(sink::body);
            }
        });
        readSaved(key, saved, sink);
    }

    private void readSaved(long key, TreeMap<Long, Long> ranges, SavedState.BodySink sink) {
        if (!ranges.isEmpty()) {
            files.bodies(key, ranges, sink);
            ranges.clear();
        }
    }
}
