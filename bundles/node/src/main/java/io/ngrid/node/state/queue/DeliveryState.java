package io.ngrid.node.state.queue;

import io.ngrid.node.collect.SequenceSet;
import io.ngrid.node.collect.SequenceTree;
import io.ngrid.node.collect.SequenceTree.Node;
import io.ngrid.node.state.queue.DeliveryRecord.Status;
import org.jspecify.annotations.Nullable;

/**
 * What a queue knows of its elements besides the run that new ones join: nothing at all until somebody receives one or delays its offer
 * [Q1]. Immutable; each change costs O(log n).
 *
 * @param early ready elements before the queue's last run
 * @param records what is known of elements in flight, waiting, or handed out before, by sequence
 * @param held how many elements are there and not ready
 * @param totals what has happened since the queue was created
 * @param expiredBelow the time to live is over for elements with a lower sequence
 * @param stamps when the elements were offered
 * @param sizes sizes of the elements, if the queue is bounded in bytes
 */
public record DeliveryState(
        SequenceSet early,
        SequenceTree<DeliveryRecord> records,
        Held held,
        Totals totals,
        long expiredBelow,
        OfferTimes stamps,
        ElementSizes sizes) {
    /**
     * Elements that are there and not ready.
     *
     * @param inFlight a consumer has them
     * @param delayed their offer was delayed
     * @param returned they wait after they were given back
     */
    public record Held(int inFlight, int delayed, int returned) {
        public static final Held NONE = new Held(0, 0, 0);

        public int all() {
            return inFlight + delayed + returned;
        }

        private Held moved(@Nullable DeliveryRecord before, @Nullable DeliveryRecord after) {
            return new Held(
                    inFlight + difference(Status.IN_FLIGHT, before, after),
                    delayed + difference(Status.DELAYED, before, after),
                    returned + difference(Status.RETURNED, before, after));
        }

        private static int difference(Status place, @Nullable DeliveryRecord before, @Nullable DeliveryRecord after) {
            return (after != null && after.place() == place ? 1 : 0)
                    - (before != null && before.place() == place ? 1 : 0);
        }
    }

    /**
     * Numbers that never fall.
     *
     * @param receipts how many receives took something
     * @param acked elements acknowledged
     * @param expired elements whose time to live was over
     * @param redelivered how often an element was handed out again
     */
    public record Totals(long receipts, long acked, long expired, long redelivered) {
        static final Totals NONE = new Totals(0, 0, 0, 0);
    }

    /** The measure of records: the earliest end. */
    private static final SequenceTree<DeliveryRecord> NO_RECORDS =
            SequenceTree.empty(new SequenceTree.Measure<DeliveryRecord>() {
                @Override
                public long of(DeliveryRecord element) {
                    return element.end();
                }

                @Override
                public long join(long a, long b) {
                    return Math.min(a, b);
                }

                @Override
                public long none() {
                    return DeliveryRecord.NO_END;
                }
            });

    public static final DeliveryState NONE = new DeliveryState(
            SequenceSet.NONE, NO_RECORDS, Held.NONE, Totals.NONE, 0, OfferTimes.NONE, ElementSizes.NONE);

    /** Whether a strict queue waits for somebody to finish [Q6]. */
    boolean isBusy() {
        return held.inFlight() + held.returned() > 0;
    }

    /** The earliest end of a lease or a delay; {@link DeliveryRecord#NO_END} if there is none. */
    long earliestEnd() {
        return records.measured();
    }

    /** The lowest element whose lease or delay ends by a time, or null. */
    public @Nullable Node<DeliveryRecord> firstDue(long time) {
        Node<DeliveryRecord> node = records.root();
        while (node != null && node.measured <= time) {
            if (records.measured(node.left) <= time) {
                node = node.left;
            } else if (node.value.end() <= time) {
                return node;
            } else {
                node = node.right;
            }
        }
        return null;
    }

    /** With a record in the place of the one that an element has, or without; null for none. */
    public DeliveryState with(long sequence, @Nullable DeliveryRecord record) {
        DeliveryRecord before = records.get(sequence);
        boolean none = record == null || record.isTrivial();
        if (before == null && none) {
            return this;
        }
        return new DeliveryState(
                early,
                none || record == null ? records.without(sequence) : records.with(sequence, record),
                held.moved(before, record),
                totals,
                expiredBelow,
                stamps,
                sizes);
    }

    public DeliveryState withEarly(SequenceSet changed) {
        return changed == early ? this : new DeliveryState(changed, records, held, totals, expiredBelow, stamps, sizes);
    }

    /** A receive took something. */
    public DeliveryState received(int again) {
        return with(new Totals(totals.receipts() + 1, totals.acked(), totals.expired(), totals.redelivered() + again));
    }

    public DeliveryState counted(long moreAcked, long moreExpired) {
        return with(new Totals(
                totals.receipts(), totals.acked() + moreAcked, totals.expired() + moreExpired, totals.redelivered()));
    }

    private DeliveryState with(Totals changed) {
        return new DeliveryState(early, records, held, changed, expiredBelow, stamps, sizes);
    }

    public DeliveryState expiredBelow(long sequence) {
        return new DeliveryState(early, records, held, totals, sequence, stamps, sizes);
    }

    DeliveryState with(OfferTimes changed) {
        return new DeliveryState(early, records, held, totals, expiredBelow, changed, sizes);
    }

    public DeliveryState with(ElementSizes changed) {
        return new DeliveryState(early, records, held, totals, expiredBelow, stamps, changed);
    }

    public DeliveryState withoutSizes(long first, long count) {
        return sizes.blocks().isEmpty() ? this : with(sizes.without(first, count));
    }

    /** Without any element; what was counted stays. */
    DeliveryState cleared() {
        return new DeliveryState(
                SequenceSet.NONE, NO_RECORDS, Held.NONE, totals, expiredBelow, OfferTimes.NONE, ElementSizes.NONE);
    }
}
