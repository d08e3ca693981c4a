package io.ngrid.outbox;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.runtime.Outboxes;

/** The cluster's map with an entry for each table that serves it. The value is the table's last {@link SentBatch}. */
final class OutboxMap {
    private OutboxMap() {}

    static String key(Table table) {
        return Long.toString(table.identity());
    }

    /** Creates the map if necessary. */
    static DistributedMap<String, byte[]> open(NGridNode node) {
        if (node.mapSettings(Outboxes.MAP).isEmpty()) { // a handle would not create a map that has been deleted
            node.createMap(MapSettings.of(
                    Outboxes.MAP, Codecs.string().name(), Codecs.bytes().name()));
        }
        return node.map(Outboxes.MAP, Codecs.string(), Codecs.bytes());
    }

    /** Needs a quorum. It writes nothing, so that a refused node without data can still join its cluster. */
    static boolean hasTable(NGridNode node, Table table) {
        node.catchUp();
        return node.mapSettings(Outboxes.MAP).isPresent() && open(node).containsKey(key(table));
    }
}
