package io.ngrid.testkit;

import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies a public record with other values for some components, so that a test names only those that matter to it. */
public final class RecordBuilder<R extends Record> {
    private final Class<R> type;
    private final Map<String, @Nullable Object> values = new LinkedHashMap<>();

    private RecordBuilder(Class<R> type) {
        this.type = type;
    }

    public static <R extends Record> RecordBuilder<R> from(R original) {
        @SuppressWarnings("unchecked") // a record class is final
        RecordBuilder<R> builder = new RecordBuilder<>((Class<R>) original.getClass());
        for (RecordComponent component : builder.type.getRecordComponents()) {
            try {
                builder.values.put(component.getName(), component.getAccessor().invoke(original));
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException("cannot read " + component, e);
            }
        }
        return builder;
    }

    public RecordBuilder<R> with(String component, @Nullable Object value) {
        if (!values.containsKey(component)) {
            throw new IllegalArgumentException(
                    type.getSimpleName() + " has no component " + component + ", but " + values.keySet());
        }
        values.put(component, value);
        return this;
    }

    public R build() {
        Class<?>[] types = Stream.of(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        try {
            return type.getConstructor(types).newInstance(values.values().toArray());
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new IllegalArgumentException("cannot create a " + type.getSimpleName() + " from " + values, e);
        }
    }
}
