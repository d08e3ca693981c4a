package io.ngrid.node.state.queue;

import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/** Consecutive entries of a {@link KeyLog} in flat arrays, with a Bloom filter and a hash index. Immutable. */
final class KeyRun {
    static final KeyRun EMPTY = new KeyRun(new long[][] {{}}, new long[1], new int[1], new int[0]);

    private static final int FIELDS = 4;

    /** Each key sets four of the 64 bits in its bucket's filter, so few absent keys pass it. */
    private static final int KEYS_PER_BUCKET = 4;

    /** One array for a whole run would be a humongous object for G1, and take twice its size. */
    private static final int KEYS_PER_PIECE = 512;

    /** A single piece, or several full ones. */
    private final long[][] pieces;

    /** One word for each bucket. */
    private final long[] filter;

    /** For each bucket, the position of its newest entry plus one; 0 if it has none. */
    private final int[] newest;

    /** For each entry, the previous one of its bucket, encoded likewise. */
    private final int[] previous;

    private KeyRun(long[][] pieces, long[] filter, int[] newest, int[] previous) {
        this.pieces = pieces;
        this.filter = filter;
        this.newest = newest;
        this.previous = previous;
    }

    /** Concatenates and indexes runs whose total size is a power of two. */
    static KeyRun merge(List<KeyRun> runs, long salt) {
        int size = 0;
        for (KeyRun run : runs) {
            size += run.size();
        }
        int buckets = size / KEYS_PER_BUCKET;
        KeyRun merged = new KeyRun(pieces(runs, size), new long[buckets], new int[buckets], new int[size]);
        for (int i = 0; i < size; i++) {
            long hash = hash(merged.field(i, 0), merged.field(i, 1), salt);
            int bucket = merged.bucket(hash);
            merged.filter[bucket] |= bits(hash);
            merged.previous[i] = merged.newest[bucket];
            merged.newest[bucket] = i + 1;
        }
        return merged;
    }

    private static long[][] pieces(List<KeyRun> runs, int size) {
        int length = Math.min(size, KEYS_PER_PIECE) * FIELDS;
        long[][] pieces = new long[size * FIELDS / length][];
        int at = 0;
        for (KeyRun run : runs) {
            for (long[] piece : run.pieces) {
                if (piece.length == length) {
                    pieces[at / length] = piece;
                } else {
                    if (at % length == 0) {
                        pieces[at / length] = new long[length];
                    }
                    System.arraycopy(piece, 0, pieces[at / length], at % length, piece.length);
                }
                at += piece.length;
            }
        }
        return pieces;
    }

    private long field(int position, int field) {
        return pieces[position / KEYS_PER_PIECE][position % KEYS_PER_PIECE * FIELDS + field];
    }

    /** A copy with one more entry and without an index, so that only {@link #scan} finds its keys. */
    KeyRun with(DedupKeys.Entry entry) {
        int at = pieces[0].length;
        long[] longer = Arrays.copyOf(pieces[0], at + FIELDS);
        longer[at] = entry.key().getMostSignificantBits();
        longer[at + 1] = entry.key().getLeastSignificantBits();
        longer[at + 2] = entry.sequence();
        longer[at + 3] = entry.time();
        return new KeyRun(new long[][] {longer}, EMPTY.filter, EMPTY.newest, EMPTY.previous);
    }

    int size() {
        return pieces.length * pieces[0].length / FIELDS;
    }

    /** The last position of a key, or -1. */
    int find(UUID key, long hash) {
        int bucket = bucket(hash);
        if ((~filter[bucket] & bits(hash)) != 0) {
            return -1;
        }
        int position = newest[bucket] - 1;
        while (position >= 0 && !hasKey(position, key)) {
            position = previous[position] - 1;
        }
        return position;
    }

    /** Like {@link #find}, without the index. */
    int scan(UUID key) {
        int position = size() - 1;
        while (position >= 0 && !hasKey(position, key)) {
            position--;
        }
        return position;
    }

    DedupKeys.Entry entry(int position) {
        return new DedupKeys.Entry(
                new UUID(field(position, 0), field(position, 1)), field(position, 2), time(position));
    }

    long time(int position) {
        return field(position, 3);
    }

    private boolean hasKey(int position, UUID key) {
        return field(position, 0) == key.getMostSignificantBits()
                && field(position, 1) == key.getLeastSignificantBits();
    }

    private int bucket(long hash) {
        return (int) (hash >>> Integer.SIZE) & (filter.length - 1);
    }

    /** Each shift uses six bits of the hash. */
    private static long bits(long hash) {
        return 1L << hash | 1L << (hash >>> 6) | 1L << (hash >>> 12) | 1L << (hash >>> 18);
    }

    static long hash(long high, long low, long salt) {
        return mix(mix(high ^ salt) ^ low);
    }

    private static long mix(long value) {
        long product = value * 0x9E37_79B9_7F4A_7C15L;
        return product ^ product >>> Integer.SIZE;
    }
}
