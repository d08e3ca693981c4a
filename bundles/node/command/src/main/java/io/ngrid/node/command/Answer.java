package io.ngrid.node.command;

import io.ngrid.api.ElementState;
import io.ngrid.api.QueueSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response to a {@link Query}. */
public sealed interface Answer {
    /** The size of the map keys and values that it contains. */
    default long valueBytes() {
        return switch (this) {
            case Value(byte[] value, long _) -> value == null ? 0 : value.length;
            case Page page -> Action.totalBytes(page.keys()) + Action.totalBytes(page.values());
            case Count _, Elements _, Listing _, Queue _, Deliveries _, DeadLetters _, Failed _ -> 0;
        };
    }

    record Count(long value) implements Answer {}

    /** An answer to which the responder adds the bodies of elements. */
    sealed interface WithBodies extends Answer {
        /** The creation index of the queue. */
        long queue();

        List<Long> sequences();

        /** The answer for the first elements only, if their bodies fill the response. */
        WithBodies first(int count);
    }

    /**
     * References to elements. The responder reads their bodies from the body store.
     *
     * @param queue creation index of the queue
     * @param sequences the elements' sequences, in order
     */
    record Elements(long queue, List<Long> sequences) implements WithBodies {
        @Override
        public Elements first(int count) {
            return new Elements(queue, sequences.subList(0, count));
        }
    }

    /**
     * A page of elements with their delivery state. It can be short or empty although more follow.
     *
     * @param next the sequence at which to continue, or {@link #END}
     */
    record Listing(long queue, List<Item> items, long next) implements WithBodies {
        public static final long END = Long.MAX_VALUE;

        @Override
        public List<Long> sequences() {
            return items.stream().map(Item::sequence).toList();
        }

        @Override
        public Listing first(int count) {
            return count == items.size()
                    ? this
                    : new Listing(
                            queue, items.subList(0, count), items.get(count).sequence());
        }
    }

    /**
     * An element of a {@link Listing}.
     *
     * @param ageNanos the time since it was offered or dead-lettered; -1 if unknown
     * @param remainingNanos the remaining delay or lease; -1 if it has neither
     * @param reason null unless it is a dead letter
     * @param lastError empty if there is none, if it is a dead letter, and below feature level 10
     * @param blockedBy the first element of its ordering key if it is blocked; otherwise, and below feature level 10, 0
     */
    record Item(
            long sequence,
            ElementState state,
            int attempts,
            long ageNanos,
            long remainingNanos,
            @Nullable String node,
            @Nullable String reason,
            String lastError,
            long blockedBy) {
        /** Without a last error or a blocker. */
        public Item(
                long sequence,
                ElementState state,
                int attempts,
                long ageNanos,
                long remainingNanos,
                @Nullable String node,
                @Nullable String reason) {
            this(sequence, state, attempts, ageNanos, remainingNanos, node, reason, "", 0);
        }

        /** Whether it waits for its ordering key. All releases report such an element as delayed without a remaining time. */
        public boolean isBlocked() {
            return state == ElementState.DELAYED && remainingNanos < 0;
        }
    }

    record Queue(QueueSettings settings, long size) implements Answer {}

    /**
     * Delivery statistics of a queue [Q20]. Times are relative to the log time of the last entry.
     *
     * @param deadLetters name of its dead-letter queue; empty if it is one itself
     * @param oldestNanos the longest time for which an element has been due, or 0; accurate to a thousandth of the ages in the queue
     * @param leases the {@value #MAX_LEASES} leases at most that expire first
     */
    record Deliveries(String deadLetters, QueueCounts counts, long oldestNanos, List<Lease> leases) implements Answer {
        public static final int MAX_LEASES = 100;
    }

    /**
     * An in-flight delivery.
     *
     * @param node the consumer's node
     * @param attempts number of deliveries so far
     * @param remainingNanos remaining time of the lease
     */
    record Lease(long sequence, String node, int attempts, long remainingNanos) {}

    record DeadLetters(List<DeadLetter> letters) implements Answer {}

    /**
     * The metadata of a dead letter.
     *
     * @param sequence its sequence, the same as in its source queue
     * @param attempts number of deliveries from the source queue
     * @param node the node that received it last; empty if none did
     * @param ageNanos time since it was dead-lettered
     */
    record DeadLetter(long sequence, int attempts, String reason, String node, long ageNanos) {}

    /** The value of a key. If the key is absent, the value is null and the version is 0. */
    record Value(byte @Nullable [] value, long version) implements Answer {}

    /** Map entries, as parallel lists. */
    record Page(List<byte[]> keys, List<byte[]> values, List<Long> versions) implements Answer {}

    /** The query was rejected. The message is for display only. */
    record Failed(Result.Reason reason, String message) implements Answer {}
}
