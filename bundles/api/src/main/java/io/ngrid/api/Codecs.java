package io.ngrid.api;

import io.ngrid.api.kryo.KryoCodec;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The codecs that come with NGrid. All are safe for any number of threads. */
public final class Codecs {
    private static final Codec<byte[]> BYTES = new Bytes();
    private static final Codec<String> STRING = new Text();

    private Codecs() {}

    /**
     * Bytes as they are; copied, so that neither side sees the other's changes.
     *
     * @return the codec {@code bytes}
     */
    public static Codec<byte[]> bytes() {
        return BYTES;
    }

    /**
     * Text as UTF-8. Bytes that are no UTF-8, and text with half of a surrogate pair, are a {@link CodecException}.
     *
     * @return the codec {@code string}
     */
    public static Codec<String> string() {
        return STRING;
    }

    /**
     * Objects of registered classes. An object is stored under the number of its class, its position in the list, so
     * <b>the list may only grow at its end</b>, and must be the same wherever the codec is used; a class may be renamed or
     * moved. The cluster records the list with a queue or map, and refuses a codec that has a recorded class at another position.
     * An unknown class in place of a recorded one is treated as a rename, with a warning unless {@link #withClassNames} declares it.
     * No class is ever loaded because stored bytes name one.
     *
     * <p>What the codec takes comes back equal; everything else is a {@link CodecException} when it is encoded, which names
     * class and field and says what to do. Known without being registered are the primitive types and their wrappers,
     * String, {@code java.time}, UUID, BigDecimal, BigInteger, Locale, Optional and the like, the public collections of
     * {@code java.util} and {@code java.util.concurrent}, and arrays of all that is known. Views, unmodifiable,
     * synchronized and checked collections come back as plain ones. A comparator must be the natural order, its reverse,
     * {@link String#CASE_INSENSITIVE_ORDER}, or of a registered class.
     *
     * <p>Fields of a class may come and go, whatever their type: a field that the stored object lacks keeps what the class's
     * no-argument constructor (private ones count) gives it, a missing component of a record is null or 0, and one that
     * the class lacks is passed over. The type of a field may not change. Enum constants are stored by name. Static and
     * transient fields are not stored, nor is the object around an inner class. Cycles, and more than 500 objects within
     * each other, are refused; an object that occurs twice comes back as two.
     *
     * <p>{@code readResolve} is applied unless it changes stored fields, so constants keep their identity. An object that needs
     * {@code writeObject}, {@code readObject}, {@code writeReplace} or {@code Externalizable} to keep its state is refused. To detect
     * this, every object of a class with such methods is read back when it is encoded, which may call them.
     *
     * <p>{@link Codec#forKeys} gives the codec for keys: equal keys have equal bytes, also when one has a list of
     * {@code List.of} and the other an ArrayList, or their sets have another order. A class of keys may gain fields: old
     * entries are found by keys whose new fields are null, 0 or false. A LinkedList, TreeSet or the like counts as equal to
     * other lists, sets and maps only in a field that is declared as a List, Set or Map.
     *
     * <p>All this holds from feature level 1 on, and for {@link Codec#encode(Object)} by itself. At level 0, while nodes of the
     * first version may be in the cluster, the codec writes what they read: there fewer collections are known, a class may gain
     * only fields of simple types, components of records may not change, and objects that would come back changed are refused.
     *
     * @param loader class loader of the consumer, the only one asked for a class; never the thread's
     * @param classes the classes, in order
     * @param <T> type of the objects
     * @return the codec {@code kryo}
     * @throws ConfigurationException if a class occurs twice
     */
    public static <T> Codec<T> kryo(ClassLoader loader, Class<?>... classes) {
        return new KryoCodec<>(loader, classes);
    }

    /**
     * Declares the names by which the cluster knows the classes of a codec, after classes were renamed or moved. This is the
     * equivalent of {@code old name = new name} in a configuration file. The encoded bytes do not change.
     *
     * @param codec the codec
     * @param names the recorded name of each of its classes, in order
     * @param <T> type of the objects
     * @return a codec with these {@link Codec#registeredClassNames}
     * @throws ConfigurationException if there is not exactly one name for each class
     * @since 1.2
     */
    public static <T> Codec<T> withClassNames(Codec<T> codec, List<String> names) {
        int classes = codec.registeredClassNames().size();
        if (names.size() != classes) {
            throw new ConfigurationException("codec " + codec.name() + " has " + classes + " classes, but "
                    + names.size() + " names were given; give one name for each class");
        }
        return new RenamedCodec<>(codec, List.copyOf(names));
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
        public byte[] decode(byte[] bytes) {
            return bytes.clone();
        }
    }

    private static final class Text implements Codec<String> {
        @Override
        public String name() {
            return "string";
        }

        @Override
        public byte[] encode(String object) {
            try {
                ByteBuffer utf8 = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(object));
                byte[] bytes = new byte[utf8.remaining()];
                utf8.get(bytes);
                return bytes;
            } catch (CharacterCodingException e) {
                throw new CodecException("the text holds half of a surrogate pair and cannot be written as UTF-8", e);
            }
        }

        @Override
        public String decode(byte[] bytes) {
            try {
                return StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(bytes))
                        .toString();
            } catch (CharacterCodingException e) {
                throw new CodecException(bytes.length + " bytes are no UTF-8 text: " + e.getMessage(), e);
            }
        }
    }
}
