package io.ngrid.node.client;

import io.ngrid.api.CodecException;
import io.ngrid.spi.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * A value that contains an encoded key. While the feature level of the map's keys is unknown, the value is built
 * eagerly for every level, because the caller may modify the key after the call returns.
 */
final class ByKeyLevel<T> {
    private final List<Supplier<T>> byLevel;
    private final T any;

    private ByKeyLevel(List<Supplier<T>> byLevel, T any) {
        this.byLevel = byLevel;
        this.any = any;
    }

    /**
     * Builds the value.
     *
     * @param level the feature level of the map's keys, or {@link GridClient#UNKNOWN}
     * @throws CodecException if the key cannot be encoded for that level or, if it is unknown, for the latest
     */
    static <T> ByKeyLevel<T> of(int level, IntFunction<T> factory) {
        if (level != GridClient.UNKNOWN) {
            T known = factory.apply(level);
            return new ByKeyLevel<>(List.of(), known);
        }
        List<Supplier<T>> byLevel = new ArrayList<>();
        T any = factory.apply(FeatureLevel.KEYS);
        for (int older = 0; older < FeatureLevel.KEYS; older++) {
            byLevel.add(deferFailure(factory, older));
        }
        byLevel.add(() -> any);
        return new ByKeyLevel<>(byLevel, any);
    }

    /**
     * An older format may reject a key that the latest accepts. That is an error only if the map uses the older format.
     */
    private static <T> Supplier<T> deferFailure(IntFunction<T> factory, int level) {
        try {
            T value = factory.apply(level);
            return () -> value;
        } catch (CodecException e) {
            return () -> {
                throw e;
            };
        }
    }

    T any() {
        return any;
    }

    T at(int level) {
        return byLevel.isEmpty() ? any : byLevel.get(level).get();
    }
}
