package io.ngrid.node.state.queue;

import io.ngrid.node.collect.ScatteredSequences;
import io.ngrid.node.collect.SequenceTree;
import io.vavr.collection.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The elements of a queue by ordering key [Q27]. Of each key, one element is active (ready, delayed or in flight) and the others are blocked. Blocked elements are not in the ready set, so their number does not affect other keys. Derived from the records; immutable.
 *
 * @param size the number of elements with a key
 * @param released keys that have lost their active element in the current action; empty between actions
 */
public record OrderingKeys(SequenceTree<Key> keys, int size, List<Long> released) {
    public static final OrderingKeys NONE = new OrderingKeys(SequenceTree.empty(), 0, List.empty());

    private static final Key EMPTY = new Key(false, ScatteredSequences.NONE);

    /** The elements of one key. */
    public record Key(boolean active, ScatteredSequences blocked) {}

    /** The elements of a key, or null if it has none. */
    public @Nullable Key get(long key) {
        return keys.get(spread(key));
    }

    /** A bijection that keeps the tree shallow: the hashes of keys with a common prefix differ only in their low bits. */
    private static long spread(long key) {
        return key * 0x9E37_79B9_7F4A_7C15L;
    }

    /** Accounts for a change of a record. */
    OrderingKeys changed(long sequence, @Nullable DeliveryRecord before, @Nullable DeliveryRecord after) {
        DeliveryRecord old = before != null && before.isOrdered() ? before : null;
        DeliveryRecord next = after != null && after.isOrdered() ? after : null;
        DeliveryRecord any = old == null ? next : old;
        if (any == null || (old != null && next != null && isBlocked(old) == isBlocked(next))) {
            return this;
        }
        Key key = Objects.requireNonNullElse(get(any.orderingKey()), EMPTY);
        if (old != null) {
            key = isBlocked(old) ? new Key(key.active, key.blocked.without(sequence)) : new Key(false, key.blocked);
        }
        if (next != null) {
            key = isBlocked(next) ? new Key(key.active, key.blocked.with(sequence)) : new Key(true, key.blocked);
        }
        boolean unused = !key.active && key.blocked.isEmpty();
        return new OrderingKeys(
                unused ? keys.without(spread(any.orderingKey())) : keys.with(spread(any.orderingKey()), key),
                size + (next == null ? 0 : 1) - (old == null ? 0 : 1),
                !unused && old != null && !key.active ? released.prepend(any.orderingKey()) : released);
    }

    /** The element that becomes active next; 0 if the key has an active element, or none. */
    long successor(long key) {
        Key found = get(key);
        return found == null || found.active ? 0 : found.blocked.first();
    }

    OrderingKeys withoutReleased() {
        return new OrderingKeys(keys, size, List.empty());
    }

    private static boolean isBlocked(DeliveryRecord record) {
        return record.status() == DeliveryRecord.Status.BLOCKED;
    }
}
