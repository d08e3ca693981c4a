package io.ngrid.node.state.queue;

import io.ngrid.node.collect.SequenceTree;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Deduplication keys in the order of their offers, with a hash index. Both consist of small arrays of numbers, which take 40
 * bytes per key and spare the garbage collector. Immutable; equality is by entries.
 */
public final class KeyLog implements Iterable<DedupKeys.Entry> {
    static final KeyLog EMPTY = new KeyLog(SequenceTree.empty(), SequenceTree.empty(), 0, 0, 0);

    private static final int CHUNK_ENTRIES = 8;
    private static final int FIELDS = 4;

    /** At the limit of two million keys, a bucket has about 250. */
    private static final int BUCKET_BITS = 13;

    private static final long LOW_HALF = 0xFFFF_FFFFL;

    /** The entries, numbered consecutively, by their number divided by {@link #CHUNK_ENTRIES}. */
    private final SequenceTree<long[]> chunks;

    /** For each entry, oldest first: 32 bits of its hash, and the low 32 bits of its number. */
    private final SequenceTree<long[]> buckets;

    private final long first;
    private final long end;

    /** The time of the first entry ever added. It keeps callers from choosing keys that fill one bucket. */
    private final long salt;

    private KeyLog(SequenceTree<long[]> chunks, SequenceTree<long[]> buckets, long first, long end, long salt) {
        this.chunks = chunks;
        this.buckets = buckets;
        this.first = first;
        this.end = end;
        this.salt = salt;
    }

    KeyLog editing(@Nullable Object editor) {
        return new KeyLog(chunks.editing(editor), buckets.editing(editor), first, end, salt);
    }

    int size() {
        return (int) (end - first);
    }

    DedupKeys.@Nullable Entry get(UUID key) {
        long hash = hash(key, salt);
        long[] bucket = buckets.get(bucketOf(hash));
        for (int i = 0; bucket != null && i < bucket.length; i++) {
            if (bucket[i] >>> Integer.SIZE == (hash & LOW_HALF)) {
                DedupKeys.Entry entry = entry(first + ((bucket[i] - first) & LOW_HALF));
                if (entry.key().equals(key)) {
                    return entry;
                }
            }
        }
        return null;
    }

    /** The log must not be empty. */
    long oldestTime() {
        return chunk(first)[offset(first) + 3];
    }

    /** Appends an entry whose key is not present. */
    KeyLog with(DedupKeys.Entry entry) {
        long[] chunk = offset(end) == 0 ? new long[FIELDS] : Arrays.copyOf(chunk(end), offset(end) + FIELDS);
        int at = offset(end);
        chunk[at] = entry.key().getMostSignificantBits();
        chunk[at + 1] = entry.key().getLeastSignificantBits();
        chunk[at + 2] = entry.sequence();
        chunk[at + 3] = entry.time();

        long newSalt = size() == 0 ? entry.time() : salt;
        long hash = hash(entry.key(), newSalt);
        long[] old = buckets.get(bucketOf(hash));
        long[] bucket = old == null ? new long[1] : Arrays.copyOf(old, old.length + 1);
        bucket[bucket.length - 1] = hash << Integer.SIZE | (end & LOW_HALF);
        return new KeyLog(
                chunks.with(end / CHUNK_ENTRIES, chunk), buckets.with(bucketOf(hash), bucket), first, end + 1, newSalt);
    }

    /** The log must not be empty. */
    KeyLog withoutOldest() {
        if (size() == 1) {
            return EMPTY;
        }
        long number = bucketOf(hash(entry(first).key(), salt));
        long[] bucket = Objects.requireNonNull(buckets.get(number));
        return new KeyLog(
                offset(first + 1) == 0 ? chunks.without(first / CHUNK_ENTRIES) : chunks,
                bucket.length == 1
                        ? buckets.without(number)
                        : buckets.with(number, Arrays.copyOfRange(bucket, 1, bucket.length)),
                first + 1,
                end,
                salt);
    }

    private DedupKeys.Entry entry(long number) {
        long[] chunk = chunk(number);
        int at = offset(number);
        return new DedupKeys.Entry(new UUID(chunk[at], chunk[at + 1]), chunk[at + 2], chunk[at + 3]);
    }

    private long[] chunk(long number) {
        return Objects.requireNonNull(chunks.get(number / CHUNK_ENTRIES));
    }

    private static int offset(long number) {
        return (int) (number % CHUNK_ENTRIES) * FIELDS;
    }

    private static long bucketOf(long hash) {
        return hash >>> (Long.SIZE - BUCKET_BITS);
    }

    private static long hash(UUID key, long salt) {
        return mix(mix(key.getMostSignificantBits() ^ salt) ^ key.getLeastSignificantBits());
    }

    private static long mix(long value) {
        long product = value * 0x9E37_79B9_7F4A_7C15L;
        return product ^ product >>> Integer.SIZE;
    }

    @Override
    public Iterator<DedupKeys.Entry> iterator() {
        return entries().iterator();
    }

    private Stream<DedupKeys.Entry> entries() {
        return LongStream.range(first, end).mapToObj(this::entry);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other == this
                || (other instanceof KeyLog log
                        && entries().toList().equals(log.entries().toList()));
    }

    @Override
    public int hashCode() {
        return entries().toList().hashCode();
    }

    @Override
    public String toString() {
        return entries().toList().toString();
    }
}
