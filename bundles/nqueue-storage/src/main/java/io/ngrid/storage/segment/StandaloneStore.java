package io.ngrid.storage.segment;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.storage.file.RecordWriter;
import io.ngrid.storage.file.Records;
import io.ngrid.storage.file.SegmentHeader;
import io.ngrid.storage.segment.QueueSegment.Tail;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The store of an {@code NQueue}. Nothing lists its valid files, so {@link #recover} derives the elements from the files alone. */
public final class StandaloneStore extends QueueStore {
    private static final byte[] EMPTY = new byte[0];

    /** Creates a store, with the parameters of {@link QueueStore}. */
    public StandaloneStore(
            SegmentFiles files,
            String directory,
            long owner,
            long seed,
            long segmentBytes,
            Preallocation.Mode mode,
            int maxUnsyncedSegments,
            ByteBuffer buffer) {
        super(files, directory, owner, seed, segmentBytes, mode, maxUnsyncedSegments, buffer);
    }

    /**
     * Opens all segments after a crash, truncating a torn tail and reporting corruption [D2].
     *
     * @param fsyncMayHaveFailed false if the previous user of the files is known to have had no failed fsync
     */
    public void recover(boolean fsyncMayHaveFailed) throws IOException {
        List<QueueSegment> found = new QueueRecovery(files, directory, owner).segments(compactor);
        try {
            for (QueueSegment segment : found) {
                recover(segment, segment == found.getLast(), fsyncMayHaveFailed);
            }
            dirty = false;
        } finally {
            QueueRecovery.close(found.subList(segments().size(), found.size()));
        }
    }

    private void recover(QueueSegment segment, boolean isLast, boolean fsyncMayHaveFailed) throws IOException {
        if (!segments.isEmpty() && segment.header.base() != nextBase) {
            throw new CorruptionException(
                    segment.path,
                    0,
                    "the segment starts at position " + segment.header.base() + ", expected " + nextBase);
        }
        adopt(segment);
        if (!readFooter(segment, isLast)) {
            if (!isLast) {
                throw missingFooter(segment, segment.file.size());
            }
            Tail tail = QueueRecovery.tail(segment, fsyncMayHaveFailed);
            resumeAppending(segment, tail);
            if (!tail.sealed()) {
                seal();
            }
        } else if (isLast) {
            QueueRecovery.makeDurable(segment, SegmentHeader.BYTES);
        }
        segment.setLive(segment.count);
        advancePast(segment);
    }

    private static boolean readFooter(QueueSegment segment, boolean mayBeTorn) throws IOException {
        if (!mayBeTorn && segment.readFooter(segment.file.size())) {
            return true;
        }
        long end = segment.completeLength();
        if (end >= 0) {
            segment.file.truncate(end);
        }
        return end >= 0 && segment.readFooter(end);
    }

    /** Returns whether {@link #startPreallocation} has work. */
    public boolean needsPreallocation() {
        RecordWriter out = writer;
        return out != null && preallocation.isNeeded(out.offset());
    }

    /** Returns the next range to preallocate in the active segment, or null. */
    public Preallocation.@Nullable Extent startPreallocation() {
        RecordWriter out = writer;
        return out == null ? null : preallocation.start(current(), out.offset());
    }

    public void finish(Preallocation.Extent extent) throws IOException {
        preallocation.finish(extent);
    }

    /** Returns whether a write of the given size must wait for a preallocation in progress. */
    public boolean mustWait(long bytes) {
        RecordWriter out = writer;
        return out != null && preallocation.overlapsAllocation(out.offset(), bytes);
    }

    public UnsyncedSegments unsynced() {
        return unsynced;
    }

    /**
     * Appends a proof that all earlier records were synced, so that their corruption is detected. No element depends on
     * the proof, so it is skipped during a resource shortage.
     */
    public void seal() throws IOException {
        RecordWriter out = writer;
        if (out != null) {
            force();
            long offset = out.offset();
            int crc = out.previousCrc();
            out.add(Records.SEAL, 0, lastSequence, 0, flushed, EMPTY);
            dirty = true;
            try {
                write();
            } catch (ShortageException e) { // the next record overwrites the partial write
                buffer.clear();
                out.moveTo(current().file, current().base(), offset, crc);
            }
            force();
        }
    }

    /** Durably removes the elements from the given sequence onwards. */
    public void truncate(long fromSequence) throws IOException {
        compactor.deleteSuperseded();
        buffer.clear();
        perform(unsynced.all());
        int keptCount =
                (int) segments().stream().filter(s -> s.first() < fromSequence).count();
        QueueSegment old = keptCount == 0 ? null : segments().get(keptCount - 1);
        TruncatedSegment kept = old == null || (old.sealed && old.last < fromSequence)
                ? null
                : TruncatedSegment.read(
                        old, fromSequence); // read first: it may be corrupt, and nothing has been deleted yet
        while (segments().size() > keptCount) {
            delete(current()); // newest first, and before truncating: only the last segment may lack a footer
        }
        writer = null;
        if (old == null) {
            lastSequence = Math.max(0, Math.min(lastSequence, fromSequence - 1));
        } else if (kept == null) {
            advancePast(old);
        } else {
            kept.segment().truncateFile(kept.tail().offset());
            segments.replace(List.of(old), kept.segment());
            resumeAppending(kept.segment(), kept.tail());
            advancePast(kept.segment());
            dirty = false;
        }
    }

    /**
     * Durably trims the preallocated space of the active segment. Call before {@link #close} unless the store failed.
     */
    public void trim() throws IOException {
        RecordWriter out = writer;
        if (out != null) {
            write();
            dirty |= preallocation.trim(current(), out.offset());
            force();
        }
    }

    /** Syncs everything that has reached the files, even after a failed write. */
    public void forceFiles() {
        segments().forEach(QueueSegment::force);
    }
}
