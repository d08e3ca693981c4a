package io.ngrid.node.client.map;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.ValueUpdate;
import io.ngrid.node.client.Payloads;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Result;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes the keys and values of a map. */
final class MapEntryCodec<K, V> {
    private final String map;
    private final Codec<K> keys;
    private final Codec<V> values;
    private final IntSupplier keyLevel;
    private final IntSupplier level;
    private final KeyCheck keyCheck;
    private final Runnable catchUp;
    private final Runnable awaitReplica;
    private volatile boolean counts;

    /**
     * Creates the codec.
     *
     * @param keyLevel supplies the feature level for keys; may block on the cluster
     * @param level supplies the feature level for values
     * @param catchUp waits briefly until the replica has the acknowledged writes; may block on the cluster
     * @param awaitReplica does the same for up to the operation's timeout, and then throws
     */
    MapEntryCodec(
            String map,
            Codec<K> keys,
            Codec<V> values,
            IntSupplier keyLevel,
            IntSupplier level,
            KeyCheck keyCheck,
            Runnable catchUp,
            Runnable awaitReplica) {
        this.catchUp = catchUp;
        this.awaitReplica = awaitReplica;
        this.keyCheck = keyCheck;
        this.map = map;
        this.keys = keys.forKeys();
        this.values = values;
        this.keyLevel = keyLevel;
        this.level = level;
    }

    byte[] encodeKey(Object key) {
        return encodeKey(key, awaitReplica);
    }

    /** Returns {@link #encodeKey(Object)} for the keys of one call, which need to wait for the replica only once. */
    Function<Object, byte[]> keyEncoder() {
        AtomicBoolean awaited = new AtomicBoolean();
        Runnable once = () -> {
            if (!awaited.getAndSet(true)) {
                awaitReplica.run();
            }
        };
        return key -> encodeKey(key, once);
    }

    private byte[] encodeKey(Object key, Runnable await) {
        Objects.requireNonNull(key, "key");
        if (keyCheck.needsCurrentReplica()) {
            catchUp.run();
        }
        return encodeKey(key, keyLevel.getAsInt(), await);
    }

    /** Encodes a key without blocking. */
    byte[] encodeKey(Object key, int forLevel) {
        return encodeKey(key, forLevel, () -> {});
    }

    /** @param await see {@link KeyCheck#stored} */
    @SuppressWarnings("unchecked") // Map allows ClassCastException for a key of another type
    byte[] encodeKey(Object key, int forLevel, Runnable await) {
        byte[] encoded = encodeUnchecked(key, forLevel);
        keyCheck.require(keys, (K) key, encoded, forLevel);
        return keyCheck.stored(keys, encoded, forLevel, await);
    }

    /** The encoding of any object as a key, for comparisons while iterating, which must also work for refused keys. */
    ByteKey contentOfKey(Object key) {
        return new ByteKey(encodeUnchecked(key, keyLevel.getAsInt()));
    }

    @SuppressWarnings("unchecked") // Map allows ClassCastException for a key of another type
    private byte[] encodeUnchecked(Object key, int forLevel) {
        return Payloads.encode(keys, (K) Objects.requireNonNull(key, "key"), forLevel, "a key");
    }

    byte[] encodePrefix(K prefix) {
        Objects.requireNonNull(prefix, "prefix");
        if (!keys.preservesPrefixes()) {
            throw new UnsupportedOperationException(
                    "map " + map + " cannot be scanned by prefix, because its key codec " + keys.name()
                            + " does not preserve prefixes: use a map with the key codec string or bytes, or filter entrySet()");
        }
        return encodeKey(prefix);
    }

    /** Encodes a value, and checks that it fits into one operation together with its key. */
    byte[] encodeValue(V value, byte[] key) {
        return encodeValue(value, key, level.getAsInt());
    }

    byte[] encodeValue(V value, byte[] key, int forLevel) {
        byte[] bytes = Payloads.encode(values, Objects.requireNonNull(value, "value"), forLevel, "a value");
        Payloads.checkTogether(key, bytes);
        return bytes;
    }

    /** Like {@link #encodeValue}, but keeps the stored fields that the value's class lacks. */
    byte[] encodeReplacement(ValueUpdate<V> update, V value, byte[] key) {
        byte[] bytes = update.encode(Objects.requireNonNull(value, "value"), level.getAsInt());
        Payloads.checkTogether(key, Payloads.checkSize(bytes, "a value"));
        return bytes;
    }

    /** The encoding of any object as a value, for comparisons. */
    @SuppressWarnings("unchecked") // encoding fails for an object that is not a V
    ByteKey contentOf(Object value) {
        return new ByteKey(encodeValue((V) value, new byte[0]));
    }

    K decodeKey(byte[] bytes) {
        return decode(keys, bytes, "a key of map " + map);
    }

    V decodeValue(byte[] bytes) {
        return decode(values, bytes, "a value of map " + map);
    }

    ValueUpdate<V> decodeForUpdate(byte[] bytes) {
        return decode(values, values::decodeForUpdate, bytes, "a value of map " + map);
    }

    /** Decodes the value that a write replaced. If that fails, the exception states whether the write took effect. */
    @Nullable
    V decodePrevious(Result.Previous previous) {
        byte[] bytes = previous.value();
        if (bytes == null) {
            return null;
        }
        return decode(
                values,
                bytes,
                previous.done()
                        ? "the write took effect, so do not repeat it, but the previous value of map " + map
                        : "nothing was written: the current value of map " + map);
    }

    private static <T> T decode(Codec<T> codec, byte[] bytes, String description) {
        return decode(codec, codec::decode, bytes, description);
    }

    private static <T> T decode(Codec<?> codec, Function<byte[], T> decoder, byte[] bytes, String description) {
        try {
            return decoder.apply(bytes);
        } catch (RuntimeException | LinkageError e) {
            throw new CodecException(
                    description + " (" + bytes.length + " bytes) cannot be decoded by codec " + codec.name() + ": "
                            + e.getMessage(),
                    e);
        }
    }

    /** Requires that the value codec can read every number that an addition may store. */
    void requireCounters() {
        if (!counts && !readsDecimals()) {
            throw new UnsupportedOperationException(
                    "map " + map + " cannot hold counters, because its value codec " + values.name()
                            + " does not store every long as decimal text. Use a map whose value codec is string, or json for java.lang.Long");
        }
        counts = true;
    }

    private boolean readsDecimals() {
        byte[] longest = MapAction.Add.digits(Long.MIN_VALUE);
        try {
            return List.of("string", "json").contains(values.name())
                    && Arrays.equals(longest, values.encode(values.decode(longest)));
        } catch (CodecException e) {
            return false;
        }
    }

    ValueMatcher matcher(Object value) {
        return new ValueMatcher(Objects.requireNonNull(value, "value"));
    }

    /**
     * Matches stored values against a value by {@code equals} or by their bytes. Callers always get copies, so a value
     * without {@code equals}, such as an array, would otherwise never match.
     */
    final class ValueMatcher {
        private final Object value;
        private final byte @Nullable [] bytes;

        private ValueMatcher(Object value) {
            this.value = value;
            this.bytes = encoded(value);
        }

        boolean matches(byte @Nullable [] stored) {
            if (stored == null) {
                return false;
            }
            if (Arrays.equals(stored, bytes)) {
                return true;
            }
            V decoded = decodeValue(stored);
            return decoded.equals(value)
                    || bytes != null && Arrays.equals(bytes, encoded(decoded)); // stored in an older format
        }

        @SuppressWarnings("unchecked") // encoding fails for an object that is not a V
        private byte @Nullable [] encoded(Object object) {
            try {
                return Payloads.encode(values, (V) object, level.getAsInt(), "a value");
            } catch (RuntimeException e) { // the object may be of any type, in which case no stored value has its bytes
                return null;
            }
        }
    }
}
