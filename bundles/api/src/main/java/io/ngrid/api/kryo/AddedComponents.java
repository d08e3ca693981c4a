package io.ngrid.api.kryo;

import com.esotericsoftware.kryo.KryoException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The components that NGrid's public records have gained, and whose classes an existing class list therefore lacks. The
 * constructor of each record replaces null with the component's default.
 */
final class AddedComponents {
    /** Ends the stored name of a component in the {@link Form#PLAIN} form, so that older releases skip it. */
    static final String PLAIN_SUFFIX = ":plain";

    /** The application chooses these values, so it can list their classes. An older reader would misread a plain form. */
    private static final Set<String> CHOSEN =
            Set.of("io.ngrid.api.Schedule.dialect", "io.ngrid.api.OfferOptions$Extras.job");

    /** A node reports these values, even to a program that is older than their classes. */
    private static final Set<String> REPORTED = Set.of(
            "io.ngrid.spi.view.NodeReport.backups",
            "io.ngrid.spi.view.NodeReport.impairments",
            "io.ngrid.spi.view.NodeReport.integrity",
            "io.ngrid.spi.view.NodeReport.keptFiles",
            "io.ngrid.spi.view.Stability.impairments");

    /** How a value is stored. */
    enum Form {
        /** Like any other field. */
        ORDINARY,
        /** Not at all, because it is the default. */
        OMITTED,
        /** In built-in classes: a record as a map of its components, and an enum constant as its name. */
        PLAIN
    }

    private final List<StoredField> fields;
    private final RecordInstantiator instantiator;

    private AddedComponents(Class<?> type) {
        fields = StoredField.of(type);
        instantiator = new RecordInstantiator(type, fields);
    }

    /** Returns null for a class without such components. */
    static @Nullable AddedComponents of(Class<?> type) {
        return type.isRecord() && StoredField.of(type).stream().anyMatch(AddedComponents::isAdded)
                ? new AddedComponents(type)
                : null;
    }

    static boolean isAdded(StoredField field) {
        return CHOSEN.contains(key(field)) || REPORTED.contains(key(field));
    }

    private static String key(StoredField field) {
        return field.field().getDeclaringClass().getName() + "." + field.name();
    }

    /** A value whose classes are listed keeps its ordinary form, because released versions write and need that. */
    Form form(Level1Kryo kryo, Object record, StoredField field) {
        Object value = field.get(record);
        if (!isAdded(field) || isListed(kryo, value)) {
            return Form.ORDINARY;
        }
        Object withDefault = create(other -> other.name().equals(field.name()) ? null : other.get(record));
        if (Objects.equals(value, field.get(withDefault))) {
            return Form.OMITTED;
        }
        return REPORTED.contains(key(field)) ? Form.PLAIN : Form.ORDINARY;
    }

    private Object create(Function<StoredField, @Nullable Object> values) {
        Object[] partial = new Object[fields.size()];
        for (int i = 0; i < partial.length; i++) {
            Object value = values.apply(fields.get(i));
            instantiator.set(partial, i, value == null ? fields.get(i).zero() : value);
        }
        return instantiator.finish(partial);
    }

    private static boolean isListed(Level1Kryo kryo, @Nullable Object value) {
        if (value instanceof List<?> elements) {
            return elements.stream().allMatch(element -> isListed(kryo, element));
        } else if (value instanceof Enum<?> constant) {
            return kryo.isListed(constant.getDeclaringClass());
        } else if (value instanceof Record) {
            return kryo.isListed(value.getClass())
                    && StoredField.of(value.getClass()).stream()
                            .allMatch(field -> isAdded(field) || isListed(kryo, field.get(value)));
        }
        return true;
    }

    static @Nullable Object toPlain(@Nullable Object value) {
        if (value instanceof List<?> elements) {
            List<@Nullable Object> plain = new ArrayList<>();
            elements.forEach(element -> plain.add(toPlain(element)));
            return plain;
        } else if (value instanceof Record) {
            Map<String, @Nullable Object> plain = new LinkedHashMap<>();
            StoredField.of(value.getClass()).forEach(field -> plain.put(field.name(), toPlain(field.get(value))));
            return plain;
        }
        return value instanceof Enum<?> constant ? constant.name() : value;
    }

    /** Only the declared type selects a class, never the stored bytes. */
    static @Nullable Object fromPlain(Type declared, @Nullable Object plain) {
        if (plain instanceof List<?> elements && declared instanceof ParameterizedType list) {
            List<@Nullable Object> values = new ArrayList<>();
            elements.forEach(element -> values.add(fromPlain(list.getActualTypeArguments()[0], element)));
            return values;
        } else if (plain instanceof Map<?, ?> components && declared instanceof Class<?> type && type.isRecord()) {
            return new AddedComponents(type)
                    .create(field -> fromPlain(field.field().getGenericType(), components.get(field.name())));
        } else if (plain != null && declared instanceof Class<?> type && type.isEnum()) {
            return Arrays.stream(type.getEnumConstants())
                    .filter(constant -> ((Enum<?>) constant).name().equals(plain))
                    .findFirst()
                    .orElseThrow(() -> new KryoException(
                            type.getName() + " has no constant " + plain + "; read the value with a newer release"));
        }
        return plain;
    }
}
