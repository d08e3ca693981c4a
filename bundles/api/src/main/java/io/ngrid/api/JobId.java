package io.ngrid.api;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The application's own name for an element of a queue, by which it can replace, cancel and find that element. A queue has at most one
 * <em>current</em> element for each ID.
 *
 * <pre>{@code
 * JobId job = JobId.of(tenant, "hook-17");
 * calls.offer(call, OfferOptions.NONE.withDelay(Duration.ofMinutes(5)).replacing(job));
 * calls.cancel(job);
 * }</pre>
 *
 * @param orderingKey the ordering key of the element, or null for none. It is part of the ID, so two keys can use the same {@code id}
 * @param id 1 to {@value #MAX_LENGTH} characters
 * @since 1.13
 */
public record JobId(@Nullable String orderingKey, String id) {
    /** The maximum length of {@link #id}. */
    public static final int MAX_LENGTH = 256;

    /**
     * Creates and validates an ID.
     *
     * @throws IllegalArgumentException if a part is empty or too long, or contains an unpaired surrogate
     */
    public JobId {
        if (orderingKey != null) {
            OfferOptions.checkOrderingKey(orderingKey);
        }
        if (OfferOptions.wellFormed(Objects.requireNonNull(id, "id")).isEmpty() || id.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "a job ID of " + id.length() + " characters is not allowed: 1 to " + MAX_LENGTH);
        }
    }

    /**
     * Returns the ID of an element without an ordering key.
     *
     * @param id 1 to {@value #MAX_LENGTH} characters
     * @return the ID
     */
    public static JobId of(String id) {
        return new JobId(null, id);
    }

    /**
     * Returns the ID of an element with an ordering key.
     *
     * @param orderingKey as for {@link OfferOptions#withOrderingKey}
     * @param id 1 to {@value #MAX_LENGTH} characters
     * @return the ID
     */
    public static JobId of(String orderingKey, String id) {
        return new JobId(Objects.requireNonNull(orderingKey, "orderingKey"), id);
    }

    /** Returns both parts in a form that is safe for logs. */
    @Override
    public String toString() {
        return "job " + Printable.value(id) + (orderingKey == null ? "" : " of key " + Printable.value(orderingKey));
    }
}
