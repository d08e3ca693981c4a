package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.util.Pool;
import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.ConfigurationException;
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
 * Objects by Kryo, in two formats. The second, from feature level 1 on, begins with a byte 1, which is never the first of
 * the other. Both are read, always.
 */
public final class KryoCodec<T> implements Codec<T> {
    /** Number of the first class of the consumer. */
    static final int FIRST_CLASS = 100;

    private static final byte LEVEL_1 = 1;
    private static final int SHOWN_CHARS = 100;
    private static final int POOL_SIZE = 16;
    private static final int BUFFER_BYTES = 512;

    /** An operation takes 8 MiB. A cycle is noticed by its depth, and may write a large field each time. */
    private static final int MAX_BYTES = 64 << 20;

    private final List<Class<?>> classes;
    private final boolean keys;
    private final Faithful faithful;
    private final Map<Class<?>, RoundTripCheck> checks;
    private final Pool<Kryo> level0;
    private final Pool<Kryo> level1;
    private final Pool<Kryo> level1Keys;

    /**
     * A codec for elements and values.
     *
     * @param loader the only class loader that is asked for a class
     * @param classes the classes, in order
     */
    public KryoCodec(ClassLoader loader, Class<?>... classes) {
        this.classes = List.of(classes);
        UnsafeProbe.skipFor(this.classes);
        this.keys = false;
        this.faithful = new Faithful();
        Set<Class<?>> seen = new HashSet<>();
        for (Class<?> type : this.classes) {
            if (!seen.add(type)) {
                throw new ConfigurationException("classes names " + type.getName() + " twice: allowed is once");
            }
            KryoLinkage.warnIfWiredToAnotherKryo(type);
        }
        level0 = pool(() -> Level0Kryo.create(loader, this.classes));
        level1 = pool(() -> new Level1Kryo(loader, this.classes, false));
        level1Keys = pool(() -> new Level1Kryo(loader, this.classes, true));
        level0.free(level0.obtain()); // a class that Kryo cannot handle is told here, not at the first element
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
        faithful = elements.faithful;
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
        return encode(object, ReaderLevel.present());
    }

    @Override
    public byte[] encode(T object, int level) {
        try {
            Pool<Kryo> format = level <= 0 ? level0 : keys ? level1Keys : level1;
            List<Object> withHooks = checks.isEmpty() ? null : new ArrayList<>();
            byte[] bytes = level > 0 ? write(format, object, withHooks) : encodeForAll(object, withHooks);
            if (withHooks != null && !withHooks.isEmpty()) {
                check(withHooks, format);
            }
            return bytes;
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            throw new CodecException(
                    "an object of " + object.getClass().getName() + " cannot be encoded: " + explain(e), e);
        }
    }

    /** Checks the innermost objects first, so that a refusal names the class that causes it. */
    private void check(List<Object> withHooks, Pool<Kryo> format) {
        for (int i = withHooks.size() - 1; i >= 0; i--) {
            Object object = withHooks.get(i);
            Objects.requireNonNull(checks.get(object.getClass()))
                    .check(object, part -> read(new BoundedInput(write(format, part))));
        }
    }

    /**
     * Writes the first format. Kryo loses or changes some values there without a word, so the object is read back and
     * compared: by the bytes that both have as keys in the second format, where equal objects have equal ones.
     */
    private byte[] encodeForAll(T object, @Nullable List<Object> withHooks) {
        byte[] bytes;
        try {
            bytes = write(level0, object);
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            throw refused(object, explain(e));
        }
        if (!faithful.is(object.getClass())) {
            prove(object, bytes, withHooks);
        }
        return bytes;
    }

    private void prove(T object, byte[] bytes, @Nullable List<Object> withHooks) {
        Object back;
        try {
            back = read(new BoundedInput(bytes));
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            throw refused(object, "it could not be read back: " + explain(e));
        }
        byte[] expected;
        try {
            expected = write(level1Keys, object, withHooks);
        } catch (RuntimeException e) {
            if (e instanceof Refusal refusal && refusal.isLoss()) {
                throw e;
            }
            return; // it could be read, and there is nothing to compare it by
        }
        if (!Arrays.equals(expected, write(level1Keys, back))) {
            String changed = String.valueOf(back);
            throw refused(
                    object,
                    "it would come back changed, as " + changed.substring(0, Math.min(changed.length(), SHOWN_CHARS)));
        }
    }

    /** If the second format refuses the object as well, it says better why. */
    private Refusal refused(T object, String reason) {
        write(level1, object);
        return new Refusal(Advice.untilLevel1(reason));
    }

    private static byte[] write(Pool<Kryo> pool, Object object) {
        return write(pool, object, null);
    }

    private static byte[] write(Pool<Kryo> pool, Object object, @Nullable List<Object> withHooks) {
        Kryo kryo = pool.obtain();
        Output output = new Output(BUFFER_BYTES, MAX_BYTES);
        if (kryo instanceof Level1Kryo level1) {
            output.writeByte(LEVEL_1);
            level1.collectInto(withHooks);
            level1.writeClassAndObject(output, object);
            level1.collectInto(null);
            level1.forgetFrom(0);
        } else {
            kryo.writeClassAndObject(output, object);
        }
        pool.free(kryo); // one that has thrown is not used again
        return output.toBytes();
    }

    @Override
    @SuppressWarnings("unchecked") // the caller says what it stored
    public T decode(byte[] bytes) {
        BoundedInput input = new BoundedInput(bytes);
        Object object;
        try {
            object = read(input);
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            throw new CodecException(bytes.length + " bytes cannot be decoded: " + explain(e), e);
        }
        if (object == null || input.left() != 0) {
            throw new CodecException(bytes.length + " bytes cannot be decoded: the object ends at byte "
                    + input.position() + ", or is none");
        }
        return (T) object;
    }

    private Object read(BoundedInput input) {
        boolean first = input.left() == 0 || input.getBuffer()[0] != LEVEL_1;
        Pool<Kryo> pool = first ? level0 : level1;
        Kryo kryo = pool.obtain();
        if (!first) {
            input.setPosition(1);
        }
        Object object = kryo.readClassAndObject(input);
        if (kryo instanceof Level1Kryo level1) {
            level1.forgetFrom(0);
        }
        pool.free(kryo);
        return object;
    }

    private String explain(Throwable e) {
        if (e instanceof StackOverflowError || e.getCause() instanceof StackOverflowError) {
            return "it holds a cycle, or is nested too deeply";
        }
        if (Advice.isUnsafeDenied(e)) {
            return Advice.WITHOUT_UNSAFE;
        }
        String message = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        if (message.startsWith("Buffer overflow")) {
            return "it takes more than " + MAX_BYTES + " bytes, or holds a cycle";
        }
        if (message.startsWith("Max depth exceeded")) {
            return "it holds a cycle, or is nested more than " + Level1Kryo.MAX_DEPTH + " deep";
        }
        if (message.startsWith("Encountered unregistered class ID: ")) {
            int number = Integer.parseInt(message.substring("Encountered unregistered class ID: ".length())
                    .trim());
            return "class number " + number + " is not registered: it is number " + (number - FIRST_CLASS + 1)
                    + " of the classes where it was encoded, and here are " + classes.size();
        }
        return message;
    }
}
