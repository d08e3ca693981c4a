package io.ngrid.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.ValueUpdate;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The codec for one type. It owns its mapper, whose caches therefore retain no other bundle's classes.
 *
 * @param <T> the type of the objects
 */
final class JsonCodec<T> implements Codec<T> {
    static final String NAME = "json";

    private final Class<T> type;
    private final List<Class<?>> subtypes;
    private final Map<Class<?>, String> formerNames;
    private final boolean keys;
    private final ObjectMapper mapper;
    private final ObjectReader reader;
    private final RoundTripCheck check;
    private volatile @Nullable ObjectWriter writer;

    private JsonCodec(Class<T> type, List<Class<?>> subtypes, Map<Class<?>, String> formerNames, boolean keys)
            throws JsonMappingException {
        this.type = type;
        this.subtypes = subtypes;
        this.formerNames = formerNames;
        this.keys = keys;
        this.mapper = Mappers.create(subtypes, formerNames, keys);
        // Reports unsupported classes now, so that they are not mistaken for undecodable elements later.
        DeserializationContext context = ((DefaultDeserializationContext) mapper.getDeserializationContext())
                .createDummyInstance(mapper.getDeserializationConfig());
        context.findRootValueDeserializer(mapper.constructType(type));
        for (Class<?> subtype : subtypes) {
            context.findRootValueDeserializer(mapper.constructType(subtype));
        }
        this.reader = mapper.readerFor(type);
        this.check = new RoundTripCheck(mapper, type, keys, this::write, this::decode);
    }

    static <T> JsonCodec<T> create(Class<T> type, List<Class<?>> subtypes) {
        return create(type, List.copyOf(subtypes), Map.of(), false);
    }

    private static <T> JsonCodec<T> create(
            Class<T> type, List<Class<?>> subtypes, Map<Class<?>, String> formerNames, boolean keys) {
        HostJackson.requireSupported();
        try {
            return new JsonCodec<>(type, subtypes, formerNames, keys);
        } catch (JsonMappingException | RuntimeException e) {
            throw failure("class " + type.getName() + " is not supported by codec json", e);
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<String> registeredClassNames() {
        return classes().stream().map(Class::getTypeName).toList();
    }

    private List<Class<?>> classes() {
        return Stream.<Class<?>>concat(Stream.of(type), subtypes.stream()).toList();
    }

    @Override
    public Codec<T> forClassNames(List<String> names) {
        List<Class<?>> classes = classes();
        Map<Class<?>, String> renamed = new HashMap<>();
        for (int i = 0; i < Math.min(names.size(), classes.size()); i++) {
            if (!isOrExtends(classes.get(i), names.get(i))) {
                renamed.put(classes.get(i), names.get(i));
            }
        }
        return renamed.equals(formerNames) ? this : create(type, subtypes, renamed, keys);
    }

    /** A subtype that stands in for the element type is not renamed, and keeps its type ID. */
    private static boolean isOrExtends(Class<?> type, String name) {
        return Stream.concat(Stream.of(type), ClassUtil.findRawSuperTypes(type, null, false).stream())
                .anyMatch(each -> each.getTypeName().replace('$', '.').equals(name.replace('$', '.')));
    }

    @Override
    public Codec<T> forKeys() {
        return keys ? this : create(type, subtypes, formerNames, true);
    }

    @Override
    public byte[] encode(T object) {
        if (!type.isInstance(object)) {
            throw new CodecException(describe(object) + " cannot be encoded by the json codec for " + type.getName());
        }
        byte[] bytes = write(object);
        if (check.isPlain(object, bytes)) {
            return bytes;
        }
        // Jackson writes many objects that it cannot read, or reads as different ones.
        T copy = read(reader, bytes, () -> describe(object) + " is rejected, because its JSON cannot be decoded");
        Difference difference;
        try {
            difference = check.compare(object, copy, bytes);
        } catch (IOException | RuntimeException e) {
            throw failure(describe(object) + " is rejected, because it cannot be compared with its decoded copy", e);
        } catch (StackOverflowError e) {
            throw new CodecException(describe(object) + " is nested too deeply for this thread's stack; flatten it", e);
        }
        if (difference != null) {
            throw new CodecException(describe(object) + " is rejected" + difference);
        }
        return bytes;
    }

    private String describe(Object object) {
        return (keys ? "a key" : "an object") + " of class " + object.getClass().getName();
    }

    private byte[] write(Object object) {
        try {
            byte[] bytes = HostJackson.write(writer(), object);
            return keys ? CanonicalJson.of(mapper.getFactory(), bytes) : bytes;
        } catch (IOException | RuntimeException e) {
            String problem = describe(object) + " cannot be encoded as JSON";
            String remedy =
                    e instanceof InvalidDefinitionException invalid ? Remedies.forEmptyClass(mapper, invalid) : null;
            throw remedy == null ? failure(problem, e) : failure(problem, remedy, e);
        }
    }

    /** Created on first use, so that the data of a class that cannot be written can still be read. */
    private ObjectWriter writer() {
        ObjectWriter current = writer;
        if (current == null) {
            // A record has no subclasses, so its serializer need not be looked up for each object.
            current = type.isRecord() ? mapper.writerFor(type) : mapper.writer();
            writer = current;
        }
        return current;
    }

    @Override
    public T decode(byte[] bytes) {
        return decode(reader, bytes);
    }

    private T decode(ObjectReader reader, byte[] bytes) {
        return read(reader, bytes, () -> "the JSON cannot be decoded as " + type.getName());
    }

    @Override
    public ValueUpdate<T> decodeForUpdate(byte[] bytes) {
        UnknownMembers unknown = new UnknownMembers();
        T value = decode(reader.withAttribute(UnknownMembers.class, unknown), bytes);
        if (unknown.isEmpty() || keys) {
            return ValueUpdate.of(value, this::encode);
        }
        KeptMembers kept = new KeptMembers(unknown);
        try {
            write(value, kept::recording);
        } catch (CodecException e) {
            // A getter may fail until the update has set a property that the stored value lacks.
            kept.recordWithoutPlaces();
        }
        return ValueUpdate.of(value, (replacement, _) -> {
            encode(replacement); // runs the checks
            return write(replacement, kept::adding);
        });
    }

    private byte[] write(Object object, UnaryOperator<JsonGenerator> decorator) {
        try {
            return HostJackson.write(writer(), object, decorator);
        } catch (IOException | RuntimeException e) {
            throw failure(describe(object) + " cannot be encoded as JSON", e);
        }
    }

    private T read(ObjectReader reader, byte[] bytes, Supplier<String> problem) {
        T object;
        try {
            object = reader.readValue(bytes);
        } catch (IOException | RuntimeException e) {
            throw failure(problem.get(), e);
        }
        if (object == null) {
            throw new CodecException(problem.get() + ": it is null");
        }
        return object;
    }

    private static CodecException failure(String problem, Exception cause) {
        String reason = cause instanceof JsonProcessingException json ? json.getOriginalMessage() : cause.getMessage();
        return failure(problem, reason, cause);
    }

    private static CodecException failure(String problem, @Nullable String reason, Exception cause) {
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
