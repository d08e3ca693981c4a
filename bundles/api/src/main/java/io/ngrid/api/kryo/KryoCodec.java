package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.KryoBufferOverflowException;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.util.Pool;
import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.ValueUpdate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The Kryo codec, which has two formats and always reads both. The format used from feature level 1 starts with the
 * byte 1, which never starts the level 0 format.
 */
public final class KryoCodec<T> implements Codec<T> {
    /** The ID of the first application class. */
    static final int FIRST_CLASS = 100;

    private static final byte LEVEL_1 = 1;
    private static final int MAX_QUOTED_CHARS = 100;
    private static final int POOL_SIZE = 16;
    private static final int BUFFER_BYTES = 512;

    /**
     * Above the 8 MiB limit of an operation. A cycle is detected by its depth, and may write a large field on every
     * pass.
     */
    private static final int MAX_BYTES = 64 << 20;

    private final List<Class<?>> classes;
    private final boolean keys;
    private final LosslessTypes losslessTypes;
    private final Map<Class<?>, RoundTripCheck> checks;
    private final Pool<Kryo> level0;
    private final Pool<Kryo> level1;
    private final Pool<Kryo> level1Keys;

    /**
     * Creates a codec for elements and values.
     *
     * @param loader the only class loader that the codec uses
     * @param classes the classes, in registration order
     */
    public KryoCodec(ClassLoader loader, Class<?>... classes) {
        this.classes = List.of(classes);
        UnsafeProbe.skipFor(this.classes);
        this.keys = false;
        this.losslessTypes = new LosslessTypes();
        Set<Class<?>> seen = new HashSet<>();
        for (Class<?> type : this.classes) {
            if (!seen.add(type)) {
                throw new ConfigurationException(
                        "class " + type.getName() + " is listed twice in classes; remove one occurrence");
            }
            KryoLinkage.warnIfWiredToAnotherKryo(type);
        }
        level0 = pool(() -> Level0Kryo.create(loader, this.classes));
        level1 = pool(() -> new Level1Kryo(loader, this.classes, false));
        level1Keys = pool(() -> new Level1Kryo(loader, this.classes, true));
        level0.free(level0.obtain()); // fail now for a class that Kryo cannot handle, not at the first element
        checks = new HashMap<>();
        for (Class<?> type : this.classes) {
            SerializationHooks hooks = SerializationHooks.of(type);
            if (hooks != null) {
                checks.put(type, new RoundTripCheck(type, hooks));
            }
        }
    }

    private KryoCodec(KryoCodec<T> elements) {
        classes = elements.classes;
        keys = true;
        losslessTypes = elements.losslessTypes;
        checks = elements.checks;
        level0 = elements.level0;
        level1 = elements.level1;
        level1Keys = elements.level1Keys;
    }

    private static Pool<Kryo> pool(Supplier<Kryo> create) {
        return new Pool<>(true, true, POOL_SIZE) {
            @Override
            protected Kryo create() {
                return create.get();
            }
        };
    }

    @Override
    public String name() {
        return "kryo";
    }

    @Override
    public List<String> registeredClassNames() {
        return classes.stream().map(Class::getTypeName).toList();
    }

    @Override
    public Codec<T> forKeys() {
        return keys ? this : new KryoCodec<>(this);
    }

    @Override
    public byte[] encode(T object) {
        return encode(object, ReaderLevel.current());
    }

    @Override
    public byte[] encode(T object, int level) {
        try {
            Pool<Kryo> format = level <= 0 ? level0 : keys ? level1Keys : level1;
            List<Object> withHooks = checks.isEmpty() ? null : new ArrayList<>();
            byte[] bytes = level > 0 ? write(format, object, withHooks) : encodeLevel0(object, withHooks);
            if (withHooks != null && !withHooks.isEmpty()) {
                check(withHooks, format);
            }
            return bytes;
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            throw cannotEncode(object, e);
        }
    }

    /** The ordinary encoding comes first, because it runs the checks. The level 0 format cannot hold the stored fields. */
    private byte[] encodeReplacement(T object, int level, UnknownFields unknown, @Nullable Object before) {
        byte[] bytes = encode(object, level);
        try {
            unknown.replace(before, object);
            return level > 0 ? write(level1, object, null, unknown) : bytes;
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            throw cannotEncode(object, e);
        }
    }

    private static CodecException cannotEncode(Object object, Throwable cause) {
        return new CodecException(
                "an object of " + object.getClass().getName() + " cannot be encoded: " + explain(cause), cause);
    }

    /** Checks the innermost objects first, so that a rejection names the responsible class. */
    private void check(List<Object> withHooks, Pool<Kryo> format) {
        for (int i = withHooks.size() - 1; i >= 0; i--) {
            Object object = withHooks.get(i);
            Objects.requireNonNull(checks.get(object.getClass()))
                    .check(object, part -> read(new BoundedInput(write(format, part))));
        }
    }

    /**
     * Writes the level 0 format. Kryo silently loses or changes some values in that format, so the object is decoded
     * again and compared with the original. The comparison uses the level 1 key encoding, in which equal objects have
     * identical bytes.
     */
    private byte[] encodeLevel0(T object, @Nullable List<Object> withHooks) {
        byte[] bytes;
        try {
            bytes = write(level0, object);
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            throw rejection(
                    object,
                    Advice.rootCause(e) instanceof Level0Kryo.UnregisteredClassException unknown
                            ? Advice.forLevel0(unknown)
                            : Advice.forLevel0(explain(e)));
        }
        if (!losslessTypes.contains(object.getClass())) {
            verifyRoundTrip(object, bytes, withHooks);
        }
        return bytes;
    }

    private void verifyRoundTrip(T object, byte[] bytes, @Nullable List<Object> withHooks) {
        Object decoded;
        try {
            decoded = read(new BoundedInput(bytes));
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            throw rejection(object, Advice.forLevel0("it could not be decoded again: " + explain(e)));
        }
        byte[] expected;
        try {
            expected = write(level1Keys, object, withHooks);
        } catch (RuntimeException e) {
            if (e instanceof UnsupportedValueException unsupported && unsupported.isLossy()) {
                throw e;
            }
            return; // it decodes, and there is no canonical form to compare
        }
        if (!Arrays.equals(expected, write(level1Keys, decoded))) {
            String changed = String.valueOf(decoded);
            throw rejection(
                    object,
                    Advice.forLevel0("it would be decoded with a different value: "
                            + changed.substring(0, Math.min(changed.length(), MAX_QUOTED_CHARS))));
        }
    }

    /** Prefers the error of the level 1 format, which is more specific, if that format also rejects the object. */
    private UnsupportedValueException rejection(T object, String remedy) {
        write(level1, object);
        return new UnsupportedValueException(remedy);
    }

    private static byte[] write(Pool<Kryo> pool, Object object) {
        return write(pool, object, null);
    }

    private static byte[] write(Pool<Kryo> pool, Object object, @Nullable List<Object> withHooks) {
        return write(pool, object, withHooks, null);
    }

    private static byte[] write(
            Pool<Kryo> pool, Object object, @Nullable List<Object> withHooks, @Nullable UnknownFields unknown) {
        Kryo kryo = pool.obtain();
        Output output = new Output(BUFFER_BYTES, MAX_BYTES);
        if (kryo instanceof Level1Kryo level1) {
            output.writeByte(LEVEL_1);
            level1.collectInto(withHooks);
            level1.unknownFields = unknown;
            level1.writeClassAndObject(output, object);
            level1.unknownFields = null;
            level1.collectInto(null);
            level1.forgetLayoutsSince(0);
        } else {
            kryo.writeClassAndObject(output, object);
        }
        pool.free(kryo); // not in a finally block: an instance that has thrown is discarded
        return output.toBytes();
    }

    @Override
    public T decode(byte[] bytes) {
        return decode(bytes, null).object();
    }

    /** Recording the objects takes time, so it is a second pass for the values that need it. */
    @Override
    public ValueUpdate<T> decodeForUpdate(byte[] bytes) {
        Decoded<T> decoded = decode(bytes, null);
        if (!decoded.skippedField() || keys) {
            return ValueUpdate.of(decoded.object(), this::encode);
        }
        UnknownFields unknown = new UnknownFields();
        T value = decode(bytes, unknown).object();
        Object before = unknown.snapshot(value);
        return ValueUpdate.of(value, (replacement, level) -> encodeReplacement(replacement, level, unknown, before));
    }

    private record Decoded<T>(T object, boolean skippedField) {}

    private Decoded<T> decode(byte[] bytes, @Nullable UnknownFields unknown) {
        BoundedInput input = new BoundedInput(bytes);
        Decoded<T> decoded;
        try {
            decoded = read(input, unknown);
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            throw new CodecException(bytes.length + " bytes cannot be decoded: " + explain(e), e);
        }
        if (decoded.object() == null || input.remaining() != 0) {
            throw new CodecException(bytes.length + " bytes cannot be decoded: the object ends at byte "
                    + input.position() + ", or is null");
        }
        return decoded;
    }

    private Object read(BoundedInput input) {
        return read(input, null).object();
    }

    @SuppressWarnings("unchecked") // the caller knows what it stored, and Kryo's context is a raw map
    private Decoded<T> read(BoundedInput input, @Nullable UnknownFields unknown) {
        boolean isLevel0 = input.remaining() == 0 || input.getBuffer()[0] != LEVEL_1;
        Pool<Kryo> pool = isLevel0 ? level0 : level1;
        Kryo kryo = pool.obtain();
        Decoded<T> decoded;
        if (kryo instanceof Level1Kryo level1) {
            input.setPosition(1);
            level1.unknownFields = unknown;
            level1.skippedField = false;
            decoded = new Decoded<>((T) level1.readClassAndObject(input), level1.skippedField);
            level1.unknownFields = null;
            level1.forgetLayoutsSince(0);
        } else {
            kryo.getContext().put(Level0FieldSerializer.READS_KEY, keys);
            decoded = new Decoded<>((T) kryo.readClassAndObject(input), false);
        }
        pool.free(kryo);
        return decoded;
    }

    private static String explain(Throwable e) {
        if (e instanceof StackOverflowError || e.getCause() instanceof StackOverflowError) {
            return "it contains a cycle, or is nested too deeply";
        }
        if (Advice.isUnsafeDenied(e)) {
            return Advice.WITHOUT_UNSAFE;
        }
        if (e instanceof KryoBufferOverflowException) {
            return "it takes more than " + MAX_BYTES + " bytes, or contains a cycle";
        }
        String message = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        // Kryo checks the depth in a private method, and reports it with a plain KryoException.
        if (message.startsWith("Max depth exceeded")) {
            return "it contains a cycle, or is nested more than " + Level1Kryo.MAX_DEPTH + " deep";
        }
        return message;
    }
}
