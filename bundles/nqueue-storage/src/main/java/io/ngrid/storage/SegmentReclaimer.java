package io.ngrid.storage;

import io.ngrid.api.Printable;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.storage.segment.QueueStore;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reclaims the space of consumed elements by deleting segments and compacting sparse ones. */
final class SegmentReclaimer {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentReclaimer.class);

    private final QueueStore store;
    private final Cursor cursor;
    private final long pageBytes;
    private boolean deletionFailed;
    private boolean due; // some segment is fully consumed or sparse

    /**
     * @param pageBytes read size for scanning a segment
     */
    SegmentReclaimer(QueueStore store, Cursor cursor, long pageBytes) {
        this.store = store;
        this.cursor = cursor;
        this.pageBytes = pageBytes;
    }

    boolean isDue() {
        return due;
    }

    /** Returns and clears the {@link #isDue} flag. Also returns true if a deletion has to be retried. */
    boolean takeDue() {
        boolean wasDue = due || deletionFailed || store.compactor().hasSuperseded();
        due = false;
        return wasDue;
    }

    void onConsumed(long sequence, int bodyBytes) {
        QueueSegment segment = store.find(sequence);
        if (segment != null) {
            due |= segment.releaseOne(bodyBytes) == 0
                    || (segment.isSparse() && cursor.hasRanges(segment.first(), segment.last()));
        }
    }

    void onSealed(QueueSegment segment) {
        due |= segment.isSparse();
    }

    /**
     * Recounts the live elements of a segment. Reads the segment only if it is partly consumed.
     *
     * @return the total size of the live elements
     */
    long recount(QueueSegment segment) throws IOException {
        long[] live = {segment.count()};
        long[] liveBytes = {segment.bytes()};
        if (live[0] > 0 && cursor.mayHaveConsumed(segment.first(), segment.last())) {
            segment.forEach(pageBytes, (sequence, time, body) -> {
                if (cursor.isConsumed(sequence)) {
                    live[0]--;
                    liveBytes[0] -= body.length;
                }
            });
        }
        segment.setLive(live[0], liveBytes[0]);
        return liveBytes[0];
    }

    /**
     * Deletes the segments that a durable cursor has fully consumed, and compacts one sparse segment. The last segment
     * is always kept, because it records the next sequence number.
     *
     * @return whether work remains for the next durable cursor
     */
    boolean run(Cursor durable) throws IOException {
        try {
            store.compactor().deleteSuperseded();
            while (store.segments().size() > 1 && store.segments().getFirst().last() < durable.head()) {
                store.delete(store.segments().getFirst());
            }
            deletionFailed = false;
        } catch (IOException e) { // harmless: the segments just keep their space
            if (!deletionFailed) {
                LOG.warn(
                        "event=cleanup_failed reason=\"{}\": consumed segments will be deleted later",
                        Printable.message(e.getMessage()));
            }
            deletionFailed = true; // not due, because the queue's thread would then retry without a pause
            return true;
        }
        QueueSegment sparse = findSparse(durable);
        boolean more = sparse != null && compact(sparse, durable) && findSparse(durable) != null;

        due |= more;
        return more || store.compactor().hasSuperseded();
    }

    private @Nullable QueueSegment findSparse(Cursor durable) {
        for (QueueSegment segment : store.segments()) {
            // otherwise it is being consumed in order and will soon be deleted
            boolean released = durable.hasRanges(segment.first(), segment.last());
            if (segment.isSparse() && released) {
                return segment;
            }
        }
        return null;
    }

    /** Returns whether compaction may continue with another segment. */
    private boolean compact(QueueSegment sparse, Cursor durable) throws IOException {
        QueueSegment copy;
        try {
            copy = store.compactor().compactInPlace(sparse, sequence -> !durable.isConsumed(sequence));
        } catch (IOException e) { // harmless: the segment just keeps its space
            LOG.warn("event=copy_failed file={} reason=\"{}\"", sparse.path(), Printable.message(e.getMessage()));
            return false;
        } catch (CorruptionException e) { // only readers of the damaged elements see the error
            LOG.warn("event=copy_failed file={} offset={} reason=\"{}\"", e.file(), e.offset(), e.detail());
            store.compactor().markCorrupt(e.file());
            return true;
        }
        recount(copy);
        return true;
    }
}
