package io.ngrid.node.state;

import io.vavr.collection.Map;
import io.vavr.collection.TreeMap;

/**
 * Names of queues and maps that were deleted. A file or a program that merely names one does not bring it back; only an
 * explicit creation does.
 *
 * @param queues index of the deletion, by the queue's name
 * @param maps index of the deletion, by the map's name
 * @param changedIndex index of the latest entry that deleted a queue or map, or changed its settings; 0 if none ever did
 */
public record Tombstones(Map<String, Long> queues, Map<String, Long> maps, long changedIndex) {
    /** The oldest deletions are forgotten, so that a program which always makes new names does not fill the memory. */
    static final int MOST = 10_000;

    public static final Tombstones NONE = new Tombstones(TreeMap.empty(), TreeMap.empty(), 0);

    public Tombstones withQueue(String name, long index) {
        return new Tombstones(with(queues, name, index), maps, index);
    }

    public Tombstones withMap(String name, long index) {
        return new Tombstones(queues, with(maps, name, index), index);
    }

    Tombstones withoutQueue(String name, long index) {
        return new Tombstones(queues.remove(name), maps, index);
    }

    Tombstones withoutMap(String name, long index) {
        return new Tombstones(queues, maps.remove(name), index);
    }

    /** The settings of a queue or map changed. */
    Tombstones changed(long index) {
        return new Tombstones(queues, maps, index);
    }

    private static Map<String, Long> with(Map<String, Long> names, String name, long index) {
        Map<String, Long> more = names.put(name, index);
        return more.size() <= MOST
                ? more
                : more.remove(more.minBy(entry -> entry._2).get()._1);
    }
}
