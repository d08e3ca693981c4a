package io.ngrid.outbox;

import io.ngrid.api.Codecs;
import io.ngrid.api.Grid;
import io.ngrid.api.MapSettings;
import io.ngrid.api.SharedMap;
import io.ngrid.runtime.Outboxes;

/** The cluster's map with an entry for each table that serves it. The value is the table's last {@link SentBatch}. */
final class OutboxMap {
    private OutboxMap() {}

    static String key(Table table) {
        return Long.toString(table.identity());
    }

    /** Creates the map if necessary. */
    static SharedMap<String, byte[]> open(Grid grid) {
        LocalNode.createIfMissing(
                grid,
                MapSettings.of(
                        Outboxes.MAP, Codecs.string().name(), Codecs.bytes().name()));
        return grid.map(Outboxes.MAP, Codecs.string(), Codecs.bytes());
    }

    /** Needs a quorum. On a node it writes nothing, so that a refused node without data can still join its cluster. */
    static boolean hasTable(Grid grid, Table table) {
        return !LocalNode.lacksMap(grid, Outboxes.MAP) && open(grid).containsKey(key(table));
    }
}
