package io.ngrid.node.client;

import io.ngrid.api.Codec;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.state.FanOut;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;

/** Encodes the payload of one operation for a feature level [U1], and checks that it fits into a frame. */
public final class Payloads {
    /** Maximum size of one operation. Each part counts {@value #PART_OVERHEAD} extra bytes. */
    public static final int MAX_BYTES = Action.MAX_BYTES;

    static final int PART_OVERHEAD = 16;

    private static final int CHUNK_BYTES = 1 << 20;

    private Payloads() {}

    public static <T> byte[] encode(Codec<T> codec, T object, int level, String description) {
        return checkSize(codec.encode(object, level), description);
    }

    /** Returns the bytes if they fit into one operation. */
    public static byte[] checkSize(byte[] bytes, String description) {
        if (bytes.length > MAX_BYTES) {
            throw tooLarge(description, bytes.length);
        }
        return bytes;
    }

    public static <T> List<byte[]> encodeEach(
            Codec<T> codec, Collection<? extends T> objects, int level, String description) {
        List<byte[]> all = new ArrayList<>();
        for (T object : objects) {
            all.add(encode(codec, Objects.requireNonNull(object, description), level, description));
        }
        return all;
    }

    /** Encodes objects that must fit into one operation together. */
    public static <T> List<byte[]> encodeAll(
            Codec<T> codec, Collection<? extends T> objects, int level, String description) {
        List<byte[]> all = encodeEach(codec, objects, level, description);
        long total = all.stream().mapToLong(Payloads::size).sum();
        if (total > MAX_BYTES && all.size() > 1) {
            throw tooLarge(all.size() + " elements (with " + PART_OVERHEAD + " bytes of overhead each)", total);
        }
        return all;
    }

    /** Splits parts into chunks of at most 1 MiB. A larger part forms a chunk by itself. */
    public static <T> List<List<T>> chunks(List<T> parts, ToLongFunction<T> size) {
        return chunks(parts, size, CHUNK_BYTES);
    }

    /** Splits parts into chunks of a maximum size. A larger part forms a chunk by itself. */
    public static <T> List<List<T>> chunks(List<T> parts, ToLongFunction<T> size, long maxBytes) {
        List<List<T>> chunks = new ArrayList<>();
        int first = 0;
        long bytes = 0;
        for (int i = 0; i < parts.size(); i++) {
            long next = size.applyAsLong(parts.get(i));
            if (i > first && bytes + next > maxBytes) {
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

    public static void checkTogether(byte[] key, byte[] value) {
        long bytes = (long) key.length + value.length;
        if (bytes > MAX_BYTES) {
            throw tooLarge("a key and its value", bytes);
        }
    }

    /** Rejects an atomic step that is too large. */
    static void checkStep(CompositeAction.Atomically step) {
        long bytes = size(step);
        if (bytes > MAX_BYTES) {
            throw tooLarge("an atomic step (with " + PART_OVERHEAD + " bytes of overhead per part)", bytes);
        }
    }

    /** Rejects a batch of offers that is too large. A single element has no overhead, as in {@link #encodeAll}. */
    static void checkBatch(CompositeAction.OfferEach batch) {
        int count = batch.offers().size();
        long bytes = size(batch);
        if (bytes > MAX_BYTES && count > 1) {
            throw tooLarge(
                    count + " elements (with their options and " + PART_OVERHEAD + " bytes of overhead each)", bytes);
        }
    }

    /** The size of an action that counts towards {@link #MAX_BYTES}, with the overhead of its parts. */
    static long size(Action action) {
        if (action instanceof CompositeAction.Idempotent once) {
            return once.producer().length() + size(once.action());
        }
        long parts = action instanceof CompositeAction.Atomically step
                ? step.conditions().size()
                : 0;
        for (Action part : FanOut.parts(action)) {
            parts += count(part);
        }
        return action.bytes() + PART_OVERHEAD * parts;
    }

    private static int count(Action part) {
        return part instanceof QueueAction.Adding offer ? offer.count() : 1;
    }

    public static long size(byte[] part) {
        return (long) part.length + PART_OVERHEAD;
    }

    private static IllegalArgumentException tooLarge(String description, long bytes) {
        return new IllegalArgumentException(
                description + " of " + bytes + " bytes: one operation is limited to " + MAX_BYTES + " bytes (8 MiB)");
    }
}
