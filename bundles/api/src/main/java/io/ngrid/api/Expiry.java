package io.ngrid.api;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The time to live that a write gives to a map entry.
 *
 * @param ttl the time to live of the entry, positive and at most 366 days; null for the map's default
 * @param keepExisting whether an existing entry keeps its expiry, or lack of one; the TTL then applies only to a new
 *     entry
 * @since 1.4
 */
public record Expiry(@Nullable Duration ttl, boolean keepExisting) {
    /** An existing entry keeps its expiry, and a new one gets the map's default. */
    public static final Expiry KEEP = new Expiry(null, true);

    /**
     * The entry expires after a time, whether or not it existed.
     *
     * @param ttl the time to live
     * @return the expiry
     */
    public static Expiry after(Duration ttl) {
        return new Expiry(Objects.requireNonNull(ttl, "ttl"), false);
    }

    /**
     * An existing entry keeps its expiry, and a new one expires after a time, as a rate limiter needs.
     *
     * @param ttl the time to live of a new entry
     * @return the expiry
     */
    public static Expiry keepOrAfter(Duration ttl) {
        return new Expiry(Objects.requireNonNull(ttl, "ttl"), true);
    }
}
