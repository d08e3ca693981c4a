package io.ngrid.node.client;

import io.ngrid.api.Codec;
import io.ngrid.node.state.Action;
import io.ngrid.node.state.CompositeAction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;

/**
 * Encodes what goes into one operation, within what fits a frame, for readers that know a feature level [U1].
 */
final class Payloads {
    /** Most bytes of one operation, every part counted with {@value #PART_OVERHEAD} bytes more. */
    static final int MAX_BYTES = Action.MAX_BYTES;

    static final int PART_OVERHEAD = 16;

    private static final int CHUNK_BYTES = 1 << 20;

    private Payloads() {}

    static <T> byte[] encode(Codec<T> codec, T object, int level, String what) {
        byte[] bytes = codec.encode(object, level);
        if (bytes.length > MAX_BYTES) {
            throw tooLarge(what, bytes.length);
        }
        return bytes;
    }

    static <T> List<byte[]> encodeEach(Codec<T> codec, Collection<? extends T> objects, int level, String what) {
        List<byte[]> all = new ArrayList<>();
        for (T object : objects) {
            all.add(encode(codec, Objects.requireNonNull(object, what), level, what));
        }
        return all;
    }

    /** Encodes what goes into one operation together. */
    static <T> List<byte[]> encodeAll(Codec<T> codec, Collection<? extends T> objects, int level, String what) {
        List<byte[]> all = encodeEach(codec, objects, level, what);
        long total = all.stream().mapToLong(Payloads::size).sum();
        if (total > MAX_BYTES && all.size() > 1) {
            throw tooLarge(all.size() + " elements together, " + PART_OVERHEAD + " bytes more for each,", total);
        }
        return all;
    }

    /** Splits parts into operations of a MiB; one that is larger has an operation of its own. */
    static <T> List<List<T>> chunks(List<T> parts, ToLongFunction<T> size) {
        List<List<T>> chunks = new ArrayList<>();
        int first = 0;
        long bytes = 0;
        for (int i = 0; i < parts.size(); i++) {
            long next = size.applyAsLong(parts.get(i));
            if (i > first && bytes + next > CHUNK_BYTES) {
                chunks.add(parts.subList(first, i));
                first = i;
                bytes = 0;
            }
            bytes += next;
        }
        if (first < parts.size()) {
            chunks.add(parts.subList(first, parts.size()));
        }
        return chunks;
    }

    static void checkTogether(byte[] key, byte[] value) {
        long bytes = (long) key.length + value.length;
        if (bytes > MAX_BYTES) {
            throw tooLarge("a key and its value", bytes);
        }
    }

    /** Refuses a step of several parts that is too large. */
    static void checkStep(CompositeAction.Atomically step) {
        long bytes = step.bytes()
                + (long) PART_OVERHEAD
                        * (step.conditions().size() + step.steps().size());
        if (bytes > MAX_BYTES) {
            throw tooLarge("the parts of a step together, " + PART_OVERHEAD + " bytes more for each,", bytes);
        }
    }

    static long size(byte[] part) {
        return (long) part.length + PART_OVERHEAD;
    }

    private static IllegalArgumentException tooLarge(String what, long bytes) {
        return new IllegalArgumentException(
                what + " of " + bytes + " bytes: one operation takes at most " + MAX_BYTES + " bytes (8 MiB)");
    }
}
