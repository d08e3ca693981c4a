package io.ngrid.node.state.queue;

import io.ngrid.node.collect.PackedMap;
import io.ngrid.node.collect.RowLayout;
import io.ngrid.node.collect.SequenceSet;
import io.ngrid.node.collect.SequenceTree.Aggregator;
import io.ngrid.node.collect.SequenceTree.Node;
import org.jspecify.annotations.Nullable;

/**
 * Finds waiting elements without a scan: the oldest one for {@link Backlog} [Q20], and the damaged ones [D7]. Immutable.
 *
 * @param retrying the elements that wait for a retry; derived from the records
 * @param dueTimes for each element whose delay has ended, the log time at which it did
 * @param damaged the elements that are set aside; derived from the records
 * @param detached derived from the records
 */
record WaitIndex(SequenceSet retrying, PackedMap<Long> dueTimes, SequenceSet damaged, DetachedKeys detached) {
    static final WaitIndex NONE = new WaitIndex(
            SequenceSet.NONE,
            new PackedMap<>(RowLayout.numbers(Aggregator.min(Long::longValue))),
            SequenceSet.NONE,
            DetachedKeys.NONE);

    long memoryBytes() {
        return retrying.memoryBytes() + dueTimes.memoryBytes() + damaged.memoryBytes() + detached.memoryBytes();
    }

    /** Accounts for a change of a record. */
    WaitIndex changed(long sequence, @Nullable DeliveryRecord before, @Nullable DeliveryRecord after) {
        boolean retries = after != null && after.isRetrying();
        WaitIndex index = retries == (before != null && before.isRetrying())
                ? this
                : new WaitIndex(
                        retries ? retrying.with(sequence, 1) : retrying.without(sequence, 1),
                        dueTimes,
                        damaged,
                        detached);
        return index.withFlagsChanged(sequence, before, after);
    }

    /** Accounts for the part of that change that checkpoints do not store. */
    WaitIndex withFlagsChanged(long sequence, @Nullable DeliveryRecord before, @Nullable DeliveryRecord after) {
        if ((before == null ? 0 : before.options().flags())
                == (after == null ? 0 : after.options().flags())) {
            return this;
        }
        boolean isDamaged = after != null && after.isDamaged();
        SequenceSet changed = isDamaged == (before != null && before.isDamaged())
                ? damaged
                : isDamaged ? damaged.with(sequence, 1) : damaged.without(sequence, 1);
        return new WaitIndex(retrying, dueTimes, changed, detached.changed(sequence, before, after));
    }

    WaitIndex withDueTime(long sequence, long time) {
        return new WaitIndex(retrying, dueTimes.with(sequence, time), damaged, detached);
    }

    /** Forgets the due times of consecutive elements that leave the queue. */
    WaitIndex withoutDueTimes(long first, long count) {
        PackedMap<Long> rest = dueTimes;
        for (Node<Long> next = rest.ceiling(first);
                next != null && next.key < first + count;
                next = rest.ceiling(next.key)) {
            rest = rest.without(next.key);
        }
        return new WaitIndex(retrying, rest, damaged, detached);
    }
}
