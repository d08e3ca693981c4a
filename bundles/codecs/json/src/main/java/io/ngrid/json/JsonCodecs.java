package io.ngrid.json;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import java.util.List;

/**
 * Creates codecs that store objects as UTF-8 JSON, with Jackson.
 *
 * @since 1.4
 */
public final class JsonCodecs {
    private JsonCodecs() {}

    /**
     * Returns the {@code json} codec for a type.
     *
     * <p>Records, beans, {@code java.time} and {@code Optional} are supported, and Jackson's annotations are honoured.
     * Unknown properties are skipped. An object that would not be decoded with the same state fails to encode, with the
     * name of the field; only fields that are excluded on purpose may differ. Stored
     * data never causes a class to be loaded, so class names as type IDs and values of type {@code Class} are rejected.
     *
     * <p>{@link Codec#forKeys} sorts properties and map entries, omits {@code null} properties, and rejects keys that
     * could share their bytes with an unequal key, or differ in them from an equal one. After renaming a class, pass
     * its former name to {@link io.ngrid.api.Codecs#withClassNames}.
     *
     * @param type the type of the objects; {@code Object.class} decodes to maps, lists, strings, numbers and booleans
     * @param subtypes classes that {@code @JsonTypeInfo(use = NAME)} may select, in addition to {@code @JsonSubTypes}
     * @param <T> the type of the objects
     * @return a thread-safe codec
     * @throws CodecException if a class cannot be decoded from JSON, has an unsupported annotation, or shares its type
     *     name with another, or if the class path has a Jackson before 2.17
     */
    public static <T> Codec<T> of(Class<T> type, Class<?>... subtypes) {
        return JsonCodec.create(type, List.of(subtypes));
    }
}
