package io.ngrid.spi.view;

import io.ngrid.api.Names;
import org.jspecify.annotations.Nullable;

/**
 * Selects queues and maps of a backup.
 *
 * @param queue the only queue to select, or null
 * @param map the only map to select, or null; if both are null, everything is selected
 * @param as a new name for the selected queue or map, or null to keep its name
 */
public record Selection(
        @Nullable String queue,
        @Nullable String map,
        @Nullable String as) {
    /** Selects everything. */
    public static final Selection ALL = new Selection(null, null, null);

    /**
     * Validates the selection.
     *
     * @throws IllegalArgumentException if the combination is invalid
     * @throws io.ngrid.api.ConfigurationException if the new name is not allowed
     */
    public Selection {
        if (queue != null && map != null) {
            throw new IllegalArgumentException("name a queue or a map, not both");
        }
        if (as != null) {
            if (queue == null && map == null) {
                throw new IllegalArgumentException("a new name applies to a single queue or map; specify which one");
            }
            Names.check(queue == null ? "map" : "queue", as);
        }
    }

    /**
     * Whether a queue is selected.
     *
     * @param name its name
     * @return true if it is
     */
    public boolean hasQueue(String name) {
        return queue == null ? map == null : queue.equals(name);
    }

    /**
     * Whether a map is selected.
     *
     * @param name its name
     * @return true if it is
     */
    public boolean hasMap(String name) {
        return map == null ? queue == null : map.equals(name);
    }

    /**
     * The target name of a selected queue or map.
     *
     * @param name its name in the backup
     * @return the target name
     */
    public String nameFor(String name) {
        return as == null ? name : as;
    }
}
