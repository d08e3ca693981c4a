package io.ngrid.storage.checkpoint;

import io.ngrid.storage.segment.CheckpointedStore;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.storage.segment.SplicedLayout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The space that the queue files took at one instant. Immutable, so the event loop need not visit any queue. */
final class DiskUse {
    static final DiskUse NONE = new DiskUse(Map.of());

    private final long segmentBytes;
    private final Map<Long, Long> byQueue;

    /** For each shared log segment, by its number, the total size of it and of all earlier shared ones. */
    private final NavigableMap<Long, Long> sharedUpTo = new TreeMap<>();

    DiskUse(Map<Long, CheckpointedStore> stores) {
        long total = 0;
        List<Map.Entry<Long, Long>> queues = new ArrayList<>();
        for (Map.Entry<Long, CheckpointedStore> queue : stores.entrySet()) {
            long length = 0;
            for (QueueSegment segment : queue.getValue().segments()) {
                length += segment.length();
                total += count(segment);
            }
            for (QueueSegment segment : queue.getValue().compactor().replaced()) {
                total += count(segment);
            }
            if (length > 0) {
                queues.add(Map.entry(queue.getKey(), length));
            }
        }
        segmentBytes = total;
        long shared = 0;
        for (Map.Entry<Long, Long> logSegment : sharedUpTo.entrySet()) {
            shared += logSegment.getValue();
            logSegment.setValue(shared);
        }
        queues.sort(Map.Entry.<Long, Long>comparingByValue().reversed());
        Map<Long, Long> sorted = new LinkedHashMap<>();
        queues.forEach(queue -> sorted.put(queue.getKey(), queue.getValue()));
        byQueue = Collections.unmodifiableMap(sorted);
    }

    private long count(QueueSegment segment) {
        SplicedLayout layout = segment.spliced();
        if (layout != null) {
            sharedUpTo.put(layout.logSegment(), layout.logBytes());
        }
        return segment.diskBytes();
    }

    /** The total, including the shared log segments that the log has released and no longer counts. */
    long bytes(long firstSegmentOfLog) {
        Map.Entry<Long, Long> shared = sharedUpTo.lowerEntry(firstSegmentOfLog);
        return segmentBytes + (shared == null ? 0 : shared.getValue());
    }

    /** The length of each queue's segments, including their shared bodies, from the largest to the smallest. */
    Map<Long, Long> byQueue() {
        return byQueue;
    }
}
