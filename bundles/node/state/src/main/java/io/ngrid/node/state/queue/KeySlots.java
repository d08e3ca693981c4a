package io.ngrid.node.state.queue;

import io.ngrid.node.collect.PackedMap;
import io.ngrid.node.collect.RowLayout;
import io.ngrid.node.collect.SequenceTree.Node;
import java.util.Objects;

/**
 * Counts the slots of {@code key.in.flight.max} that each ordering key uses, if it may use several [Q59]. A lease takes one slot, which the leases
 * of its following elements share [Q41]. Immutable.
 *
 * @param used the number of slots in use, by the {@linkplain OrderingKeys#spread spread} hash of the key; derived
 * @param shared the number of the slot, for each lease that shares one
 * @param sizes the number of leases in each of those slots; derived
 */
record KeySlots(PackedMap<Long> used, PackedMap<Long> shared, PackedMap<Long> sizes) {
    private static final PackedMap<Long> EMPTY = new PackedMap<>(RowLayout.NUMBERS);

    static final KeySlots NONE = new KeySlots(EMPTY, EMPTY, EMPTY);

    /** Counts the slots of all leases of a queue. */
    static KeySlots of(PackedMap<DeliveryRecord> leases, PackedMap<Long> shared) {
        PackedMap<Long> used = EMPTY;
        PackedMap<Long> sizes = EMPTY;
        for (Node<DeliveryRecord> lease : leases) {
            Long slot = shared.get(lease.key);
            if (lease.value.isOrdered() && (slot == null || sizes.get(slot) == null)) {
                used = added(used, OrderingKeys.spread(lease.value.orderingKey()), 1);
            }
            sizes = slot == null ? sizes : added(sizes, slot, 1);
        }
        return new KeySlots(used, shared, sizes);
    }

    long usedBy(long key) {
        return Objects.requireNonNullElse(used.get(OrderingKeys.spread(key)), 0L);
    }

    long memoryBytes() {
        return used.memoryBytes() + shared.memoryBytes() + sizes.memoryBytes();
    }

    KeySlots leased(long key) {
        return new KeySlots(added(used, OrderingKeys.spread(key), 1), shared, sizes);
    }

    /** Ends a lease. Its slot becomes free unless other leases share it. */
    KeySlots ended(long key, long sequence) {
        Long slot = shared.get(sequence);
        PackedMap<Long> rest = slot == null ? sizes : added(sizes, slot, -1);
        boolean freed = slot == null || rest.get(slot) == null;
        return new KeySlots(freed ? added(used, OrderingKeys.spread(key), -1) : used, shared.without(sequence), rest);
    }

    /** Moves a new lease into the slot of the lease that it follows. */
    KeySlots sharing(long key, long holder, long follower) {
        Long known = shared.get(holder);
        Node<Long> highest = sizes.floor(Long.MAX_VALUE);
        long slot = known != null ? known : highest == null ? 1 : highest.key + 1;
        return new KeySlots(
                added(used, OrderingKeys.spread(key), -1),
                shared.with(holder, slot).with(follower, slot),
                added(sizes, slot, known == null ? 2 : 1));
    }

    private static PackedMap<Long> added(PackedMap<Long> counts, long key, long more) {
        long count = Objects.requireNonNullElse(counts.get(key), 0L) + more;
        return count == 0 ? counts.without(key) : counts.with(key, count);
    }
}
