package io.ngrid.node.state.queue;

import io.ngrid.node.collect.SequenceSet;
import io.vavr.collection.List;
import org.jspecify.annotations.Nullable;

/**
 * The numbers of the reasons that a dead-letter queue keeps in the body store [Q32]. Immutable.
 *
 * @param live the numbers that records refer to
 * @param last the highest number ever assigned
 * @param released numbers that have lost their record in the current action; empty between actions
 */
record Reasons(SequenceSet live, long last, List<Long> released) {
    static final Reasons NONE = of(SequenceSet.NONE, 0);

    static Reasons of(SequenceSet live, long last) {
        return new Reasons(live, last, List.empty());
    }

    /** Accounts for a change of a record. A dead letter keeps its reason while it is in the queue. */
    Reasons changed(@Nullable DeliveryRecord before, @Nullable DeliveryRecord after) {
        long old = before == null ? 0 : before.reasonNumber();
        long next = after == null ? 0 : after.reasonNumber();
        if (old == next) {
            return this;
        }
        return old == 0
                ? new Reasons(live.with(next, 1), next, released)
                : new Reasons(live.without(old, 1), last, released.prepend(old));
    }

    Reasons withoutReleased() {
        return of(live, last);
    }

    Reasons cleared() {
        return of(SequenceSet.NONE, last);
    }
}
