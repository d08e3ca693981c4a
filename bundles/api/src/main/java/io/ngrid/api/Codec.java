package io.ngrid.api;

import io.ngrid.api.kryo.ReaderLevel;
import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Converts application objects to and from bytes. NGrid stores and replicates only bytes, and never loads a class named
 * by a peer.
 *
 * <p>Implementations must be thread-safe: a codec is called concurrently by application threads and by callback
 * threads. The encoded form must depend only on the object. A codec for map keys must be deterministic, because keys
 * are compared by their encoded bytes.
 *
 * <p>In OSGi, a codec that is registered as a service with the property {@code ngrid.codec} can be named in the
 * settings of a queue or map; see {@link CodecFactory}.
 *
 * @param <T> the type of the objects
 */
@ConsumerType
public interface Codec<T> {
    /**
     * Returns the name that identifies this codec in the settings of a queue or map.
     *
     * @return {@code bytes}, {@code string}, {@code kryo}, {@code json} or the name of a custom codec
     */
    String name();

    /**
     * Returns the names of the classes that this codec identifies by position. NGrid records the list with a queue or
     * map, and rejects a codec that has another class at a recorded position. A codec that wraps
     * {@link Codecs#kryo} should delegate this method. The list of a codec named {@code json} is not recorded: NGrid
     * only checks that the settings, if they list classes, include its first one.
     *
     * @return the class names in registration order; empty by default, which disables the check
     * @since 1.2
     */
    default List<String> registeredClassNames() {
        return List.of();
    }

    /**
     * Returns the codec to use after classes were renamed or moved. Only a codec whose bytes contain names derived from
     * class names, such as the type IDs of {@code json}, needs to override this method. Applications call
     * {@link Codecs#withClassNames} instead.
     *
     * @param names the name under which the cluster knows each class of this codec, in order
     * @return a codec that reads and writes the classes under those names; this codec by default
     * @since 1.5
     */
    default Codec<T> forClassNames(List<String> names) {
        return this;
    }

    /**
     * Encodes an object.
     *
     * @param object the object to encode, never {@code null}
     * @return the encoded bytes; the caller takes ownership of the array
     * @throws CodecException if the object cannot be encoded
     */
    byte[] encode(T object);

    /**
     * Encodes an object in a format that is readable at the given feature level. The feature level of a cluster
     * identifies the formats that all of its nodes support, and never decreases.
     *
     * <p>NGrid encodes through this method. For elements and values it passes the current level of the cluster. For
     * keys it passes the level at which the map was created, capped at 4, so the encoding of a key is stable for the
     * lifetime of the map.
     *
     * <p>A codec with a single format does not need to override this method. A codec that introduces a new format
     * should write it only from the level at which all nodes can read it. A codec that wraps {@link Codecs#kryo} does
     * not need to override it either: the Kryo codec encodes for the given level when called from within this method,
     * and for the latest level otherwise.
     *
     * @param object the object to encode, never {@code null}
     * @param level the feature level that all readers support, 0 or greater
     * @return the encoded bytes; the caller takes ownership of the array
     * @throws CodecException if the object cannot be encoded
     */
    default byte[] encode(T object, int level) {
        return ReaderLevel.at(level, () -> encode(object));
    }

    /**
     * Returns the codec to use for map keys. NGrid compares keys by their encoded bytes, so equal keys must have
     * identical encodings, which may require a different format from the one used for elements and values.
     *
     * <p>NGrid calls this method once, when a map is opened. The {@link #decode} method of both codecs must accept both
     * formats. A wrapping codec can return a wrapper around the key codec of its delegate.
     *
     * @return the codec for keys; this codec by default
     */
    default Codec<T> forKeys() {
        return this;
    }

    /**
     * Returns whether one key starts with another exactly if its bytes start with the other's bytes, which
     * {@link DistributedMap#entriesWithPrefix} requires. NGrid calls this method on the result of {@link #forKeys}. A
     * wrapping codec that leaves the bytes unchanged should delegate it.
     *
     * @return {@code true} for {@code string} and {@code bytes}; {@code false} by default
     * @since 1.9
     */
    default boolean preservesPrefixes() {
        return false;
    }

    /**
     * Decodes an object.
     *
     * @param bytes the result of {@link #encode(Object, int)} at any level and on any node; must not be modified
     * @return a new object, never {@code null}
     * @throws CodecException if the bytes cannot be decoded
     */
    T decode(byte[] bytes);

    /**
     * Decodes a value that a map is about to replace, as in {@code compute}, {@code merge} and {@code replaceAll}. The {@code json} and
     * {@code kryo} codecs remember the stored fields that the classes lack, and add them to the replacement, so that an older class does
     * not erase the fields of a newer one. A codec that wraps one of them should delegate this method.
     *
     * @param bytes as for {@link #decode}
     * @return by default, an update that calls {@link #decode} and {@link #encode(Object, int)}
     * @throws CodecException if the bytes cannot be decoded
     * @since 1.13
     */
    default ValueUpdate<T> decodeForUpdate(byte[] bytes) {
        return ValueUpdate.of(decode(bytes), this::encode);
    }
}
