package io.ngrid.node.state.queue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.UUID;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Deduplication keys in the order of their offers, as runs that are merged as in a log-structured merge tree. A new key thus reads only the
 * runs' filters, which stay in the processor's cache, and takes 40 bytes in arrays that the garbage collector need not trace. Immutable;
 * equality is by entries.
 */
final class KeyLog implements Iterable<DedupKeys.Entry> {
    static final KeyLog EMPTY = new KeyLog(new KeyRun[0], KeyRun.EMPTY, 0, 0, 0);

    /** The size of the smallest indexed run, and the number of equal runs that are merged. */
    private static final int FAN_IN = 8;

    /** Bounds the time of a merge, and the memory that the removed entries of the first run retain. */
    private static final int MAX_RUN = 32_768;

    /** Oldest first, so their sizes never increase. */
    private final KeyRun[] runs;

    /** The newest entries, fewer than {@link #FAN_IN}. */
    private final KeyRun open;

    /** The number of removed entries at the start of the first run. */
    private final int removed;

    private final int size;

    /** The time of the first entry ever added. It keeps callers from choosing keys that fill one bucket. */
    private final long salt;

    private KeyLog(KeyRun[] runs, KeyRun open, int removed, int size, long salt) {
        this.runs = runs;
        this.open = open;
        this.removed = removed;
        this.size = size;
        this.salt = salt;
    }

    int size() {
        return size;
    }

    long memoryBytes() {
        return 39L * (size + removed) + 128L * runs.length;
    }

    DedupKeys.@Nullable Entry get(UUID key) {
        long hash = KeyRun.hash(key.getMostSignificantBits(), key.getLeastSignificantBits(), salt);
        int run = runs.length;
        int position = open.scan(key);
        while (position < 0 && run > 0) {
            position = runs[--run].find(key, hash);
        }
        return position < (run == 0 ? removed : 0) ? null : run(run).entry(position);
    }

    /** The log must not be empty. */
    long oldestTime() {
        return run(0).time(removed);
    }

    /** Appends an entry whose key is not present. */
    KeyLog with(DedupKeys.Entry entry) {
        long newSalt = size == 0 ? entry.time() : salt;
        KeyRun last = open.with(entry);
        if (last.size() < FAN_IN) {
            return new KeyLog(runs, last, removed, size + 1, newSalt);
        }
        int kept = runs.length;
        int total = FAN_IN;
        while (total < MAX_RUN && kept >= FAN_IN - 1 && runs[kept - (FAN_IN - 1)].size() == total) {
            kept -= FAN_IN - 1;
            total *= FAN_IN;
        }
        List<KeyRun> parts = new ArrayList<>(Arrays.asList(runs).subList(kept, runs.length));
        parts.add(last);
        KeyRun[] merged = Arrays.copyOf(runs, kept + 1);
        merged[kept] = KeyRun.merge(parts, newSalt);
        return new KeyLog(merged, KeyRun.EMPTY, removed, size + 1, newSalt);
    }

    /** The log must not be empty. */
    KeyLog withoutOldest() {
        if (size == 1) {
            return EMPTY;
        }
        return removed + 1 < run(0).size()
                ? new KeyLog(runs, open, removed + 1, size - 1, salt)
                : new KeyLog(Arrays.copyOfRange(runs, 1, runs.length), open, 0, size - 1, salt);
    }

    private KeyRun run(int number) {
        return number < runs.length ? runs[number] : open;
    }

    @Override
    public Iterator<DedupKeys.Entry> iterator() {
        return new Iterator<>() {
            private int run;
            private int position = removed;

            @Override
            public boolean hasNext() {
                return position < run(run).size();
            }

            @Override
            public DedupKeys.Entry next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                DedupKeys.Entry entry = run(run).entry(position++);
                if (run < runs.length && position == runs[run].size()) {
                    run++;
                    position = 0;
                }
                return entry;
            }
        };
    }

    private List<DedupKeys.Entry> entries() {
        return StreamSupport.stream(spliterator(), false).toList();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other == this || (other instanceof KeyLog log && entries().equals(log.entries()));
    }

    @Override
    public int hashCode() {
        return entries().hashCode();
    }

    @Override
    public String toString() {
        return entries().toString();
    }
}
