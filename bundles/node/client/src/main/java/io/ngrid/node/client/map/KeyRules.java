package io.ngrid.node.client.map;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Printable;
import io.ngrid.node.command.ByteKey;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The reasons for which a {@link KeyCheck} refuses the keys of one codec in one map, on a node or a client. Thread-safe. */
final class KeyRules {
    private static final String KRYO = "kryo";
    private static final String JSON = "json";

    /** Other codecs need not encode a decoded key as before. */
    private static final Set<String> CHECKED = Set.of(KRYO, JSON);

    private final String map;
    private final KeyClasses classes = new KeyClasses();

    KeyRules(String map) {
        this.map = map;
    }

    static boolean applyTo(Codec<?> codec) {
        return CHECKED.contains(codec.name());
    }

    /** Returns why a key that equals a stored one has other bytes, or null. The text omits the key, which can be personal data. */
    static <K> @Nullable String mismatch(Codec<K> keys, byte[] stored, int level) {
        try {
            K key = keys.decode(stored.clone());
            byte[] encoded = keys.encode(key, level);
            return Arrays.equals(stored, encoded)
                            || (hasSpellings(keys, encoded) && new KeySpellings(encoded).include(new ByteKey(stored)))
                    ? null
                    : "class " + Printable.value(key.getClass().getName())
                            + " no longer encodes a stored key to the same bytes, as happens when a field is removed,"
                            + " renamed or moved, or when a superclass is renamed";
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            return null; // another application may have written a class that this codec lacks
        }
    }

    static boolean hasSpellings(Codec<?> keys, byte[] encoded) {
        return keys.name().equals(JSON) && KeySpellings.exist(encoded);
    }

    /** Refuses a key whose class can encode equal keys to different bytes. */
    <K> void requireStableClass(Codec<K> keys, K key, byte[] encoded, int level) {
        // The json codec refuses such a class itself.
        String ignored = keys.name().equals(KRYO) ? classes.cause(keys, key, encoded, level) : null;
        if (ignored != null) {
            throw refusal(ignored);
        }
    }

    /** @param mismatch a result of {@link #mismatch} */
    CodecException mismatchRefusal(String mismatch) {
        return refusal(mismatch
                + ". Use the class that wrote the keys. To keep the change, iterate over the map with that class,"
                + " and copy the entries into a new map");
    }

    private CodecException refusal(String causeAndRemedy) {
        return new CodecException("map " + map + " refuses a key that could miss its entry, because " + causeAndRemedy);
    }
}
