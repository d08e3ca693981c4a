package io.ngrid.node.state.queue;

import io.ngrid.node.collect.PackedMap;
import io.ngrid.node.collect.RowLayout;
import io.ngrid.node.collect.SequenceTree.Aggregator;
import io.ngrid.node.collect.SequenceTree.Node;
import io.vavr.collection.HashMap;
import io.vavr.collection.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds the elements of a queue by the digest of their job ID [Q62]. Derived from the records; immutable.
 *
 * @param current the current element of each job, by the upper half of the digest
 * @param colliding the current elements whose upper half was taken when they were added. Equality disregards where an element is
 * @param superseded the number of superseded leases of each job
 */
record JobIndex(PackedMap<Entry> current, Map<UUID, Long> colliding, Map<UUID, Integer> superseded) {
    static final JobIndex NONE = new JobIndex(new PackedMap<>(new Layout()), HashMap.empty(), HashMap.empty());

    private static final int MAP_ENTRY_BYTES = 120;

    record Entry(long lowerHalf, long sequence) {
        private boolean isOf(UUID job) {
            return lowerHalf == job.getLeastSignificantBits();
        }
    }

    /** The sequence of a job's current element, or 0. */
    long sequenceOf(UUID job) {
        Entry entry = current.get(job.getMostSignificantBits());
        return entry != null && entry.isOf(job) ? entry.sequence : colliding.getOrElse(job, 0L);
    }

    long memoryBytes() {
        return current.memoryBytes() + MAP_ENTRY_BYTES * ((long) colliding.size() + superseded.size());
    }

    /** Accounts for a change of a record. */
    JobIndex changed(long sequence, @Nullable DeliveryRecord before, @Nullable DeliveryRecord after) {
        DeliveryRecord any = after == null ? before : after;
        UUID job =
                any == null || any.deadLetter() != null ? null : any.options().job();
        if (job == null || (before != null && after != null && before.isSuperseded() == after.isSuperseded())) {
            return this;
        }
        JobIndex rest = before == null ? this : before.isSuperseded() ? withLeases(job, -1) : without(job);
        return after == null ? rest : after.isSuperseded() ? rest.withLeases(job, 1) : rest.with(job, sequence);
    }

    private JobIndex with(UUID job, long sequence) {
        Entry entry = current.get(job.getMostSignificantBits());
        if ((entry != null && entry.isOf(job)) || colliding.containsKey(job)) {
            throw new IllegalStateException("element " + sequence + " has the job ID of element " + sequenceOf(job));
        }
        return entry == null
                ? new JobIndex(
                        current.with(job.getMostSignificantBits(), new Entry(job.getLeastSignificantBits(), sequence)),
                        colliding,
                        superseded)
                : new JobIndex(current, colliding.put(job, sequence), superseded);
    }

    private JobIndex without(UUID job) {
        return colliding.containsKey(job)
                ? new JobIndex(current, colliding.remove(job), superseded)
                : new JobIndex(current.without(job.getMostSignificantBits()), colliding, superseded);
    }

    private JobIndex withLeases(UUID job, int more) {
        int count = superseded.getOrElse(job, 0) + more;
        return new JobIndex(current, colliding, count == 0 ? superseded.remove(job) : superseded.put(job, count));
    }

    /** See {@link io.ngrid.node.collect.SequenceTree#editing}. */
    @SuppressWarnings("ReferenceEquality") // an equal index may still have an editor
    JobIndex editing(@Nullable Object editor) {
        return this == NONE ? this : new JobIndex(current.editing(editor), colliding, superseded);
    }

    private Map<UUID, Long> all() {
        Map<UUID, Long> all = colliding;
        for (Node<Entry> node : current) {
            all = all.put(new UUID(node.key, node.value.lowerHalf), node.value.sequence);
        }
        return all;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof JobIndex that && all().equals(that.all()) && superseded.equals(that.superseded);
    }

    @Override
    public int hashCode() {
        return Objects.hash(all(), superseded);
    }

    private static final class Layout implements RowLayout<Entry> {
        @Override
        public Aggregator<Entry> aggregator() {
            return Aggregator.sum(_ -> 0);
        }

        @Override
        public int fields() {
            return 2;
        }

        @Override
        public void write(Entry entry, Writer row) {
            row.number(entry.lowerHalf);
            row.number(entry.sequence);
        }

        @Override
        public Entry read(long primary, long secondary, Reader row) {
            return new Entry(row.number(), row.number());
        }

        @Override
        public long bytes(Entry entry) {
            return 32;
        }

        @Override
        public int maxRecent() {
            return PackedMap.MAX_RECENT_IF_SCATTERED;
        }
    }
}
