package io.ngrid.storage.checkpoint;

import io.ngrid.spi.ReplayLevels;
import io.ngrid.storage.checkpoint.PendingBodies.Batch;
import io.ngrid.storage.log.LogSegment;
import io.ngrid.storage.log.SegmentedLog;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.storage.segment.SplicedLayout;
import io.ngrid.storage.segment.SplicedSegment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which bodies a checkpoint leaves in the log instead of copying them. A shared log segment outlives the
 * log's compaction, so sharing is worth its space only while enough of it is live; see {@link SpaceReclaimer}.
 */
public final class LogSharing {
    /** A log segment is shared if at least a quarter of it is live. */
    private static final int SHARE_DIVISOR = 4;

    /** A smaller part of a log segment does not justify two more files for a queue. */
    private static final int PART_DIVISOR = 64;

    /** Offsets in spliced segments have 32 bits. */
    private static final long MAX_SEGMENT_BYTES = 1L << 30;

    private final SegmentedLog log;
    private final int largeBodyBytes;
    private final IntSupplier level;

    /** @param level the feature level in the node's identity, which keeps older versions from opening the files [U1] */
    public LogSharing(SegmentedLog log, int largeBodyBytes, IntSupplier level) {
        this.log = log;
        this.largeBodyBytes = largeBodyBytes;
        this.level = level;
    }

    BodyLocator locator() {
        return new BodyLocator(largeBodyBytes);
    }

    /** Consecutive batches of a queue, whose large bodies are in one log segment or in none. */
    static final class Run {
        private final List<Batch> batches = new ArrayList<>();
        private final List<Long> payloadOffsets = new ArrayList<>();
        private @Nullable LogSegment segment;
        private long bytesInLog;
        private long bytes;

        long first() {
            return batches.getFirst().first();
        }

        /** The size of the bodies' records. */
        long bytes() {
            return bytes;
        }

        /** The log segment to share; null if the bodies are to be copied. */
        SplicedSegment.@Nullable Source source() {
            return segment == null
                    ? null
                    : new SplicedSegment.Source(segment.path, segment.header.number(), segment.header.size());
        }

        void writeTo(SplicedSegment.Sink sink) throws IOException {
            for (int i = 0; i < batches.size(); i++) {
                long payload = payloadOffsets.get(i);
                batches.get(i)
                        .read((sequence, body, offset) -> sink.add(
                                sequence,
                                body,
                                payload == SplicedSegment.NOT_IN_LOG || offset == BodyLocator.NOT_FOUND
                                        ? SplicedSegment.NOT_IN_LOG
                                        : payload + offset));
            }
        }
    }

    /** Divides the unwritten bodies of each queue into runs. */
    static Map<Long, List<Run>> plan(
            @Nullable LogSharing sharing, Map<Long, List<Batch>> unwritten, List<QueueSegment> existing) {
        Map<Long, List<Run>> plan = new LinkedHashMap<>();
        Map<Long, Long> live = liveBytes(existing);
        unwritten.forEach((queue, batches) -> plan.put(queue, runs(sharing, batches, live)));
        for (List<Run> runs : plan.values()) {
            for (Run run : runs) {
                LogSegment segment = run.segment;
                if (segment != null
                        && (run.bytesInLog * PART_DIVISOR < segment.header.size()
                                || live.getOrDefault(segment.header.number(), 0L) * SHARE_DIVISOR
                                        < segment.header.size())) {
                    run.segment = null;
                }
            }
        }
        return plan;
    }

    private static List<Run> runs(@Nullable LogSharing sharing, List<Batch> batches, Map<Long, Long> live) {
        List<Run> runs = new ArrayList<>();
        Run run = null;
        for (Batch batch : batches) {
            SegmentedLog.Location location = sharing == null ? null : sharing.locate(batch);
            if (run == null || (location != null && location.segment() != run.segment)) {
                run = new Run();
                run.segment = location == null ? null : location.segment();
                runs.add(run);
            }
            run.batches.add(batch);
            run.bytes += batch.recordBytes();
            run.payloadOffsets.add(location == null ? SplicedSegment.NOT_IN_LOG : location.offset());
            if (location != null) {
                long bytes = batch.bytesInEntry();
                run.bytesInLog += bytes;
                live.merge(location.segment().header.number(), bytes, Long::sum);
            }
        }
        return runs;
    }

    private SegmentedLog.@Nullable Location locate(Batch batch) {
        SegmentedLog.Location location =
                batch.entry() == 0 || level.getAsInt() < ReplayLevels.SHARED_BODIES ? null : log.locate(batch.entry());
        return location == null || location.segment().header.size() > MAX_SEGMENT_BYTES ? null : location;
    }

    /** A lower bound on the live bytes of each shared log segment, by its number. */
    private static Map<Long, Long> liveBytes(List<QueueSegment> segments) {
        Map<Long, Long> live = new HashMap<>();
        for (QueueSegment segment : segments) {
            SplicedLayout layout = segment.spliced();
            if (layout != null) {
                live.merge(layout.logSegment(), segment.liveBytes(), Long::sum);
            }
        }
        return live;
    }

    /** The log counts the segments from this number onwards as its own disk use. */
    long firstSegment() {
        return log.firstSegment();
    }
}
