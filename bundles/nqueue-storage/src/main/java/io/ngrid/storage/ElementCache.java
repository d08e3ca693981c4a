package io.ngrid.storage;

import io.ngrid.storage.file.Records;
import org.jspecify.annotations.Nullable;

/**
 * A ring buffer of the most recent elements of a queue, ordered by sequence, which may have gaps. When their total
 * record size exceeds the limit, the oldest are evicted. The newest element is always kept.
 */
final class ElementCache {
    private final long maxBytes;
    private long[] sequences = new long[64];
    private Element[] elements = new Element[64]; // null for removed elements; never null at the head
    private int head;
    private int count; // slots in use
    private int removed; // slots in use whose element was removed
    private long bytes;
    private long lastEvicted;

    /**
     * @param last the sequence that precedes the first element to be added
     */
    ElementCache(long maxBytes, long last) {
        this.maxBytes = maxBytes;
        this.lastEvicted = last;
    }

    /** Returns whether no element at or after the given sequence has been evicted. */
    boolean covers(long fromSequence) {
        return fromSequence > lastEvicted;
    }

    void add(Element element) {
        if (count == elements.length) {
            compactOrGrow();
        }
        int slot = slot(count++);
        sequences[slot] = element.sequence();
        elements[slot] = element;
        bytes += size(element);
        while (bytes > maxBytes && count > 1) {
            lastEvicted = sequences[head];
            drop(0);
            trim();
        }
    }

    /** Returns the first element at or after the given sequence. */
    @Nullable
    Element ceiling(long sequence) {
        for (int i = lowerBound(sequence); i < count; i++) {
            Element element = elements[slot(i)];
            if (element != null) {
                return element;
            }
        }
        return null;
    }

    @Nullable
    Element get(long sequence) {
        int i = lowerBound(sequence);
        return i < count && sequences[slot(i)] == sequence ? elements[slot(i)] : null;
    }

    void remove(long sequence) {
        int i = lowerBound(sequence);
        if (i < count && sequences[slot(i)] == sequence) {
            drop(i);
            trim();
        }
    }

    /** Removes all elements from the given sequence onwards. Their sequences may be reused. */
    void truncate(long fromSequence) {
        while (count > 0 && sequences[slot(count - 1)] >= fromSequence) {
            drop(--count);
            removed--;
        }
        lastEvicted = Math.min(lastEvicted, fromSequence - 1);
    }

    private void drop(int i) {
        int slot = slot(i);
        if (elements[slot] != null) {
            bytes -= size(elements[slot]);
            elements[slot] = null;
            removed++;
        }
    }

    private void trim() {
        while (count > 0 && elements[head] == null) {
            head = slot(1);
            count--;
            removed--;
        }
    }

    /**
     * Compacts the buffer, and grows it only if at least half the slots are live. Otherwise one old element would pin a
     * slot for every later one.
     */
    private void compactOrGrow() {
        int length = removed > count / 2 ? elements.length : elements.length * 2;
        long[] newSequences = new long[length];
        Element[] newElements = new Element[length];
        int kept = 0;
        for (int i = 0; i < count; i++) {
            Element element = elements[slot(i)];
            if (element != null) {
                newSequences[kept] = element.sequence();
                newElements[kept++] = element;
            }
        }
        sequences = newSequences;
        elements = newElements;
        head = 0;
        count = kept;
        removed = 0;
    }

    int slots() {
        return elements.length;
    }

    /**
     * Returns the position of the first slot at or after the given sequence. The head is checked first, because that is
     * the usual case when consuming.
     */
    private int lowerBound(long sequence) {
        if (count == 0 || sequences[head] >= sequence) {
            return 0;
        }
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (sequences[slot(middle)] < sequence) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private int slot(int i) {
        return (head + i) & (elements.length - 1);
    }

    /** Includes the record overhead, because empty elements use memory too. */
    private static long size(Element element) {
        return Records.size(element.body().length);
    }
}
