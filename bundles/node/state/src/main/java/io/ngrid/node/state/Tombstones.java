package io.ngrid.node.state;

import io.vavr.collection.Map;
import io.vavr.collection.Set;
import io.vavr.collection.TreeMap;
import io.vavr.collection.TreeSet;

/**
 * Names of deleted queues and maps. A configuration file or program that merely opens one does not recreate it; only an
 * explicit creation does.
 *
 * @param queues index of the deletion, by queue name
 * @param maps index of the deletion, by map name
 * @param changedIndex index of the latest entry that deleted a queue or map or changed its settings; 0 if there is none
 * @param tails the sequence with which a deleted queue continues if it is recreated, by name; only those above 1 [Q30]
 * @param evictedTail the first sequence of any other queue: 1, the highest tail of an evicted tombstone, or the floor after a restore [M11]
 * @param loadFloor the lowest sequence of any new queue since the last online restore or import [M11]; 0 if there was none
 * @param barred the queues whose names are not available to the subscriptions of clients, because an operator deleted them [Q44]
 */
public record Tombstones(
        Map<String, Long> queues,
        Map<String, Long> maps,
        long changedIndex,
        Map<String, Long> tails,
        long evictedTail,
        long loadFloor,
        Set<String> barred) {
    /** The oldest tombstones are evicted, so that a program that keeps generating names cannot exhaust the heap. */
    static final int MAX_NAMES = 10_000;

    public static final Tombstones NONE = new Tombstones(TreeMap.empty(), TreeMap.empty(), 0);

    /** Creates tombstones without tails, as below feature level 10. */
    public Tombstones(Map<String, Long> queues, Map<String, Long> maps, long changedIndex) {
        this(queues, maps, changedIndex, TreeMap.empty(), 1, 0, TreeSet.empty());
    }

    /** The first sequence of a new queue. It exceeds every sequence that an earlier queue with this name has used. */
    long firstSequence(String queue) {
        return Math.max(loadFloor, tails.getOrElse(queue, evictedTail));
    }

    public Tombstones withQueue(String name, long index, long tail) {
        Map<String, Long> names = queues.put(name, index);
        Map<String, Long> moreTails = tail > 1 ? tails.put(name, tail) : tails;
        if (names.size() <= MAX_NAMES) {
            return new Tombstones(names, maps, index, moreTails, evictedTail, loadFloor, barred);
        }
        String evicted = oldest(names);
        return new Tombstones(
                names.remove(evicted),
                maps,
                index,
                moreTails.remove(evicted),
                Math.max(evictedTail, tails.getOrElse(evicted, evictedTail)),
                loadFloor,
                barred.remove(evicted));
    }

    long highestTail() {
        return tails.values().foldLeft(Math.max(evictedTail, loadFloor), Math::max);
    }

    /** Lets all new queues begin at a sequence above {@link #highestTail}. */
    Tombstones continuedAt(long sequence) {
        return new Tombstones(queues, maps, changedIndex, TreeMap.empty(), sequence, 0, barred);
    }

    /** Unlike {@link #continuedAt}, this leaves {@link #mayBeBelowFloor} unchanged, because a load does not raise the indexes of the log. */
    Tombstones loadedAt(long floor) {
        return new Tombstones(queues, maps, changedIndex, tails, evictedTail, Math.max(loadFloor, floor), barred);
    }

    /**
     * False if an index is known to be at least the floor of {@link #continuedAt}. {@link #evictedTail} is that floor, or 1 without one, until an
     * eviction raises it. The deletions that have a tail still bound the floor then, because they all followed it.
     */
    boolean mayBeBelowFloor(long index) {
        return index < evictedTail && tails.forAll(tail -> index < queues.getOrElse(tail._1, Long.MAX_VALUE));
    }

    Tombstones barring(String queue) {
        return new Tombstones(queues, maps, changedIndex, tails, evictedTail, loadFloor, barred.add(queue));
    }

    public Tombstones withMap(String name, long index) {
        Map<String, Long> names = maps.put(name, index);
        return new Tombstones(
                queues,
                names.size() <= MAX_NAMES ? names : names.remove(oldest(names)),
                index,
                tails,
                evictedTail,
                loadFloor,
                barred);
    }

    Tombstones withoutQueue(String name, long index) {
        return new Tombstones(
                queues.remove(name), maps, index, tails.remove(name), evictedTail, loadFloor, barred.remove(name));
    }

    Tombstones withoutMap(String name, long index) {
        return new Tombstones(queues, maps.remove(name), index, tails, evictedTail, loadFloor, barred);
    }

    /** Records that the settings of a queue or map changed. */
    Tombstones changed(long index) {
        return new Tombstones(queues, maps, index, tails, evictedTail, loadFloor, barred);
    }

    private static String oldest(Map<String, Long> names) {
        return names.minBy(entry -> entry._2).get()._1;
    }
}
