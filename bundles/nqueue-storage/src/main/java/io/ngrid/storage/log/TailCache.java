package io.ngrid.storage.log;

import io.ngrid.spi.LogEntry;
import java.util.ArrayList;
import java.util.List;

/** Caches the tail of the log: all unwritten entries, plus as many written ones as the size limit allows. */
final class TailCache {
    static final class Slot {
        final LogEntry entry;
        /** Cumulative size up to and including this entry. Only differences are meaningful. */
        final long end;

        boolean written;

        Slot(LogEntry entry, long end) {
            this.entry = entry;
            this.end = end;
        }
    }

    private final long maxBytes;
    private Slot[] ring = new Slot[64];
    private int head;
    private int count;
    private long first;
    private long bytes;

    /**
     * @param next the index of the first entry to be added
     */
    TailCache(long maxBytes, long next) {
        this.maxBytes = maxBytes;
        this.first = next;
    }

    /** Returns the first cached index. All later entries are cached too. */
    long first() {
        return first;
    }

    Slot add(LogEntry entry) {
        if (entry.index() != first + count) {
            throw new IllegalStateException("got entry " + entry.index() + ", expected " + (first + count));
        }
        if (count == ring.length) {
            Slot[] larger = new Slot[count * 2];
            for (int i = 0; i < count; i++) {
                larger[i] = at(i);
            }
            ring = larger;
            head = 0;
        }
        Slot slot = new Slot(entry, (count == 0 ? 0 : at(count - 1).end) + entry.size());
        ring[(head + count++) & (ring.length - 1)] = slot;
        bytes += entry.size();
        return slot;
    }

    /** Returns the size of the entries after an index, which must be at least {@code first() - 1}. */
    long bytesAfter(long index) {
        int start = (int) (index + 1 - first);
        return start >= count
                ? 0
                : at(count - 1).end - at(start).end + at(start).entry.size();
    }

    List<LogEntry> entries(long from, int maxSize) {
        List<LogEntry> found = new ArrayList<>();
        long size = 0;
        for (int i = (int) (from - first); i < count; i++) {
            LogEntry entry = at(i).entry;
            size += entry.size();
            if (size > maxSize && !found.isEmpty()) {
                break;
            }
            found.add(entry);
        }
        return found;
    }

    void truncate(long fromIndex) {
        while (count > 0 && first + count > fromIndex) {
            int slot = (head + --count) & (ring.length - 1);
            bytes -= ring[slot].entry.size();
            ring[slot] = null;
        }
        first = Math.min(first, fromIndex);
    }

    /** Evicts the oldest entries while the cache is over its limit. Never evicts an unwritten entry. */
    void evict() {
        while (bytes > maxBytes && count > 0 && at(0).written) {
            dropFirst();
        }
    }

    void discardBefore(long index) {
        while (count > 0 && first < index) {
            if (!at(0).written) {
                throw new IllegalStateException("entry " + first + " cannot be discarded before it is written");
            }
            dropFirst();
        }
    }

    private void dropFirst() {
        bytes -= ring[head].entry.size();
        ring[head] = null;
        head = (head + 1) & (ring.length - 1);
        count--;
        first++;
    }

    private Slot at(int i) {
        return ring[(head + i) & (ring.length - 1)];
    }
}
