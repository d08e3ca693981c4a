package io.ngrid.node.state.queue;

import io.ngrid.node.collect.PackedMap;
import io.ngrid.node.collect.RowLayout;
import io.ngrid.node.collect.ScatteredSequences;
import io.ngrid.node.collect.SequenceTree;
import io.ngrid.node.collect.SequenceTree.Aggregator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The delayed elements that have not joined their ordering keys yet [Q61], by the {@linkplain OrderingKeys#spread spread} hash of the key. Derived
 * from the records; immutable.
 *
 * @param alone the element of each key that has one
 * @param several the elements of the other keys
 */
record DetachedKeys(PackedMap<Long> alone, SequenceTree<ScatteredSequences> several) {
    static final DetachedKeys NONE = new DetachedKeys(
            new PackedMap<>(RowLayout.NUMBERS), SequenceTree.empty(Aggregator.sum(set -> 58 + set.memoryBytes())));

    long memoryBytes() {
        return alone.memoryBytes() + several.aggregate();
    }

    ScatteredSequences of(long key) {
        return at(OrderingKeys.spread(key));
    }

    ScatteredSequences at(long spreadKey) {
        Long only = alone.get(spreadKey);
        return only != null
                ? ScatteredSequences.NONE.with(only)
                : Objects.requireNonNullElse(several.get(spreadKey), ScatteredSequences.NONE);
    }

    /** Accounts for a change of a record. */
    DetachedKeys changed(long sequence, @Nullable DeliveryRecord before, @Nullable DeliveryRecord after) {
        DeliveryRecord any = after == null ? before : after;
        boolean isDetached = after != null && after.isDetached();
        if (any == null || isDetached == (before != null && before.isDetached())) {
            return this;
        }
        ScatteredSequences old = of(any.orderingKey());
        ScatteredSequences set = isDetached ? old.with(sequence) : old.without(sequence);
        long at = OrderingKeys.spread(any.orderingKey());
        return new DetachedKeys(
                set.size() == 1 ? alone.with(at, set.first()) : alone.without(at),
                set.size() > 1 ? several.with(at, set) : several.without(at));
    }
}
