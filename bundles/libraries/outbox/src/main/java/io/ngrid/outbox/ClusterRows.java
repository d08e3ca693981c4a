package io.ngrid.outbox;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.joining;

import io.ngrid.api.SharedMap;
import java.util.Arrays;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Selects the rows of one cluster, because applications with different clusters can share a database. A row has the ID of the cluster for which
 * it was inserted. A restore or a forced recovery changes that ID but keeps the maps, so a map entry lists all IDs that the cluster has had.
 * Any cluster that the table serves relays a row without an ID, which 1.12.0 inserted before its node had joined.
 *
 * @param current the cluster's ID when the condition was built
 * @param condition an SQL condition on the row {@code o}
 */
record ClusterRows(@Nullable UUID current, String condition) {
    private static final String KEY = "clusters";

    /** Reads the list, after adding the current ID. */
    static ClusterRows read(SharedMap<String, byte[]> records, @Nullable UUID current) {
        byte[] ids = records.get(KEY);
        if (current != null && !text(ids).contains(current.toString())) {
            ids = records.compute(
                    KEY, (key, stored) -> with(text(stored), current.toString()).getBytes(US_ASCII));
        }
        String own = Arrays.stream(text(ids).split(" "))
                .filter(id -> !id.isEmpty())
                .map(id -> " OR o.cluster_id = '" + UUID.fromString(id) + "'")
                .collect(joining());
        return new ClusterRows(current, "(o.cluster_id IS NULL" + own + ")");
    }

    private static String with(String ids, String id) {
        return ids.contains(id) ? ids : ids + id + " ";
    }

    private static String text(byte @Nullable [] ids) {
        return ids == null ? "" : new String(ids, US_ASCII);
    }
}
