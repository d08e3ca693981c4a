package io.ngrid.api;

import org.jspecify.annotations.Nullable;

/**
 * A map value and its version. The version changes with every put, even if the new value equals the old one.
 *
 * @param value the value, or {@code null} if the key is absent
 * @param version the version, or 0 if the key is absent
 * @param <V> the type of the value
 * @since 1.1
 */
public record Versioned<V>(@Nullable V value, long version) {}
