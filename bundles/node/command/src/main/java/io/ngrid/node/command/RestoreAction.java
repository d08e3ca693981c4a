package io.ngrid.node.command;

import io.ngrid.node.command.ActionCodec.Opcode;
import io.ngrid.node.command.Footprint.Kind;
import java.util.List;

/** Actions that load saved state into a running cluster [Q22]. */
public sealed interface RestoreAction extends Action {
    /** Maximum number of elements, entries or producers in one action. */
    int MAX_ITEMS = 1_000;

    /** TTL marker: use the setting of the queue or map. */
    long DEFAULT_TTL = 0;

    /** TTL marker: never expire, regardless of that setting. */
    long NO_TTL = -1;

    /** Maximum relative time, 100 years, so that log time cannot overflow. */
    long MAX_NANOS = 100 * DeliveryAction.MAX_DELAY_NANOS;

    /**
     * Appends elements and dead letters, all or none. Never drops an element. Returns {@link Result.Flag}: false if
     * they do not fit.
     *
     * @param elements in their original order
     */
    record AddElements(String queue, List<SavedElement> elements) implements RestoreAction {
        @Override
        public long bytes() {
            return elements.stream().mapToLong(element -> element.body().length).sum();
        }

        @Override
        public Opcode opcode() {
            return Opcode.RESTORE_ELEMENTS;
        }

        @Override
        public int level() {
            return elements.stream().mapToInt(SavedElement::level).reduce(opcode().level, Math::max);
        }

        @Override
        public Footprint footprint(StateView state) {
            long letters = elements.stream()
                    .filter(element -> element.deadLetter() != null)
                    .count();
            long held = elements.stream().filter(SavedElement::isHeld).count();
            long plain = elements.stream().filter(SavedElement::isPlain).count();
            return Footprint.ofBodies(
                            queue, elements.stream().map(SavedElement::body).toList())
                    .adding(queue, Kind.DEAD_LETTER, letters)
                    .adding(queue, Kind.DELAY, held - letters)
                    .adding(queue, Kind.HISTORY, elements.size() - held - plain);
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.varint(elements.size());
            elements.forEach(element -> element.encode(out));
        }
    }

    /** Puts entries, each with its own TTL. Returns {@link Result.Done}. */
    record PutEntries(String map, List<SavedEntry> entries) implements RestoreAction {
        /** The same entries with the map's default TTL. */
        public Action withoutTtl() {
            return new MapAction.PutAll(
                    map,
                    entries.stream().map(SavedEntry::key).toList(),
                    entries.stream().map(SavedEntry::value).toList());
        }

        @Override
        public long bytes() {
            return withoutTtl().bytes();
        }

        @Override
        public Opcode opcode() {
            return Opcode.RESTORE_ENTRIES;
        }

        @Override
        public Footprint footprint(StateView state) {
            return withoutTtl().footprint(state);
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(map);
            out.varint(entries.size());
            entries.forEach(entry -> entry.encode(out));
        }
    }

    /**
     * Advances producers to their saved sequences, all or none. A sequence never decreases. Returns
     * {@link Result.Done}.
     */
    record MergeProducers(List<SavedProducer> producers) implements RestoreAction {
        @Override
        public long bytes() {
            return producers.stream()
                    .mapToLong(producer -> producer.name().length())
                    .sum();
        }

        @Override
        public Opcode opcode() {
            return Opcode.RESTORE_PRODUCERS;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.DISK;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.varint(producers.size());
            producers.forEach(producer -> producer.encode(out));
        }
    }

    /** Makes all later sequences at least as high as a floor, and all later fencing tokens higher [M11]. Returns {@link Result.Done}. */
    record RaiseNumbers(long floor) implements RestoreAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.RAISE_NUMBERS;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.varint(floor);
        }
    }

    /** Throws an {@link IllegalArgumentException} unless a value is within an inclusive range. */
    static void checkRange(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + " = " + value + "; allowed: " + min + " to " + max);
        }
    }

    /** Remembers deduplication keys, oldest first. Returns {@link Result.Done}. */
    record AddKeys(String queue, List<SavedKey> keys) implements RestoreAction {
        @Override
        public long bytes() {
            return 24L * keys.size();
        }

        @Override
        public Opcode opcode() {
            return Opcode.RESTORE_KEYS;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.DISK.adding(queue, Kind.DEDUP_KEY, keys.size());
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.varint(keys.size());
            for (SavedKey key : keys) {
                out.uuid(key.digest());
                out.varint(key.ageNanos());
            }
        }
    }
}
