package io.ngrid.node.state.queue;

import io.ngrid.api.OfferOptions;
import io.ngrid.node.collect.PackedMap;
import io.ngrid.node.collect.RowLayout;
import io.ngrid.node.collect.SequenceSet;
import io.ngrid.node.collect.SequenceTree.Aggregator;
import io.ngrid.node.collect.SequenceTree.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The order in which the ready keys of a fair queue get their turns [Q58]: by the priority of the ready element, and then first come, first
 * served. Immutable. Equality disregards the derived parts.
 *
 * @param keys by the {@linkplain OrderingKeys#spread spread} hash; omits those that equal {@link FairKey#NONE}
 * @param lastTurn the highest number that a turn has had
 * @param sharedTurn the turn of the elements without a key; 0 while none is ready
 * @param order the ready keys by their {@linkplain #place place}; derived
 * @param keyed for each priority, the ready elements that have a key; derived
 */
record Rotation(
        PackedMap<FairKey> keys,
        long lastTurn,
        long sharedTurn,
        PackedMap<Rotation.Turn> order,
        List<SequenceSet> keyed) {
    static final Rotation NONE = new Rotation(
            new PackedMap<>(new FairKey.Layout()),
            0,
            0,
            new PackedMap<>(new Layout()),
            Collections.nCopies(OfferOptions.MAX_PRIORITY + 1, SequenceSet.NONE));

    private static final int TURN_BITS = 56;

    /** What a key takes in the pages of all three collections. */
    private static final long PACKED_KEY_BYTES = 30;

    /** What it takes in addition while it is an object in {@link #keys}. */
    private static final long UNPACKED_KEY_BYTES = 80;

    /** The same for {@link #order} and {@link #keyed}. */
    private static final long UNPACKED_TURN_BYTES = 110;

    /** @param notBefore the log time from which its rate and its hold allow a delivery. Until then, the key keeps its place */
    record Turn(long sequence, long notBefore) {}

    /** Derives the order from the stored parts. */
    static Rotation of(PackedMap<FairKey> keys, long lastTurn, long sharedTurn, LongUnaryOperator nextGrants) {
        Rotation rotation = new Rotation(keys, lastTurn, sharedTurn, NONE.order.editing(new Object()), NONE.keyed);
        for (Node<FairKey> key : keys) {
            rotation = rotation.indexed(keys, FairKey.NONE, key.value, nextGrants.applyAsLong(key.key));
        }
        return rotation.editing(null);
    }

    /** Lower places are served first. */
    static long place(int priority, long turn) {
        return (long) (OfferOptions.MAX_PRIORITY - priority) << TURN_BITS | turn;
    }

    FairKey get(long key) {
        return Objects.requireNonNullElse(keys.get(OrderingKeys.spread(key)), FairKey.NONE);
    }

    /** Gives a key its ready element. A key without a turn joins at the end. */
    Rotation withReady(long key, long sequence, int priority, long nextGrant) {
        FairKey old = get(key);
        Rotation numbered = old.turn() != 0 ? this : new Rotation(keys, lastTurn + 1, sharedTurn, order, keyed);
        long turn = old.turn() != 0 ? old.turn() : numbered.lastTurn;
        return numbered.with(key, old, new FairKey(turn, sequence, priority, old.heldUntil()), nextGrant);
    }

    /** @param nextGrant the log time from which {@code key.rate} allows a delivery; matters only if the key has a ready element */
    Rotation with(long key, FairKey old, FairKey changed, long nextGrant) {
        long at = OrderingKeys.spread(key);
        return indexed(
                changed.equals(FairKey.NONE) ? keys.without(at) : keys.with(at, changed), old, changed, nextGrant);
    }

    private Rotation indexed(PackedMap<FairKey> newKeys, FairKey old, FairKey changed, long nextGrant) {
        PackedMap<Turn> newOrder = order;
        List<SequenceSet> newKeyed = old.ready() == 0 && changed.ready() == 0 ? keyed : new ArrayList<>(keyed);
        if (old.ready() != 0) {
            newOrder = newOrder.without(place(old.priority(), old.turn()));
            newKeyed.set(old.priority(), newKeyed.get(old.priority()).without(old.ready(), 1));
        }
        if (changed.ready() != 0) {
            Turn turn = new Turn(changed.ready(), Math.max(nextGrant, changed.heldUntil()));
            newOrder = newOrder.with(place(changed.priority(), changed.turn()), turn);
            newKeyed.set(changed.priority(), newKeyed.get(changed.priority()).with(changed.ready(), 1));
        }
        return new Rotation(newKeys, lastTurn, sharedTurn, newOrder, newKeyed);
    }

    /** Lets the elements without a key join at the end, or leave. */
    Rotation withSharedTurn(boolean present) {
        return new Rotation(keys, present ? lastTurn + 1 : lastTurn, present ? lastTurn + 1 : 0, order, keyed);
    }

    long memoryBytes() {
        long bytes = keys.memoryBytes() + order.memoryBytes();
        for (SequenceSet set : keyed) {
            bytes += set.memoryBytes();
        }
        return bytes;
    }

    /** Estimates the memory that it gains until it has a number of keys. */
    long growthTo(int keyCount) {
        return Math.max(0, estimate(keyCount) - estimate(keys.size()));
    }

    private static long estimate(int keyCount) {
        return keyCount * PACKED_KEY_BYTES
                + Math.min(keyCount, PackedMap.MAX_RECENT_IF_SCATTERED) * UNPACKED_KEY_BYTES
                + Math.min(keyCount, PackedMap.MAX_RECENT) * UNPACKED_TURN_BYTES;
    }

    /** See {@link io.ngrid.node.collect.SequenceTree#editing}. */
    Rotation editing(@Nullable Object editor) {
        return new Rotation(keys.editing(editor), lastTurn, sharedTurn, order.editing(editor), keyed);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Rotation that
                && keys.equals(that.keys)
                && lastTurn == that.lastTurn
                && sharedTurn == that.sharedTurn;
    }

    @Override
    public int hashCode() {
        return Objects.hash(keys, lastTurn, sharedTurn);
    }

    private static final class Layout implements RowLayout<Turn> {
        @Override
        public Aggregator<Turn> aggregator() {
            return Aggregator.min(Turn::notBefore);
        }

        @Override
        public int fields() {
            return 1;
        }

        @Override
        public void write(Turn turn, Writer row) {
            row.number(turn.sequence());
        }

        @Override
        public Turn read(long notBefore, long secondary, Reader row) {
            return new Turn(row.number(), notBefore);
        }

        @Override
        public long bytes(Turn turn) {
            return 32;
        }
    }
}
