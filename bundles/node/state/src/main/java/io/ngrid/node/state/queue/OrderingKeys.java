package io.ngrid.node.state.queue;

import io.ngrid.node.collect.PackedMap;
import io.ngrid.node.collect.RowLayout;
import io.ngrid.node.collect.ScatteredSequences;
import io.ngrid.node.collect.SequenceTree;
import io.vavr.collection.List;
import io.vavr.collection.SortedSet;
import io.vavr.collection.TreeSet;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The elements of a queue by ordering key [Q27]. Of each key, one element is active (ready, delayed or in flight) and the others are
 * blocked. Blocked elements are not in the ready set, so their number does not affect other keys. Derived from the records; immutable.
 *
 * @param alone the active element of each key that has no other
 * @param keys the other keys
 * @param arrivals blocked elements that {@code keys} does not list yet, although their keys have other elements. Equality disregards where an element is
 * @param size the number of elements with a key
 * @param released keys that have lost their active element in the current action; empty between actions
 */
record OrderingKeys(PackedMap<Long> alone, SequenceTree<Key> keys, Arrivals arrivals, int size, List<Long> released) {
    static final OrderingKeys NONE = new OrderingKeys(
            new PackedMap<>(RowLayout.NUMBERS),
            SequenceTree.empty(SequenceTree.Aggregator.sum(Key::memoryBytes)),
            Arrivals.NONE,
            0,
            List.empty());

    /** Fewer keys stay in the processor's cache, and need no arrivals. */
    static final int MANY_KEYS = 64;

    private static final Key EMPTY = new Key(0, TreeSet.empty(), ScatteredSequences.NONE, ScatteredSequences.NONE);

    /**
     * The elements of one key.
     *
     * @param active the sequence of its active element, or 0
     * @param followers the elements that are in flight behind the active one, which is then in flight too [Q41]. For a
     *     {@linkplain ConcurrentKeys concurrent} key, these and the active one are all elements that are not blocked
     * @param blocked its blocked elements, except the redriven ones
     * @param redriven its blocked elements that were dead letters
     */
    record Key(long active, SortedSet<Long> followers, ScatteredSequences blocked, ScatteredSequences redriven) {
        private Key with(long sequence, DeliveryRecord element, boolean present) {
            if (!isBlocked(element)) {
                return present ? withUnblocked(sequence) : withoutUnblocked(sequence);
            }
            ScatteredSequences set = element.ttlExempt() ? redriven : blocked;
            set = present ? set.with(sequence) : set.without(sequence);
            return element.ttlExempt()
                    ? new Key(active, followers, blocked, set)
                    : new Key(active, followers, set, redriven);
        }

        private Key withUnblocked(long sequence) {
            return active == 0
                    ? new Key(sequence, followers, blocked, redriven)
                    : new Key(Math.min(active, sequence), followers.add(Math.max(active, sequence)), blocked, redriven);
        }

        private Key withoutUnblocked(long sequence) {
            if (followers.isEmpty()) {
                return new Key(0, followers, blocked, redriven);
            }
            long first = sequence == active ? followers.head() : active;
            return new Key(first, followers.remove(sequence == active ? first : sequence), blocked, redriven);
        }

        /** The last element that is not blocked; 0 if there is none. */
        long last() {
            return followers.isEmpty() ? active : followers.last();
        }

        /** The blocked element that comes next; 0 if there is none. */
        long next(boolean redrivenFirst) {
            long letter = redriven.first();
            long other = blocked.first();
            return letter != 0 && (redrivenFirst || other == 0 || letter < other) ? letter : other;
        }

        /** Whether a blocked dead letter that was redriven must precede an element, which has no counted attempt then. */
        boolean yieldsToRedriven(long sequence, DeliveryRecord element) {
            return !redriven.isEmpty()
                    && element.attempts() == 0
                    && (!element.ttlExempt() || redriven.first() < sequence);
        }

        /** Whether a blocked element was offered before an element that was not redriven. */
        boolean hasOvertaken(long sequence, DeliveryRecord element) {
            return !element.ttlExempt() && !blocked.isEmpty() && blocked.first() < sequence;
        }

        long size() {
            return (active == 0 ? 0L : 1L) + followers.size() + blocked.size() + redriven.size();
        }

        private boolean hasOthers() {
            return hasBlocked() || !followers.isEmpty();
        }

        boolean hasBlocked() {
            return !blocked.isEmpty() || !redriven.isEmpty();
        }

        /** Includes its entry in the tree. */
        private long memoryBytes() {
            return 96 + 56L * followers.size() + blocked.memoryBytes() + redriven.memoryBytes();
        }
    }

    long memoryBytes() {
        return alone.memoryBytes() + keys.aggregate() + arrivals.memoryBytes();
    }

    /** The number of keys that have an element. */
    int keyCount() {
        return alone.size() + keys.size();
    }

    /** The record with which a new element must wait, or null if its key has no other element. */
    @Nullable
    DeliveryRecord blocked(DeliveryRecord record) {
        Key key = record.isOrdered() ? get(record.orderingKey()) : null;
        if (key == null) {
            return null;
        }
        return record.blocked();
    }

    /** Accounts for a change of a record. */
    OrderingKeys changed(long sequence, @Nullable DeliveryRecord before, @Nullable DeliveryRecord after) {
        DeliveryRecord old = before != null && before.isOrdered() ? before : null;
        DeliveryRecord next = after != null && after.isOrdered() ? after : null;
        DeliveryRecord any = old == null ? next : old;
        if (any == null || (old != null && next != null && isBlocked(old) == isBlocked(next))) {
            return this;
        }
        long hash = any.orderingKey();
        // An element that joins its key later can precede others, on which results depend.
        if (before == null
                && isBlocked(any)
                && !any.ttlExempt()
                && released.isEmpty()
                && keys.size() >= MANY_KEYS
                && get(hash) != null) {
            OrderingKeys more = new OrderingKeys(alone, keys, arrivals.with(hash, sequence), size + 1, released);
            return more.arrivals.isFull(keys.size()) ? more.indexed() : more;
        }
        return indexed().changed(hash, sequence, old, next);
    }

    private OrderingKeys changed(
            long hash, long sequence, @Nullable DeliveryRecord old, @Nullable DeliveryRecord next) {
        Key key = Objects.requireNonNullElse(get(hash), EMPTY);
        if (old != null) {
            key = key.with(sequence, old, false);
        }
        if (next != null) {
            key = key.with(sequence, next, true);
        }
        return with(
                hash,
                key,
                size + (next == null ? 0 : 1) - (old == null ? 0 : 1),
                key.hasBlocked() && old != null && key.active == 0 ? released.prepend(hash) : released);
    }

    private OrderingKeys with(long hash, Key key, int newSize, List<Long> newReleased) {
        long at = spread(hash);
        return new OrderingKeys(
                key.hasOthers() || key.active == 0 ? alone.without(at) : alone.with(at, key.active),
                key.hasOthers() ? keys.with(at, key) : keys.without(at),
                arrivals,
                newSize,
                newReleased);
    }

    /** Moves the arrivals to their keys. */
    OrderingKeys indexed() {
        if (arrivals.isEmpty()) {
            return this;
        }
        OrderingKeys all = new OrderingKeys(alone, keys, Arrivals.NONE, size, released);
        for (Map.Entry<Long, LongStream.Builder> group : arrivals.byKey().entrySet()) {
            long hash = group.getKey();
            Key key = Objects.requireNonNull(all.get(hash));
            ScatteredSequences blocked = key.blocked;
            for (long sequence : group.getValue().build().toArray()) {
                blocked = blocked.with(sequence);
            }
            all = all.with(hash, new Key(key.active, key.followers, blocked, key.redriven), size, released);
        }
        return all;
    }

    /** The elements of a key without its arrivals, or null if it has none. */
    @Nullable
    Key get(long hash) {
        Key key = keys.get(spread(hash));
        Long active = key == null ? alone.get(spread(hash)) : null;
        return active == null
                ? key
                : new Key(active, EMPTY.followers, ScatteredSequences.NONE, ScatteredSequences.NONE);
    }

    /** The number of elements of a key, with its arrivals. */
    long count(long hash) {
        Key key = get(hash);
        return key == null ? 0 : key.size() + arrivals.count(hash);
    }

    /** The element of a released key that becomes active next; 0 if the key has an active element, or none. */
    long successor(long hash, boolean redrivenFirst) {
        Key found = get(hash);
        return found == null || found.active != 0 ? 0 : found.next(redrivenFirst);
    }

    OrderingKeys withoutReleased() {
        return new OrderingKeys(alone, keys, arrivals, size, List.empty());
    }

    OrderingKeys editing(@Nullable Object editor) {
        return new OrderingKeys(alone.editing(editor), keys.editing(editor), arrivals, size, released);
    }

    /** A bijection that keeps the tree shallow: the hashes of keys with a common prefix differ only in their low bits. */
    static long spread(long hash) {
        return hash * 0x9E37_79B9_7F4A_7C15L;
    }

    private static boolean isBlocked(DeliveryRecord record) {
        return record.status() == DeliveryRecord.Status.BLOCKED;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OrderingKeys that
                && size == that.size
                && released.equals(that.released)
                && indexed().alone.equals(that.indexed().alone)
                && indexed().keys.equals(that.indexed().keys);
    }

    @Override
    public int hashCode() {
        return Objects.hash(indexed().alone, indexed().keys, size, released);
    }
}
