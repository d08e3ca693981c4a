package io.ngrid.api;

import java.util.function.BiFunction;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A stored value that a codec has decoded so that it can be replaced; see {@link Codec#decodeForUpdate}. It is used by one thread.
 *
 * @param <T> the type of the objects
 * @since 1.13
 */
@ConsumerType
public interface ValueUpdate<T> {
    /**
     * Returns an update for a codec that implements {@link Codec#decodeForUpdate}.
     *
     * @param value the decoded object
     * @param encoder implements {@link #encode}
     * @param <T> the type of the objects
     * @return an update that returns the object and calls the encoder
     */
    static <T> ValueUpdate<T> of(T value, BiFunction<T, Integer, byte[]> encoder) {
        return new ValueUpdate<>() {
            @Override
            public T value() {
                return value;
            }

            @Override
            public byte[] encode(T replacement, int level) {
                return encoder.apply(replacement, level);
            }
        };
    }

    /**
     * Returns the decoded object, which the application may modify.
     *
     * @return the same object on every call, never {@code null}
     */
    T value();

    /**
     * Encodes the replacement like {@link Codec#encode(Object, int)}, and adds the stored fields that its classes lack.
     *
     * @param replacement the decoded object or another one, never {@code null}
     * @param level the feature level that all readers support
     * @return the encoded bytes; the caller takes ownership of the array
     * @throws CodecException if the replacement cannot be encoded
     */
    byte[] encode(T replacement, int level);
}
