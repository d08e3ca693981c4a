package io.ngrid.storage.segment;

import io.ngrid.storage.file.Segments;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Manages the zero-filled space after a segment's last record. It is trimmed when the segment is sealed. */
public final class Preallocation {
    private static final int SMALL_EXTENT_BYTES = 512 << 10;
    private static final int SMALL_FSYNC_BYTES = 64 << 10;
    private static final int EXTENT_BYTES = 4 << 20;

    /** When to preallocate. */
    public enum Mode {
        NEVER,
        /** When fsyncs are small. An fsync that does not change the file length need not wait for the journal. */
        FOR_FSYNCS,
        /** For many small writes. Each {@link Preallocation.Extent} is allocated concurrently with them. */
        FOR_WRITES
    }

    /** A range to preallocate. {@link #allocate} may run while other threads append to the existing space. */
    public record Extent(QueueSegment segment, long from, long to) {
        public void allocate() throws IOException {
            segment.file.prepare(from, to);
        }
    }

    private final long segmentBytes;
    private final Mode mode;
    private @Nullable Extent inProgress;
    private long end;

    Preallocation(long segmentBytes, Mode mode) {
        this.segmentBytes = segmentBytes;
        this.mode = mode;
    }

    /** Resets the state for a new or reopened segment that ends at the given offset. */
    void reset(long offset) {
        end = offset;
    }

    /** Extends the file before an fsync if the records have used up the preallocated space. */
    void beforeFsync(QueueSegment segment, long offset, long unsynced) throws IOException {
        if (mode == Mode.FOR_FSYNCS && offset > end && offset < segmentBytes && unsynced <= SMALL_FSYNC_BYTES) {
            long to = Math.min(segmentBytes, offset + SMALL_EXTENT_BYTES);
            try {
                Segments.fillWithZeros(segment.file, offset, to);
                end = to;
            } catch (IOException e) { // usually a full disk: stop preallocating until the next segment
                segment.file.truncate(offset);
                end = segmentBytes;
            }
        }
    }

    /** Returns whether the preallocated space is running low, so that {@link #start} has work. */
    boolean isNeeded(long offset) {
        return mode == Mode.FOR_WRITES
                && inProgress == null
                && Math.max(end, offset) < segmentBytes
                && end - offset < EXTENT_BYTES / 2;
    }

    /**
     * Returns the next range to allocate, or null. A segment's first range is small, so that writers do not wait long.
     */
    @Nullable
    Extent start(QueueSegment segment, long offset) {
        if (!isNeeded(offset)) {
            return null;
        }
        int size = end <= offset ? SMALL_EXTENT_BYTES : EXTENT_BYTES;
        end = Math.max(end, offset);
        Extent extent = new Extent(segment, offset, Math.min(segmentBytes, end + size));
        inProgress = extent;
        return extent;
    }

    /** Completes an allocation. A failed one is not retried until the next segment. */
    void finish(Extent extent) throws IOException {
        inProgress = null;
        end = extent.segment.file.size() >= extent.to ? extent.to : segmentBytes;
    }

    /** Returns whether a write of the given size would reach into a range that is still being allocated. */
    boolean overlapsAllocation(long offset, long bytes) {
        return inProgress != null && offset + bytes > end;
    }

    /** Trims the unused space and returns whether there was any. */
    boolean trim(QueueSegment segment, long offset) throws IOException {
        boolean hasUnused = end > offset;
        if (hasUnused) {
            segment.file.truncate(offset);
        }
        end = offset;
        return hasUnused;
    }
}
