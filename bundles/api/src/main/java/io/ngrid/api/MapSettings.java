package io.ngrid.api;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the cluster agreed on for a map. Settings are part of the replicated state: the first node that names a map
 * proposes them, every other obeys.
 *
 * @param name name of the map, see {@link Names}
 * @param keyCodec name of the codec of the keys
 * @param keyClasses classes registered with a {@code kryo} key codec; may only grow at the end
 * @param valueCodec name of the codec of the values
 * @param valueClasses classes registered with a {@code kryo} value codec; may only grow at the end
 * @param ttl how long a value lives that is put without a time of its own; from 1 s to 366 days, unset for ever
 */
public record MapSettings(
        String name,
        String keyCodec,
        List<String> keyClasses,
        String valueCodec,
        List<String> valueClasses,
        @Nullable Duration ttl) {
    private static final Duration SHORTEST_TTL = Duration.ofSeconds(1);

    /**
     * Checks the settings.
     *
     * @throws ConfigurationException if a name or the time to live is not allowed
     */
    public MapSettings {
        Names.check("map", name);
        Names.check("codec", keyCodec);
        Names.check("codec", valueCodec);
        keyClasses = List.copyOf(keyClasses);
        valueClasses = List.copyOf(valueClasses);
        if (ttl != null && (ttl.compareTo(SHORTEST_TTL) < 0 || ttl.compareTo(Delivery.MAX_DELAY) > 0)) {
            throw new ConfigurationException("ttl = " + ttl + "; allowed: 1 s to 366 days");
        }
    }

    /**
     * Settings without a time to live.
     *
     * @param name name of the map
     * @param keyCodec name of the codec of the keys
     * @param keyClasses classes registered with a {@code kryo} key codec
     * @param valueCodec name of the codec of the values
     * @param valueClasses classes registered with a {@code kryo} value codec
     */
    public MapSettings(
            String name, String keyCodec, List<String> keyClasses, String valueCodec, List<String> valueClasses) {
        this(name, keyCodec, keyClasses, valueCodec, valueClasses, null);
    }

    /**
     * The same with another time to live.
     *
     * @param value how long a value lives that is put without a time of its own, or null for ever
     * @return the settings
     */
    public MapSettings withTtl(@Nullable Duration value) {
        return new MapSettings(name, keyCodec, keyClasses, valueCodec, valueClasses, value);
    }

    /**
     * The same with other classes.
     *
     * @param keys names of the classes of the key codec
     * @param values names of the classes of the value codec
     * @return the settings
     * @since 1.2
     */
    public MapSettings withClasses(List<String> keys, List<String> values) {
        return new MapSettings(name, keyCodec, keys, valueCodec, values, ttl);
    }

    /**
     * Settings of a map.
     *
     * @param name name of the map
     * @param keyCodec name of the codec of the keys
     * @param valueCodec name of the codec of the values
     * @return the settings
     */
    public static MapSettings of(String name, String keyCodec, String valueCodec) {
        return new MapSettings(name, keyCodec, List.of(), valueCodec, List.of());
    }
}
