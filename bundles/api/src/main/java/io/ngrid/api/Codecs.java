package io.ngrid.api;

import io.ngrid.api.kryo.KryoCodec;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Factory methods for the built-in codecs, all of which are thread-safe. */
public final class Codecs {
    private static final Codec<byte[]> BYTES = new Bytes();
    private static final Codec<String> STRING = new Utf8();
    private static final Codec<Long> LONGS = new Decimal();

    private Codecs() {}

    /**
     * Returns a codec that stores byte arrays unchanged. It copies arrays in both directions, so later modifications
     * are not shared between the application and NGrid.
     *
     * @return the {@code bytes} codec
     */
    public static Codec<byte[]> bytes() {
        return BYTES;
    }

    /**
     * Returns a codec that stores strings as UTF-8. Malformed UTF-8 and strings with unpaired surrogates cause a
     * {@link CodecException}.
     *
     * @return the {@code string} codec
     */
    public static Codec<String> string() {
        return STRING;
    }

    /**
     * Returns a codec that stores numbers as decimal digits, which is the form of {@linkplain DistributedMap#addAndGet
     * counters}. Its name is {@code string}, so it shares queues and maps with {@link #string()}. Text that
     * {@link Long#toString(long)} would not write, such as {@code 1.5} or {@code 007}, causes a {@link CodecException}.
     *
     * @return the {@code string} codec for {@link Long}
     * @since 1.10
     */
    public static Codec<Long> longs() {
        return LONGS;
    }

    /**
     * Returns a codec that stores objects of the registered classes with Kryo.
     *
     * <p><b>Registration.</b> A class is identified by its position in the list, so <b>new classes may only be
     * appended</b>, and the list must be the same wherever the codec is used. The
     * cluster records the list with each queue or map, and rejects a codec that has another class at a recorded
     * position. A class that was renamed or moved must therefore be declared with {@link #withClassNames}. Stored data
     * never causes a class to be loaded by name.
     *
     * <p><b>Supported types.</b> Any object that the codec accepts is decoded to an equal object. Any other object
     * fails to encode with a {@link CodecException} that names the class, the field and a remedy. These types need no
     * registration:
     *
     * <ul>
     *   <li>primitives, their wrappers and {@code String}
     *   <li>the {@code java.time} types, {@code UUID}, {@code BigDecimal}, {@code BigInteger}, {@code Locale},
     *       {@code Optional} and similar value types
     *   <li>the public collections of {@code java.util} and {@code java.util.concurrent}
     *   <li>arrays of any supported or registered type
     * </ul>
     *
     * <p>Views and unmodifiable, synchronized or checked collections are decoded as plain collections. A comparator
     * must be the natural order, its reverse, {@link String#CASE_INSENSITIVE_ORDER} or an instance of a registered
     * class. Enum constants are stored by name. Static fields, transient fields and the enclosing instance of an inner
     * class are not stored. Cyclic references and nesting deeper than 500 objects are rejected. An object that is
     * referenced twice is decoded as two objects.
     *
     * <p><b>Class evolution.</b> Fields of any type may be added and removed. A primitive field may be widened;
     * decoding fails if a field cannot hold its stored value. A renamed field needs {@link StoredAs}. Decoding also fails if a stored
     * field that the class lacks fits a field that the stored object lacks, unless {@link RemovedFields} names it.
     * A field that is missing from the stored data keeps the value assigned by the no-argument constructor, which may
     * be private. A missing record component is {@code null} or 0. A stored field that the class no longer declares is
     * skipped. The classes of map keys have stricter rules, which follow below.
     *
     * <p><b>Serialization hooks.</b> {@code readResolve} is applied unless it changes stored fields, so constants keep
     * their identity. An object that relies on {@code writeObject}, {@code readObject}, {@code writeReplace} or
     * {@code Externalizable} to preserve its state is rejected. To detect this, the codec verifies a round trip
     * whenever it encodes an instance of a class with such methods, and may invoke them in the process.
     *
     * <p><b>Map keys.</b> A map compares keys by their bytes, not with {@code equals}. {@link Codec#forKeys} returns a
     * codec that gives identical bytes to keys whose stored fields have the same names and contents, even if one key
     * contains a {@code List.of} list and the other an {@code ArrayList}, or their sets iterate in different orders. A
     * {@code LinkedList}, {@code TreeSet} or similar collection matches other lists, sets or maps only in a field
     * declared as {@code List}, {@code Set} or {@code Map}. Fields may be added to a key class: a key whose new fields
     * are {@code null}, 0 or {@code false} matches the existing entry.
     *
     * <p>An equal key would miss its entry if a field of its class has been removed, renamed without {@link StoredAs}, or
     * moved to or from a superclass, or if a superclass with fields has been renamed. It also would if it differs in a stored field that
     * {@code equals} ignores, so declare a lazily cached hash code {@code transient}. In these cases, a map refuses calls with a
     * key with a {@link CodecException}. Its entries can still be read, changed and removed by iterating.
     *
     * @param loader the application's class loader; the codec uses no other, including the thread context class loader
     * @param classes the classes to register, in order
     * @param <T> the type of the objects
     * @return the {@code kryo} codec
     * @throws ConfigurationException if a class is listed twice
     */
    public static <T> Codec<T> kryo(ClassLoader loader, Class<?>... classes) {
        return new KryoCodec<>(loader, classes);
    }

    /**
     * Returns a codec that reports its classes under the names that the cluster has recorded. Use this method after
     * renaming or moving a class; it is the equivalent of {@code old name = new name} in a configuration file. Objects
     * are encoded as they were before the rename.
     *
     * @param codec the codec to wrap
     * @param names the recorded name of each class of the codec, in registration order
     * @param <T> the type of the objects
     * @return a codec whose {@link Codec#registeredClassNames} returns {@code names}
     * @throws ConfigurationException if the number of names differs from the number of classes
     * @since 1.2
     */
    public static <T> Codec<T> withClassNames(Codec<T> codec, List<String> names) {
        int classes = codec.registeredClassNames().size();
        if (names.size() != classes) {
            throw new ConfigurationException("codec " + codec.name() + " has " + classes + " classes, but "
                    + names.size() + " names were given; give one name for each class");
        }
        return new RenamedCodec<>(codec.forClassNames(names), List.copyOf(names));
    }

    private static final class Bytes implements Codec<byte[]> {
        @Override
        public String name() {
            return "bytes";
        }

        @Override
        public byte[] encode(byte[] object) {
            return object.clone();
        }

        @Override
        public boolean preservesPrefixes() {
            return true;
        }

        @Override
        public byte[] decode(byte[] bytes) {
            return bytes.clone();
        }
    }

    private static final class Utf8 implements Codec<String> {
        private static final char REPLACEMENT = 0xFFFD;

        @Override
        public String name() {
            return "string";
        }

        @Override
        public byte[] encode(String object) {
            // String.getBytes is many times as fast as a strict encoder, but would replace an unpaired surrogate.
            for (int i = nextSurrogate(object, 0); i < object.length(); i = nextSurrogate(object, i + 2)) {
                if (Character.isBmpCodePoint(object.codePointAt(i))) {
                    throw new CodecException(
                            "the string contains an unpaired surrogate and cannot be encoded as UTF-8",
                            new MalformedInputException(1));
                }
            }
            return object.getBytes(StandardCharsets.UTF_8);
        }

        /** Returns the length of the text if there is none. */
        private static int nextSurrogate(String text, int from) {
            int length = text.length();
            for (int i = from; i < length; i++) {
                if (Character.isSurrogate(text.charAt(i))) {
                    return i;
                }
            }
            return length;
        }

        @Override
        public boolean preservesPrefixes() {
            return true;
        }

        @Override
        public String decode(byte[] bytes) {
            String text = new String(bytes, StandardCharsets.UTF_8);
            if (text.indexOf(REPLACEMENT) < 0) {
                return text;
            }
            try { // the character is either part of the text, or has replaced malformed input
                return StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(bytes))
                        .toString();
            } catch (CharacterCodingException e) {
                throw new CodecException(bytes.length + " bytes are not valid UTF-8: " + e.getMessage(), e);
            }
        }
    }

    private static final class Decimal implements Codec<Long> {
        @Override
        public String name() {
            return STRING.name();
        }

        @Override
        public byte[] encode(Long object) {
            return object.toString().getBytes(StandardCharsets.US_ASCII);
        }

        /** Accepts only one spelling of each number, as counters do, because keys are compared by their bytes. */
        @Override
        public Long decode(byte[] bytes) {
            try {
                Long number = Long.valueOf(new String(bytes, StandardCharsets.US_ASCII));
                if (Arrays.equals(bytes, encode(number))) {
                    return number;
                }
            } catch (NumberFormatException e) {
                // It is reported below without the exception, whose message would put the content into logs.
            }
            throw new CodecException(
                    bytes.length + " bytes are not a long in decimal digits, without a plus sign or leading zeros");
        }
    }
}
