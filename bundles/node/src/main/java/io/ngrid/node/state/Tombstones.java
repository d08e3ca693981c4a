package io.ngrid.node.state;

import io.vavr.collection.Map;
import io.vavr.collection.TreeMap;

/**
 * Names of deleted queues and maps. A configuration file or program that merely opens one does not recreate it; only an
 * explicit creation does.
 *
 * @param queues index of the deletion, by queue name
 * @param maps index of the deletion, by map name
 * @param changedIndex index of the latest entry that deleted a queue or map or changed its settings; 0 if there is none
 */
public record Tombstones(Map<String, Long> queues, Map<String, Long> maps, long changedIndex) {
    /** The oldest tombstones are evicted, so that a program that keeps generating names cannot exhaust the heap. */
    static final int MAX_NAMES = 10_000;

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

    /** Records that the settings of a queue or map changed. */
    Tombstones changed(long index) {
        return new Tombstones(queues, maps, index);
    }

    private static Map<String, Long> with(Map<String, Long> names, String name, long index) {
        Map<String, Long> more = names.put(name, index);
        return more.size() <= MAX_NAMES
                ? more
                : more.remove(more.minBy(entry -> entry._2).get()._1);
    }
}
