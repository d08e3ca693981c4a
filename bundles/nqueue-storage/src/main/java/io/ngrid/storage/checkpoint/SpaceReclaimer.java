package io.ngrid.storage.checkpoint;

import io.ngrid.api.Printable;
import io.ngrid.spi.storage.Checkpoints.LiveBodies;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.storage.file.ParallelTasks;
import io.ngrid.storage.segment.CheckpointedStore;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.storage.segment.SegmentCompactor.Compaction;
import io.ngrid.storage.segment.SplicedLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts segments for one checkpoint, until the files that it lists take at most eight times their live bytes plus
 * two segments. This holds both on disk and for the reassembled segments in a snapshot. The originals are deleted once
 * the checkpoint is published.
 *
 * <p>A file is read only if the lower bound on its live bytes does not prove that an eighth is live, and then copied if
 * less than a fifth is. The margin keeps a file near the limit from being read for every checkpoint.
 */
final class SpaceReclaimer {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceReclaimer.class);
    private static final int MAX_RATIO = 8;
    private static final int COPY_RATIO = 5;

    /** The space, in segments and for all queues together, that may be left to segments that are still in use. */
    private static final int SPARED_SEGMENTS = 2;

    /** An fsync counts as this much work, so that many small segments do not count as none. */
    private static final long MIN_WORK_BYTES = 64 << 10;

    /** The body store during the checkpoint. Called by several threads. */
    interface Host {
        /** Switches readers to a copy. Returns false if it does not hold exactly the live elements. */
        boolean replace(CheckpointedStore store, Compaction copied);

        /** Whether the rest should be left to the next checkpoint, given the bytes read and written so far. */
        boolean shouldPostpone(long workBytes);

        /** Starts the repair of a segment [D6]. */
        void damaged(CorruptionException damage);
    }

    private record Owned(long queue, CheckpointedStore store, QueueSegment segment) {}

    private final Disk disk;
    private final Map<Long, CheckpointedStore> stores;
    private final Map<Long, Long> bounds;
    private final long segmentBytes;
    private final LiveBodies live;
    private final Host host;
    private final Map<Long, LongPredicate> liveByQueue = new ConcurrentHashMap<>();
    private final Set<Long> failedQueues = ConcurrentHashMap.newKeySet();
    private final Set<QueueSegment> measured = ConcurrentHashMap.newKeySet();
    private final AtomicLong workBytes = new AtomicLong();

    /** @param bounds the last sequence of each queue that belongs to the checkpoint */
    SpaceReclaimer(
            Disk disk,
            Map<Long, CheckpointedStore> stores,
            Map<Long, Long> bounds,
            long segmentBytes,
            LiveBodies live,
            Host host) {
        this.disk = disk;
        this.stores = stores;
        this.bounds = bounds;
        this.segmentBytes = segmentBytes;
        this.live = live;
        this.host = host;
    }

    void run() throws IOException {
        Map<Long, List<Owned>> byQueue = new TreeMap<>();
        for (Owned suspect : suspects()) {
            byQueue.computeIfAbsent(suspect.queue, queue -> new ArrayList<>()).add(suspect);
        }
        ParallelTasks.run(disk, List.copyOf(byQueue.values()), SpaceReclaimer::queueLength, suspects -> {
            for (Owned suspect : suspects) {
                attempt(suspect, this::compactIfSparse);
            }
        });
        // A copy also merges its small neighbours, which leaves less of their log segments in use.
        boolean copied = true;
        while (copied) {
            copied = unshareLogSegments();
        }
    }

    private static long queueLength(List<Owned> suspects) {
        return suspects.getFirst().store.segments().stream()
                .mapToLong(QueueSegment::length)
                .sum();
    }

    /** The segments that may be sparse. Those that are being filled or consumed in order are spared, smallest first. */
    private List<Owned> suspects() {
        List<Owned> suspects = new ArrayList<>();
        stores.forEach((queue, store) -> {
            for (QueueSegment segment : store.segments()) {
                if (segment.live() > 0 && segment.mayBeSparse()) {
                    suspects.add(new Owned(queue, store, segment));
                }
            }
        });
        List<QueueSegment> inUse = suspects.stream()
                .map(Owned::segment)
                .filter(QueueSegment::isInUse)
                .sorted(Comparator.comparingLong(QueueSegment::length))
                .toList();
        Set<QueueSegment> spared = new HashSet<>();
        long bytes = 0;
        for (QueueSegment segment : inUse) {
            bytes += segment.length();
            if (bytes <= SPARED_SEGMENTS * segmentBytes) {
                spared.add(segment);
            }
        }
        suspects.removeIf(suspect -> spared.contains(suspect.segment));
        return suspects;
    }

    private void compactIfSparse(Owned suspect) throws IOException {
        if (isSparse(suspect.queue, suspect.segment)) {
            compact(suspect);
        }
    }

    private boolean isSparse(long queue, QueueSegment segment) throws IOException {
        if (segment.live() > 0 && segment.mayBeSparse()) {
            measure(queue, segment);
        }
        return segment.live() == 0
                || (measured.contains(segment) && segment.liveBytes() * COPY_RATIO < segment.length());
    }

    /** Copies the remaining bodies out of mostly unused log segments, and returns whether there were any. */
    private boolean unshareLogSegments() throws IOException {
        Map<Long, List<Owned>> byLogSegment = new TreeMap<>();
        stores.forEach((queue, store) -> {
            for (QueueSegment segment : store.segments()) {
                SplicedLayout layout = segment.spliced();
                if (layout != null && segment.live() > 0) {
                    byLogSegment
                            .computeIfAbsent(layout.logSegment(), number -> new ArrayList<>())
                            .add(new Owned(queue, store, segment));
                }
            }
        });
        boolean copied = false;
        for (List<Owned> sharers : byLogSegment.values()) {
            if (!exceeds(sharers, MAX_RATIO)) {
                continue;
            }
            boolean exact = true;
            for (Owned sharer : sharers) {
                exact &= attempt(sharer, each -> measure(each.queue, each.segment));
            }
            if (exact && exceeds(sharers, COPY_RATIO)) {
                for (Owned sharer : sharers) {
                    copied |= attempt(sharer, this::compact);
                }
            }
        }
        return copied;
    }

    /** Whether a log segment and the spliced files that share it may take more than a multiple of their live bytes. */
    private static boolean exceeds(List<Owned> sharers, int ratio) {
        long logBytes = 0;
        long excess = 0;
        for (Owned sharer : sharers) {
            SplicedLayout layout = sharer.segment.spliced();
            logBytes = layout == null ? logBytes : layout.logBytes();
            excess += sharer.segment.diskBytes() - ratio * sharer.segment.liveBytes();
        }
        return logBytes + excess > 0;
    }

    /** Returns false if the step failed or was postponed, or if the segment has been merged with a neighbour. */
    private boolean attempt(Owned owned, ParallelTasks.Task<Owned> step) {
        if (failedQueues.contains(owned.queue)
                || owned.segment.needsRepair()
                || owned.store.find(owned.segment.first()) != owned.segment
                || host.shouldPostpone(workBytes.get())) {
            return false;
        }
        try {
            step.run(owned);
            return true;
        } catch (CorruptionException e) {
            host.damaged(e);
            return false;
        } catch (IOException e) { // out of space [D3]; the segments stay uncompacted
            if (failedQueues.isEmpty()) { // the other queues probably have the same problem
                LOG.warn("event=copy_failed queue={} reason=\"{}\"", owned.queue, Printable.message(e.getMessage()));
            }
            failedQueues.add(owned.queue);
            return false;
        }
    }

    private void measure(long queue, QueueSegment segment) throws IOException {
        if (!measured.contains(segment)) {
            workBytes.addAndGet(segment.length());
            segment.measure(isLive(queue));
            measured.add(segment);
        }
    }

    private void compact(Owned sparse) throws IOException {
        Compaction copied = sparse.store
                .compactor()
                .compactToNewFile(
                        sparse.segment,
                        bounds.getOrDefault(sparse.queue, 0L),
                        neighbour -> isSparse(sparse.queue, neighbour),
                        isLive(sparse.queue));
        workBytes.addAndGet(Math.max(MIN_WORK_BYTES, copied.copy().length()));
        if (!host.replace(sparse.store, copied)) {
            sparse.store.compactor().drop(copied.copy());
            throw new IllegalStateException("queue " + sparse.queue + ": of " + copied.run() + " "
                    + copied.copy().count() + " elements are live, or a concurrent freeze occurred");
        }
    }

    private LongPredicate isLive(long queue) {
        return liveByQueue.computeIfAbsent(queue, live::of);
    }
}
