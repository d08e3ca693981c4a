package io.ngrid.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The codec for one type. It owns its mapper, whose caches therefore retain no other bundle's classes.
 *
 * @param <T> the type of the objects
 */
final class JsonCodec<T> implements Codec<T> {
    static final String NAME = "json";

    private final Class<T> type;
    private final List<Class<?>> subtypes;
    private final boolean keys;
    private final ObjectMapper mapper;
    private final ObjectReader reader;

    private JsonCodec(Class<T> type, List<Class<?>> subtypes, boolean keys) throws JsonMappingException {
        this.type = type;
        this.subtypes = subtypes;
        this.keys = keys;
        this.mapper = Mappers.create(subtypes, keys);
        // Reports unsupported classes now, so that they are not mistaken for undecodable elements later.
        DeserializationContext context = ((DefaultDeserializationContext) mapper.getDeserializationContext())
                .createDummyInstance(mapper.getDeserializationConfig());
        context.findRootValueDeserializer(mapper.constructType(type));
        for (Class<?> subtype : subtypes) {
            context.findRootValueDeserializer(mapper.constructType(subtype));
        }
        this.reader = mapper.readerFor(type);
    }

    static <T> JsonCodec<T> create(Class<T> type, List<Class<?>> subtypes) {
        return create(type, List.copyOf(subtypes), false);
    }

    private static <T> JsonCodec<T> create(Class<T> type, List<Class<?>> subtypes, boolean keys) {
        try {
            return new JsonCodec<>(type, subtypes, keys);
        } catch (JsonMappingException | RuntimeException e) {
            throw failure("class " + type.getName() + " is not supported by codec json", e);
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Codec<T> forKeys() {
        return keys ? this : create(type, subtypes, true);
    }

    @Override
    public byte[] encode(T object) {
        String actual = object.getClass().getName();
        if (!type.isInstance(object)) {
            throw new CodecException(
                    "an object of class " + actual + " cannot be encoded by the json codec for " + type.getName());
        }
        byte[] bytes = write(object);
        // Jackson writes many objects that it cannot read, and they would become dead letters at the consumer.
        T copy = read(bytes, "an object of class " + actual + " is rejected, because its JSON cannot be decoded");
        if (lostItsClass(object, copy)) {
            throw new CodecException("an object of class " + actual + " is rejected, because it would be decoded as "
                    + copy.getClass().getName()
                    + "; annotate that class with @JsonTypeInfo(use = NAME), and list the subtypes");
        }
        if (keys && !Arrays.equals(bytes, write(copy))) {
            throw new CodecException("a key of class " + actual + " is rejected, because its JSON changes when it is"
                    + " decoded and encoded again; use a record of strings, whole numbers, enums or dates");
        }
        return bytes;
    }

    private static boolean lostItsClass(Object object, Object copy) {
        return copy.getClass() != object.getClass()
                && copy.getClass().isInstance(object)
                && !copy.getClass().getName().startsWith("java.");
    }

    private byte[] write(T object) {
        try {
            byte[] bytes = mapper.writeValueAsBytes(object);
            return keys ? CanonicalJson.of(mapper.getFactory(), bytes) : bytes;
        } catch (IOException | RuntimeException e) {
            throw failure("an object of class " + object.getClass().getName() + " cannot be encoded as JSON", e);
        }
    }

    @Override
    public T decode(byte[] bytes) {
        return read(bytes, "the JSON cannot be decoded as " + type.getName());
    }

    private T read(byte[] bytes, String problem) {
        T object;
        try {
            object = reader.readValue(bytes);
        } catch (IOException | RuntimeException e) {
            throw failure(problem, e);
        }
        if (object == null) {
            throw new CodecException(problem + ": it is null");
        }
        return object;
    }

    private static CodecException failure(String problem, Exception cause) {
        String reason = cause instanceof JsonProcessingException json ? json.getOriginalMessage() : cause.getMessage();
        String path = cause instanceof JsonMappingException mapping
                ? mapping.getPath().stream()
                        .map(step -> "/"
                                + (step.getFieldName() == null
                                        ? Integer.toString(step.getIndex())
                                        : step.getFieldName()))
                        .collect(Collectors.joining())
                : "";
        return new CodecException(problem + (path.isEmpty() ? "" : ", at " + path) + ": " + reason, cause);
    }
}
