package io.ngrid.node.state.queue;

import io.ngrid.api.OfferOptions;
import io.ngrid.node.collect.Nodes;
import io.ngrid.node.collect.PackedMap;
import io.ngrid.node.collect.SequenceTree.Node;
import io.ngrid.node.state.queue.DeliveryRecord.Status;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The records of a queue's elements, by sequence. Those in flight are kept apart, so that the cost of using and listing leases does not
 * depend on the number of waiting elements. Only {@link #get} returns {@linkplain DeliveryRecord#isImplied implied} records. Immutable.
 */
record Records(
        PackedMap<DeliveryRecord> leases,
        PackedMap<DeliveryRecord> others,
        Reasons reasons,
        OptionIndex options,
        WaitIndex waits,
        JobIndex jobs)
        implements Iterable<Node<DeliveryRecord>> {
    private static final PackedMap<DeliveryRecord> EMPTY = new PackedMap<>(new RecordLayout());

    private static final List<DeliveryRecord> IMPLIED = IntStream.rangeClosed(0, OfferOptions.MAX_PRIORITY)
            .mapToObj(priority ->
                    DeliveryRecord.offered(0, 0).with(ElementOptions.of(priority, DeliveryRecord.NO_DEADLINE)))
            .toList();

    static final Records NONE =
            new Records(EMPTY, EMPTY, Reasons.NONE, OptionIndex.NONE, WaitIndex.NONE, JobIndex.NONE);

    int size() {
        return leases.size() + others.size();
    }

    boolean isEmpty() {
        return size() == 0;
    }

    long memoryBytes() {
        return leases.memoryBytes()
                + others.memoryBytes()
                + reasons.live().memoryBytes()
                + options.memoryBytes()
                + waits.memoryBytes()
                + jobs.memoryBytes();
    }

    /** The earliest deadline of a lease or delay; {@link DeliveryRecord#NO_DEADLINE} if there is none. */
    long earliestDeadline() {
        return Math.min(leases.aggregate(), others.aggregate());
    }

    @Nullable
    DeliveryRecord get(long sequence) {
        DeliveryRecord lease = leases.get(sequence);
        DeliveryRecord stored = lease != null ? lease : others.get(sequence);
        if (stored != null) {
            return stored;
        }
        int priority = options.priorityOf(sequence);
        return priority == OfferOptions.DEFAULT_PRIORITY ? null : IMPLIED.get(priority);
    }

    /** The first record at or after a sequence. */
    @Nullable
    Node<DeliveryRecord> ceiling(long sequence) {
        return firstDue(sequence, DeliveryRecord.NO_DEADLINE);
    }

    /** The first record at or after a sequence whose lease or delay ends by the given time. Skips the others in O(log n). */
    @Nullable
    Node<DeliveryRecord> firstDue(long sequence, long time) {
        return Nodes.lower(leases.ceiling(sequence, time), others.ceiling(sequence, time));
    }

    Iterator<Node<DeliveryRecord>> from(long sequence) {
        return Nodes.merged(leases.from(sequence), others.from(sequence));
    }

    @Override
    public Iterator<Node<DeliveryRecord>> iterator() {
        return from(0);
    }

    /** Replaces the current record of an element. Null stands for no record. */
    Records changed(long sequence, @Nullable DeliveryRecord before, @Nullable DeliveryRecord after) {
        return new Records(
                changed(leases, true, sequence, before, after),
                changed(others, false, sequence, before, after),
                reasons.changed(before, after),
                options.changed(sequence, before, after),
                waits.changed(sequence, before, after),
                jobs.changed(sequence, before, after));
    }

    private static PackedMap<DeliveryRecord> changed(
            PackedMap<DeliveryRecord> map,
            boolean inFlight,
            long sequence,
            @Nullable DeliveryRecord before,
            @Nullable DeliveryRecord after) {
        if (after != null && isStored(after, inFlight)) {
            return map.with(sequence, after);
        }
        return before != null && isStored(before, inFlight) ? map.without(sequence) : map;
    }

    private static boolean isStored(DeliveryRecord record, boolean inFlight) {
        return (record.status() == Status.IN_FLIGHT) == inFlight && !record.isImplied();
    }

    Records with(Reasons changed) {
        return new Records(leases, others, changed, options, waits, jobs);
    }

    Records with(OptionIndex changed) {
        return new Records(leases, others, reasons, changed, waits, jobs);
    }

    Records with(WaitIndex changed) {
        return new Records(leases, others, reasons, options, changed, jobs);
    }

    Records with(JobIndex changed) {
        return new Records(leases, others, reasons, options, waits, changed);
    }

    Records cleared() {
        return NONE.with(reasons.cleared());
    }

    Records editing(@Nullable Object editor) {
        return new Records(
                leases.editing(editor),
                others.editing(editor),
                reasons,
                options.editing(editor),
                waits,
                jobs.editing(editor));
    }
}
