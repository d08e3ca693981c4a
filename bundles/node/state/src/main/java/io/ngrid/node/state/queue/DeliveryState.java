package io.ngrid.node.state.queue;

import io.ngrid.node.collect.SequenceSet;
import io.ngrid.node.collect.SequenceTree;
import io.ngrid.node.collect.SequenceTree.Node;
import java.util.Iterator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of a queue's elements beyond its last ready run. It has no records until an element is received or offered
 * with a delay [Q1]. Immutable; each change costs O(log n).
 *
 * @param early ready elements that precede the last run
 * @param records the elements that are in flight, delayed or previously delivered, by sequence
 * @param held counts of the elements that are not ready
 * @param sizes element sizes, if the queue has a capacity in bytes
 * @param fairness the turns and limits of the keys [Q58]
 */
record DeliveryState(
        SequenceSet early,
        Records records,
        Held held,
        Totals totals,
        ExpiryScan scan,
        ElementSizes sizes,
        OrderingKeys ordering,
        DedupKeys dedup,
        Controls controls,
        Fairness fairness) {
    static final DeliveryState NONE = new DeliveryState(
            SequenceSet.NONE,
            Records.NONE,
            Held.NONE,
            Totals.NONE,
            ExpiryScan.NONE,
            ElementSizes.NONE,
            OrderingKeys.NONE,
            DedupKeys.NONE,
            Controls.NONE,
            Fairness.NONE);

    static DeliveryState of(ReadOnlyQueue queue) {
        return QueueState.of(queue).deliveries();
    }

    OfferTimes offerTimes() {
        return scan.offerTimes();
    }

    DetachedKeys detached() {
        return records.waits().detached();
    }

    Grants grants() {
        return controls.grants();
    }

    /** Whether an unfinished delivery would block a strict queue [Q6]. */
    boolean isBusy() {
        return held.inFlight() + held.returned() > 0;
    }

    long memoryBytes() {
        return early.memoryBytes()
                + records.memoryBytes()
                + 16L * offerTimes().times().length
                + sizes.bySequence().memoryBytes()
                + ordering.memoryBytes()
                + fairness.memoryBytes(ordering)
                + dedup.byAge().memoryBytes();
    }

    /** The earliest deadline of a lease or delay; {@link DeliveryRecord#NO_DEADLINE} if there is none. */
    long earliestDeadline() {
        return records.earliestDeadline();
    }

    @Nullable
    RecordedElement firstDue(long time) {
        Node<DeliveryRecord> due = records.firstDue(0, time);
        return due == null ? null : element(due);
    }

    Iterator<RecordedElement> recordsFrom(long sequence) {
        return io.vavr.collection.Iterator.ofAll(records.from(sequence)).map(DeliveryState::element);
    }

    Iterator<RecordedElement> leasesFrom(long sequence) {
        return io.vavr.collection.Iterator.ofAll(records.leases().from(sequence))
                .map(DeliveryState::element);
    }

    void forEachLease(long before, Consumer<RecordedElement> consumer) {
        for (Node<DeliveryRecord> lease = records.leases().ceiling(0, before - 1);
                lease != null;
                lease = records.leases().ceiling(lease.key + 1, before - 1)) {
            consumer.accept(element(lease));
        }
    }

    /** The total size of the in-flight and delayed elements. Scans them. */
    long timedBytes() {
        long bytes = 0;
        for (Node<DeliveryRecord> node = nextTimed(0); node != null; node = nextTimed(node.key + 1)) {
            bytes += sizes.get(node.key);
        }
        return bytes;
    }

    private static RecordedElement element(Node<DeliveryRecord> node) {
        return new RecordedElement(node.key, node.value);
    }

    long firstBlocked(long time) {
        Node<DeliveryRecord> first =
                held.blocked() == 0 ? null : records.others().firstBySecondary(Math.max(1, time));
        return first == null ? Long.MAX_VALUE : first.key;
    }

    /** Replaces the record of an element. Null removes it. */
    DeliveryState with(long sequence, @Nullable DeliveryRecord record) {
        return replaced(sequence, records.get(sequence), record);
    }

    DeliveryState replaced(long sequence, @Nullable DeliveryRecord before, @Nullable DeliveryRecord record) {
        boolean none = record == null || record.isTrivial();
        if (before == null && none) {
            return this;
        }
        StatusTransitions.check(sequence, before, record);
        OrderingKeys keys = ordering.changed(sequence, before, record);
        Records changed = records.changed(sequence, before, none ? null : record);
        return new DeliveryState(
                early,
                changed,
                held.moved(before, record),
                totals,
                scan,
                sizes,
                keys,
                dedup,
                controls,
                fairness.changed(sequence, before, record, keys, changed.waits().detached()));
    }

    /** Removes the record, size and due time of an element. */
    DeliveryState without(long sequence) {
        return with(sequence, null).withoutSizesAndDueTimes(sequence, 1);
    }

    DeliveryState withEarly(SequenceSet changed) {
        return changed == early
                ? this
                : new DeliveryState(changed, records, held, totals, scan, sizes, ordering, dedup, controls, fairness);
    }

    /** Counts a receive that returned elements. */
    DeliveryState received(int redelivered) {
        return with(new Totals(
                totals.receipts() + 1, totals.acked(), totals.expired(), totals.redelivered() + redelivered));
    }

    DeliveryState counted(long moreAcked, long moreExpired) {
        return with(new Totals(
                totals.receipts(), totals.acked() + moreAcked, totals.expired() + moreExpired, totals.redelivered()));
    }

    DeliveryState with(Totals changed) {
        return new DeliveryState(early, records, held, changed, scan, sizes, ordering, dedup, controls, fairness);
    }

    DeliveryState expiredBelow(long sequence) {
        return with(new ExpiryScan(scan.offerTimes(), sequence));
    }

    DeliveryState with(Reasons changed) {
        return with(records.with(changed));
    }

    DeliveryState withDueTime(long sequence, long time) {
        return with(records.with(records.waits().withDueTime(sequence, time)));
    }

    private DeliveryState with(Records changed) {
        return new DeliveryState(early, changed, held, totals, scan, sizes, ordering, dedup, controls, fairness);
    }

    /** Sets the records of a state that has none, and derives the counts, expiries, job IDs and ordering keys from them. */
    DeliveryState withLoaded(Records loaded) {
        Held counted = held;
        OptionIndex options = loaded.options();
        WaitIndex waits = loaded.waits();
        JobIndex jobs = loaded.jobs();
        OrderingKeys keys = ordering.editing(new Object());
        for (Node<DeliveryRecord> record : loaded) {
            counted = counted.moved(null, record.value);
            options = options.withExpiryChanged(record.key, null, record.value);
            waits = waits.withFlagsChanged(record.key, null, record.value);
            jobs = jobs.changed(record.key, null, record.value);
            keys = keys.changed(record.key, null, record.value);
        }
        return new DeliveryState(
                early,
                loaded.with(options).with(waits).with(jobs),
                counted,
                totals,
                scan,
                sizes,
                keys.editing(null),
                dedup,
                controls,
                fairness);
    }

    DeliveryState with(OfferTimes changed) {
        return with(scan.with(changed));
    }

    DeliveryState with(ExpiryScan changed) {
        return new DeliveryState(early, records, held, totals, changed, sizes, ordering, dedup, controls, fairness);
    }

    DeliveryState with(ElementSizes changed) {
        return new DeliveryState(early, records, held, totals, scan, changed, ordering, dedup, controls, fairness);
    }

    DeliveryState withoutSizesAndDueTimes(long first, long count) {
        DeliveryState rest = sizes.bySequence().isEmpty() ? this : with(sizes.without(first, count));
        WaitIndex waits = records.waits();
        return waits.dueTimes().isEmpty() ? rest : rest.with(records.with(waits.withoutDueTimes(first, count)));
    }

    /** Removes all elements but keeps the counters. */
    DeliveryState cleared() {
        return new DeliveryState(
                SequenceSet.NONE,
                records.cleared(),
                Held.NONE,
                totals,
                scan.with(OfferTimes.NONE),
                ElementSizes.NONE,
                OrderingKeys.NONE,
                dedup,
                controls,
                fairness.cleared());
    }

    DeliveryState with(Controls changed) {
        return new DeliveryState(early, records, held, totals, scan, sizes, ordering, dedup, changed, fairness);
    }

    DeliveryState with(Grants changed) {
        return with(controls.with(changed));
    }

    DeliveryState with(Fairness changed) {
        return new DeliveryState(early, records, held, totals, scan, sizes, ordering, dedup, controls, changed);
    }

    DeliveryState with(DedupKeys changed) {
        return new DeliveryState(early, records, held, totals, scan, sizes, ordering, changed, controls, fairness);
    }

    DeliveryState with(OrderingKeys changed) {
        return new DeliveryState(early, records, held, totals, scan, sizes, changed, dedup, controls, fairness);
    }

    /** The first element from a sequence on that is in flight or delayed. Ready and blocked ones are skipped in O(log n), however many there are. */
    private @Nullable Node<DeliveryRecord> nextTimed(long sequence) {
        return records.firstDue(sequence, DeliveryRecord.NO_DEADLINE - 1);
    }

    /** {@linkplain SequenceTree#editing Edits} the records and ordering keys in place; see {@link QueueState#editing}. */
    DeliveryState editing(@Nullable Object editor) {
        return new DeliveryState(
                early,
                records.editing(editor),
                held,
                totals,
                scan,
                sizes,
                ordering.editing(editor),
                dedup,
                controls,
                fairness.editing(editor));
    }
}
