package io.ngrid.api;

import java.util.Objects;
import java.util.UUID;

/**
 * The position from which a map listener resumes. An index alone is ambiguous if the data moves to another cluster by
 * an online restore or an import, because that cluster issues the same indexes. Persist a position with
 * {@link #toString} and read it back with {@link #parse}.
 *
 * @param clusterId the ID of the cluster that issued the index
 * @param index the index up to which the listener has processed all changes
 * @since 1.2
 */
public record MapPosition(UUID clusterId, long index) {
    /**
     * The initial position, which belongs to no cluster. A listener that starts here receives
     * {@link MapListener#onClear} and then all entries.
     */
    public static final MapPosition START = new MapPosition(new UUID(0, 0), 0);

    /**
     * Creates and validates a position.
     *
     * @throws IllegalArgumentException if the index is negative
     */
    public MapPosition {
        Objects.requireNonNull(clusterId, "clusterId");
        if (index < 0) {
            throw new IllegalArgumentException("the index of a map position must not be negative: " + index);
        }
    }

    /**
     * Parses a position.
     *
     * @param text a result of {@link #toString}
     * @return the position
     * @throws IllegalArgumentException if the text is malformed
     */
    public static MapPosition parse(String text) {
        if (!text.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}:\\d{1,19}")) {
            throw new IllegalArgumentException(
                    "invalid map position \"" + Printable.value(text) + "\": expected <cluster ID>:<index>");
        }
        int colon = text.indexOf(':');
        return new MapPosition(UUID.fromString(text.substring(0, colon)), Long.parseLong(text.substring(colon + 1)));
    }

    /** Returns {@code <cluster ID>:<index>}. The format is stable. */
    @Override
    public String toString() {
        return clusterId + ":" + index;
    }
}
