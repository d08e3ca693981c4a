package io.ngrid.api;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cluster-wide settings of a map. Settings are part of the replicated state: the first node to use a map proposes
 * them, and they then apply on all nodes.
 *
 * @param name the name of the map; see {@link Names}
 * @param keyCodec the name of the key codec
 * @param keyClasses the classes registered with a {@code kryo} key codec; new classes may only be appended
 * @param valueCodec the name of the value codec
 * @param valueClasses the classes registered with a {@code kryo} value codec; new classes may only be appended
 * @param ttl the time to live of entries that are put without one, from 1 second to 366 days, or {@code null} if they
 *     never expire
 */
public record MapSettings(
        String name,
        String keyCodec,
        List<String> keyClasses,
        String valueCodec,
        List<String> valueClasses,
        @Nullable Duration ttl) {
    private static final Duration MIN_TTL = Duration.ofSeconds(1);

    /**
     * Creates and validates the settings.
     *
     * @throws ConfigurationException if a name or the time to live is invalid
     */
    public MapSettings {
        Names.check("map", name);
        Names.check("codec", keyCodec);
        Names.check("codec", valueCodec);
        keyClasses = List.copyOf(keyClasses);
        valueClasses = List.copyOf(valueClasses);
        if (ttl != null && (ttl.compareTo(MIN_TTL) < 0 || ttl.compareTo(Delivery.MAX_DELAY) > 0)) {
            throw new ConfigurationException("ttl = " + Printable.duration(ttl) + "; allowed: 1 s to 366 days");
        }
    }

    /**
     * Creates settings without a default time to live.
     *
     * @param name the name of the map
     * @param keyCodec the name of the key codec
     * @param keyClasses the classes registered with a {@code kryo} key codec
     * @param valueCodec the name of the value codec
     * @param valueClasses the classes registered with a {@code kryo} value codec
     */
    public MapSettings(
            String name, String keyCodec, List<String> keyClasses, String valueCodec, List<String> valueClasses) {
        this(name, keyCodec, keyClasses, valueCodec, valueClasses, null);
    }

    /**
     * Returns a copy of these settings with the given default time to live.
     *
     * @param value the time to live of entries that are put without one, or {@code null} if they never expire
     */
    public MapSettings withTtl(@Nullable Duration value) {
        return new MapSettings(name, keyCodec, keyClasses, valueCodec, valueClasses, value);
    }

    /**
     * Returns a copy of these settings with the given registered classes.
     *
     * @param keys the class names of the key codec
     * @param values the class names of the value codec
     * @since 1.2
     */
    public MapSettings withClasses(List<String> keys, List<String> values) {
        return new MapSettings(name, keyCodec, keys, valueCodec, values, ttl);
    }

    /**
     * Returns settings with no registered classes and no default time to live.
     *
     * @param name the name of the map
     * @param keyCodec the name of the key codec
     * @param valueCodec the name of the value codec
     * @return the settings
     */
    public static MapSettings of(String name, String keyCodec, String valueCodec) {
        return new MapSettings(name, keyCodec, List.of(), valueCodec, List.of());
    }
}
