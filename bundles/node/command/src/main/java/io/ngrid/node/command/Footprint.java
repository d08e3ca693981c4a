package io.ngrid.node.command;

import io.vavr.collection.HashMap;
import io.vavr.collection.List;
import io.vavr.collection.Map;

/**
 * The bounded resources that an action uses.
 *
 * @param disk whether it stores new data, and is therefore rejected while the disk is full [D3]
 * @param entries growth in bytes of each map entry that it writes or removes
 * @param uses what it adds to queues [Q33], in no particular order
 * @param acks the deliveries that it acknowledges, in no particular order
 */
public record Footprint(boolean disk, Map<Entry, Long> entries, List<Use> uses, List<DeliveryRef> acks) {
    static final Footprint NONE = new Footprint(false, HashMap.empty(), List.empty(), List.empty());
    static final Footprint DISK = new Footprint(true, HashMap.empty(), List.empty(), List.empty());

    /** A key of a map. */
    public record Entry(String map, ByteKey key) {}

    /** The kinds of items that an action adds to a queue. */
    public enum Kind {
        /** A new element. The next six kinds count in addition to it. */
        ELEMENT,
        /** The element has a delay. */
        DELAY,
        /** The element may have an ordering key. */
        ORDERING_KEY,
        /** The element may have a priority or its own time to live. */
        OPTIONS,
        /** The element may have a job ID. */
        JOB,
        /** The element is restored with its attempts or its time to live. */
        HISTORY,
        /** The element is restored or sent as a dead letter. */
        DEAD_LETTER,
        DEDUP_KEY,
        /** A ready element is leased, unless it is a dead letter. */
        LEASE,
        /** A polled element becomes a dead letter. It has already left its queue, so a rejection would lose it [Q15]. */
        POLLED_DEAD_LETTER,
        /** A dead letter returns to its queue. */
        REDRIVE
    }

    /** An upper bound on the number of items of one kind that an action adds to a queue. */
    public record Use(String queue, Kind kind, long count) {}

    static Footprint ofEntries(
            StateView state, String map, java.util.List<byte[]> keys, java.util.List<byte[]> values) {
        Map<Entry, Long> entries = HashMap.empty();
        for (int i = 0; i < Math.min(keys.size(), values.size()); i++) {
            entries = entries.put(
                    new Entry(map, new ByteKey(keys.get(i))), state.growth(map, keys.get(i), values.get(i)));
        }
        return new Footprint(true, entries, List.empty(), List.empty());
    }

    static Footprint ofUnchangedSize(String map, byte[] key) {
        return new Footprint(true, HashMap.of(new Entry(map, new ByteKey(key)), 0L), List.empty(), List.empty());
    }

    static Footprint ofRemoval(StateView state, String map, byte[] key) {
        return new Footprint(
                false,
                HashMap.of(new Entry(map, new ByteKey(key)), -state.memory(map, key)),
                List.empty(),
                List.empty());
    }

    static Footprint ofAck(DeliveryRef delivery) {
        return new Footprint(false, HashMap.empty(), List.empty(), List.of(delivery));
    }

    /** Appends elements whose bodies may contain options. */
    static Footprint ofBodies(String queue, java.util.List<byte[]> bodies) {
        long ordered = 0;
        long withOptions = 0;
        long jobs = 0;
        for (byte[] body : bodies) {
            ordered += Envelope.announcesOrderingKey(Slice.of(body)) ? 1 : 0;
            withOptions += Envelope.announcesPriorityOrTtl(Slice.of(body)) ? 1 : 0;
            jobs += Envelope.announcesJob(Slice.of(body)) ? 1 : 0;
        }
        return DISK.adding(queue, Kind.ELEMENT, bodies.size())
                .adding(queue, Kind.ORDERING_KEY, ordered)
                .adding(queue, Kind.OPTIONS, withOptions)
                .adding(queue, Kind.JOB, jobs);
    }

    /** Appends one element whose body may contain options. */
    static Footprint ofBody(String queue, Slice body) {
        return DISK.adding(queue, Kind.ELEMENT, 1)
                .adding(queue, Kind.ORDERING_KEY, Envelope.announcesOrderingKey(body) ? 1 : 0)
                .adding(queue, Kind.OPTIONS, Envelope.announcesPriorityOrTtl(body) ? 1 : 0)
                .adding(queue, Kind.JOB, Envelope.announcesJob(body) ? 1 : 0);
    }

    Footprint adding(String queue, Kind kind, long count) {
        return count <= 0 ? this : new Footprint(disk, entries, uses.prepend(new Use(queue, kind, count)), acks);
    }

    /** Adds a later part of the same action. Only the last write of a key counts. */
    Footprint plus(Footprint later) {
        return new Footprint(
                disk || later.disk,
                entries.merge(later.entries, (first, last) -> last),
                uses.prependAll(later.uses),
                acks.prependAll(later.acks));
    }

    /** The change of the estimated memory of all maps. */
    public long mapBytes() {
        return entries.values().foldLeft(0L, Long::sum);
    }

    /** The number of items of one kind in all queues. */
    public long count(Kind kind) {
        return uses.foldLeft(0L, (sum, use) -> use.kind == kind ? sum + use.count : sum);
    }
}
