package io.ngrid.node.state.queue;

import io.ngrid.api.OfferOptions;
import io.ngrid.node.collect.PackedMap;
import io.ngrid.node.collect.RowLayout;
import io.ngrid.node.collect.SequenceSet;
import io.ngrid.node.collect.SequenceTree.Aggregator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds elements by their {@link ElementOptions}. Immutable.
 *
 * @param byPriority the {@linkplain DeliveryRecord#isRanked ranked} elements of each priority. They are not among the queue's runs, so the
 *     next element of the default priority is found without passing over them
 * @param ranked their number
 * @param rankedEnd an exclusive upper bound of their sequences, which spares new elements a search
 * @param expiries the {@linkplain DeliveryRecord#removalTime removal time} of each element that has one
 * @param readyDue the {@linkplain DeliveryRecord#readyDueTime due time} of each ready element whose TTL counts from it
 */
record OptionIndex(
        List<SequenceSet> byPriority,
        long ranked,
        long rankedEnd,
        PackedMap<Long> expiries,
        PackedMap<Long> readyDue,
        long memoryBytes) {
    static final OptionIndex NONE = new OptionIndex(
            Collections.nCopies(OfferOptions.MAX_PRIORITY + 1, SequenceSet.NONE),
            0,
            0,
            new PackedMap<>(RowLayout.numbers(Aggregator.min(Long::longValue))),
            new PackedMap<>(RowLayout.numbers(Aggregator.min(Long::longValue))),
            0);

    /** An index of the given ranked elements, without expiries. */
    static OptionIndex of(List<SequenceSet> byPriority) {
        long ranked = byPriority.stream().mapToLong(SequenceSet::count).sum();
        return ranked == 0
                ? NONE
                : new OptionIndex(
                        byPriority,
                        ranked,
                        byPriority.stream().mapToLong(SequenceSet::end).max().orElseThrow(),
                        NONE.expiries,
                        NONE.readyDue,
                        byPriority.stream().mapToLong(SequenceSet::memoryBytes).sum());
    }

    /** The priority of a ranked element; the default for any other sequence. */
    int priorityOf(long sequence) {
        for (int priority = OfferOptions.MAX_PRIORITY;
                ranked > 0 && sequence < rankedEnd && priority >= 0;
                priority--) {
            SequenceSet set = byPriority.get(priority);
            if (!set.isEmpty() && set.contains(sequence)) {
                return priority;
            }
        }
        return OfferOptions.DEFAULT_PRIORITY;
    }

    /** Accounts for a change of a record. */
    OptionIndex changed(long sequence, @Nullable DeliveryRecord before, @Nullable DeliveryRecord after) {
        if ((before == null || before.options().isNone())
                && (after == null || after.options().isNone())) {
            return this;
        }
        OptionIndex index = this;
        if (before != null && before.isRanked()) {
            index = index.withRank(before.options().priority(), sequence, false);
        }
        if (after != null && after.isRanked()) {
            index = index.withRank(after.options().priority(), sequence, true);
        }
        return index.withExpiryChanged(sequence, before, after);
    }

    OptionIndex withExpiryChanged(long sequence, @Nullable DeliveryRecord before, @Nullable DeliveryRecord after) {
        long from = before == null ? DeliveryRecord.NO_DEADLINE : before.removalTime();
        long to = after == null ? DeliveryRecord.NO_DEADLINE : after.removalTime();
        long dueFrom = before == null ? DeliveryRecord.NO_DEADLINE : before.readyDueTime();
        long dueTo = after == null ? DeliveryRecord.NO_DEADLINE : after.readyDueTime();
        if (from == to && dueFrom == dueTo) {
            return this;
        }
        PackedMap<Long> moved = moved(expiries, sequence, from, to);
        PackedMap<Long> due = moved(readyDue, sequence, dueFrom, dueTo);
        return new OptionIndex(
                byPriority,
                ranked,
                rankedEnd,
                moved,
                due,
                memoryBytes
                        + moved.memoryBytes()
                        - expiries.memoryBytes()
                        + due.memoryBytes()
                        - readyDue.memoryBytes());
    }

    private static PackedMap<Long> moved(PackedMap<Long> times, long sequence, long from, long to) {
        if (from == to) {
            return times;
        }
        return to == DeliveryRecord.NO_DEADLINE ? times.without(sequence) : times.with(sequence, to);
    }

    private OptionIndex withRank(int priority, long sequence, boolean present) {
        SequenceSet old = byPriority.get(priority);
        SequenceSet changed = present ? old.with(sequence, 1) : old.without(sequence, 1);
        List<SequenceSet> sets = new ArrayList<>(byPriority);
        sets.set(priority, changed);
        return new OptionIndex(
                sets,
                ranked + (present ? 1 : -1),
                Math.max(rankedEnd, sequence + 1),
                expiries,
                readyDue,
                memoryBytes + changed.memoryBytes() - old.memoryBytes());
    }

    /** See {@link io.ngrid.node.collect.SequenceTree#editing}. */
    @SuppressWarnings("ReferenceEquality") // an equal index may still have an editor
    OptionIndex editing(@Nullable Object editor) {
        if (this == NONE) {
            return this;
        }
        List<SequenceSet> sets = new ArrayList<>(byPriority);
        sets.replaceAll(set -> set.editing(editor));
        return new OptionIndex(sets, ranked, rankedEnd, expiries.editing(editor), readyDue, memoryBytes);
    }

    /** The lowest ranked sequence at or above the given one; {@link Long#MAX_VALUE} if there is none. */
    long rankedFrom(long sequence) {
        long lowest = Long.MAX_VALUE;
        for (int priority = 0; ranked > 0 && priority < byPriority.size(); priority++) {
            lowest = Math.min(lowest, byPriority.get(priority).ceiling(sequence));
        }
        return lowest;
    }

    long rankedBelow(long sequence) {
        return byPriority.stream().mapToLong(set -> set.countBelow(sequence)).sum();
    }

    /** Disregards the memory and the bound, which depend on the history. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OptionIndex that
                && byPriority.equals(that.byPriority)
                && expiries.equals(that.expiries)
                && readyDue.equals(that.readyDue);
    }

    @Override
    public int hashCode() {
        return 31 * byPriority.hashCode() + expiries.hashCode();
    }
}
