package io.ngrid.api;

import io.ngrid.api.kryo.ReaderLevel;
import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Turns a consumer's objects into bytes and back. The grid stores and ships bytes only; it never loads a class because
 * a peer named it.
 *
 * <p>A codec is called by the thread that calls the queue or map, and by callback threads, possibly at the same time:
 * it must be safe for that. Encoding must not depend on anything but the object. The codec of a map's keys must be
 * deterministic: keys are equal when their bytes are.
 *
 * @param <T> type of the objects
 */
@ConsumerType
public interface Codec<T> {
    /**
     * The name under which the codec stands in the settings of a queue or map: {@code bytes}, {@code string},
     * {@code kryo}, or the codec's own.
     *
     * @return the name
     */
    String name();

    /**
     * The names of the classes that this codec stores by position, in order. NGrid records them with a queue or map, and refuses a
     * codec that has a recorded class at another position. A codec that wraps {@link Codecs#kryo} should delegate this method.
     *
     * @return the names; empty by default, which disables the check
     * @since 1.2
     */
    default List<String> registeredClassNames() {
        return List.of();
    }

    /**
     * Encodes an object.
     *
     * @param object the object, not null
     * @return its bytes; the array belongs to the caller
     * @throws CodecException if the object cannot be encoded
     */
    byte[] encode(T object);

    /**
     * Encodes an object for readers that know a feature level of the cluster. The level is a number that only rises; it
     * says what every node of the cluster understands. NGrid itself calls this method: for elements and values with the
     * cluster's level, for keys with the level at which the map was created (4 at most), so that the bytes of a key never change
     * during the life of a map.
     *
     * <p>A codec with one format has nothing to do here. A codec that has gained a format writes it from the level on at
     * which all can read it. A codec that wraps {@link Codecs#kryo} has nothing to do either: within this method that one encodes
     * for the level, elsewhere for the latest.
     *
     * @param object the object, not null
     * @param level feature level that every reader knows, 0 or more
     * @return its bytes; the array belongs to the caller
     * @throws CodecException if the object cannot be encoded
     */
    default byte[] encode(T object, int level) {
        return ReaderLevel.at(level, () -> encode(object));
    }

    /**
     * The codec to use for the keys of a map. NGrid compares keys by their bytes, so equal keys must have equal ones; that
     * can take another format than the codec's elements have. NGrid asks once, when a map is opened; {@link #decode} of
     * either codec reads the bytes of both. A codec that wraps another may return a wrapper of that one's answer.
     *
     * @return a codec of keys, by default this one
     */
    default Codec<T> forKeys() {
        return this;
    }

    /**
     * Decodes an object.
     *
     * @param bytes what {@link #encode(Object, int)} returned at any level, here or on another node; not changed
     * @return the object, fresh and not null
     * @throws CodecException if the bytes cannot be decoded
     */
    T decode(byte[] bytes);
}
