package io.ngrid.storage;

import io.ngrid.api.Printable;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.ShortageException;
import io.ngrid.storage.segment.QueueSegment;
import io.ngrid.storage.segment.QueueStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives back the space of elements that are consumed: deletes segments, and copies what is left of sparse ones. */
final class Reclaiming {
    private static final Logger LOG = LoggerFactory.getLogger(Reclaiming.class);

    private final QueueStore store;
    private final Cursor cursor;
    private final long pageBytes;
    private boolean due; // some files hold little or nothing that is live

    /** @param pageBytes how much of a segment is read at once */
    Reclaiming(QueueStore store, Cursor cursor, long pageBytes) {
        this.store = store;
        this.cursor = cursor;
        this.pageBytes = pageBytes;
    }

    /** Whether {@link #run} may have work. */
    boolean isDue() {
        return due;
    }

    /** As {@link #isDue}; from now on only new changes make it due again. */
    boolean begin() {
        boolean was = due;
        due = false;
        return was;
    }

    /** An element is consumed. */
    void consumed(long sequence) {
        QueueSegment segment = store.find(sequence);
        if (segment != null) {
            due |= segment.release(1) == 0 || (segment.isSparse() && cursor.hasRanges(segment.first(), segment.last()));
        }
    }

    /** A segment takes no more. */
    void sealed(QueueSegment segment) {
        due |= segment.isSparse();
    }

    /**
     * Counts what is live in a segment; reads it only if some of it is consumed.
     *
     * @return the bytes of the live elements
     */
    long count(QueueSegment segment) throws IOException {
        long live = segment.count();
        long liveBytes = segment.bytes();
        if (live > 0 && cursor.touches(segment.first(), segment.last())) {
            for (long at = segment.first(); at <= segment.last(); ) {
                List<Element> page = new ArrayList<>();
                segment.range(at, pageBytes, Element::new, page);
                for (Element element : page) {
                    if (cursor.isConsumed(element.sequence())) {
                        live--;
                        liveBytes -= element.body().length;
                    }
                }
                at = page.isEmpty()
                        ? segment.last() + 1
                        : page.get(page.size() - 1).sequence() + 1;
            }
        }
        segment.setLive(live);
        return liveBytes;
    }

    /**
     * Deletes segments of which nothing is live, and copies the rest of one of which little is, as far as a cursor that is
     * durable says. The last segment stays: it keeps the numbering.
     *
     * @return whether there is more, for the next cursor that is durable
     */
    boolean run(Cursor durable) throws IOException {
        while (store.segments().size() > 1 && store.segments().get(0).last() < durable.head()) {
            try {
                store.delete(store.segments().get(0));
            } catch (ShortageException e) {
                LOG.debug("a consumed segment stays for now: {}", e.getMessage());
                due = true;
                return true;
            }
        }
        QueueSegment sparse = sparse(durable);
        boolean more = sparse != null && copy(sparse, durable) && sparse(durable) != null;
        due |= more;
        return more;
    }

    private @Nullable QueueSegment sparse(Cursor durable) {
        for (QueueSegment segment : store.segments()) {
            boolean released = durable.hasRanges(segment.first(), segment.last()); // else it is about to be used up
            if (segment.isSparse() && released) {
                return segment;
            }
        }
        return null;
    }

    /** Whether another one may be tried next. */
    private boolean copy(QueueSegment sparse, Cursor durable) throws IOException {
        QueueSegment copy;
        try {
            copy = store.sparse().copyInPlace(sparse, sequence -> !durable.isConsumed(sequence));
        } catch (IOException e) { // it takes more space than it need
            LOG.warn("event=copy_failed file={} reason=\"{}\"", sparse.path(), Printable.message(e.getMessage()));
            return false;
        } catch (CorruptionException e) { // whoever wants one of its elements is told; nobody else
            LOG.warn("event=copy_failed file={} offset={} reason=\"{}\"", e.file(), e.offset(), e.detail());
            store.sparse().keepAsItIs(e.file());
            return true;
        }
        count(copy);
        return true;
    }
}
