package io.ngrid.itests.sizes;

import static io.ngrid.itests.sizes.Limits.MAX_BATCH;
import static io.ngrid.itests.sizes.Limits.MAX_BYTES;
import static io.ngrid.itests.sizes.Limits.MIB;
import static io.ngrid.itests.sizes.Limits.PART_OVERHEAD;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The random choices of one step. They favour both ends of each range. Only the step's own thread may use it. */
final class Inputs {
    /** More than a frame, a send buffer and a receive hold, and less than the limits at which a node may refuse calls. */
    static final int BURST_BYTES = 36 * MIB;

    private final SplittableRandom random;
    private int lastId;

    Inputs(long seed) {
        random = new SplittableRandom(seed);
    }

    boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns an end of the range, a neighbour of a power of two, or a number of any magnitude. */
    int between(int min, int max) {
        int any = (int) Math.pow(max + 1.0, random.nextDouble());
        int chosen = switch (random.nextInt(8)) {
            case 0 -> min;
            case 1, 2 -> max;
            case 3 -> max - random.nextInt(64);
            case 4, 5 -> Integer.highestOneBit(any) + random.nextInt(-1, 2);
            default -> any;
        };
        return Math.max(min, Math.min(max, chosen));
    }

    Blob blob(int size) {
        return new Blob(++lastId, size);
    }

    List<Blob> blobs(int count, int size) {
        return Stream.generate(() -> blob(size)).limit(count).toList();
    }

    /** Returns an empty blob, one of any size, and one of the maximum size. */
    List<Blob> emptyTo(int maxSize) {
        return List.of(Blob.EMPTY, blob(between(0, maxSize)), blob(maxSize));
    }

    /** Returns blobs of almost equal size with exactly this total. */
    List<Blob> split(int bytes, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> blob((bytes + i) / count))
                .toList();
    }

    /** Returns a batch that is exactly at the limit, plus an excess. */
    List<Blob> fullBatch(int count, int excessBytes) {
        return split(MAX_BYTES - count * PART_OVERHEAD + excessBytes, count);
    }

    /** Returns few large or many small blobs, of equal or mixed sizes, with a total of up to {@link #BURST_BYTES}. */
    List<Blob> burst(int maxSize) {
        int count = between(4, MAX_BATCH);
        if (!oneIn(4)) {
            return blobs(count, Math.min(maxSize, BURST_BYTES / count));
        }
        List<Blob> mixed = new ArrayList<>();
        for (int left = BURST_BYTES; mixed.size() < count; ) {
            int size = between(0, Math.min(maxSize, left));
            mixed.add(blob(size));
            left -= size;
        }
        Collections.shuffle(mixed, new Random(random.nextLong()));
        return mixed;
    }

    /** Returns a {@link #burst} of entries, each with this percentage of its size in the key. */
    Map<Blob, Blob> entries(int keyPercent) {
        Map<Blob, Blob> entries = new LinkedHashMap<>();
        for (Blob whole : burst(MAX_BYTES)) {
            int keySize = Math.max(Blob.ID_BYTES, whole.size() * keyPercent / 100);
            entries.put(blob(keySize), blob(Math.max(0, whole.size() - keySize)));
        }
        return entries;
    }

    /** Returns entries with large keys, large values, or both. */
    Map<Blob, Blob> entries() {
        return entries(oneOf(List.of(0, 50, 100)));
    }

    /** Returns text with the longest encoding: three bytes per character. */
    static String text(int length) {
        return "€".repeat(length);
    }

    static String padded(String name, int length) {
        return name + "x".repeat(length - name.length());
    }
}
