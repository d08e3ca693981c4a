package io.ngrid.node.command;

import io.ngrid.api.ElementState;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A read of the replicated state. The response is an {@link Answer}. */
public sealed interface Query {
    /** The size of the key that it carries, or 0. */
    default long bytes() {
        return 0;
    }

    /** Whether the answer contains ages or remaining times, and so depends on when it is evaluated. */
    default boolean isTimeDependent() {
        return switch (this) {
            case OnMap _,
                    QueueSize _,
                    Drainable _,
                    Browse _,
                    Head _,
                    BrowseFrom _,
                    BrowseAfter _,
                    Paused _,
                    QueueInfo _,
                    StackTrace _,
                    Remembers _,
                    Sequences _ -> false;
            case Deliveries _, DeadLetters _, Listing _, Delayed _, Chosen _, Job _ -> true;
        };
    }

    /** A read of one queue. */
    sealed interface OnQueue extends Query {
        String queue();
    }

    /** A read of one map. */
    sealed interface OnMap extends Query {
        String map();
    }

    /** The number of ready elements, as an {@link Answer.Count}. */
    record QueueSize(String queue) implements OnQueue {}

    /** The number of elements that are ready or wait for their ordering key, as an {@link Answer.Count}. Requires feature level 10. */
    record Drainable(String queue) implements OnQueue {}

    /** Up to {@code max} elements at an offset from the head, without removing them, as {@link Answer.Elements}. */
    record Browse(String queue, long offset, int max) implements OnQueue {}

    /** The element that is delivered next, which depends on the turns of a fair queue [Q58], as {@link Answer.Elements}. Requires feature level 15. */
    record Head(String queue) implements OnQueue {}

    /** Up to {@code max} elements starting at a sequence, as {@link Answer.Elements}. Used by iterators. */
    record BrowseFrom(String queue, long sequence, int max) implements OnQueue {}

    /**
     * Up to {@code max} elements that follow one with this priority and sequence in delivery order [Q38], as {@link Answer.Elements}.
     * Requires feature level 10.
     */
    record BrowseAfter(String queue, int priority, long sequence, int max) implements OnQueue {}

    /** Whether a queue is paused, as an {@link Answer.Count} of 1 or 0. Requires feature level 7. */
    record Paused(String queue) implements OnQueue {}

    /** The settings and size of a queue, as an {@link Answer.Queue}. */
    record QueueInfo(String queue) implements OnQueue {}

    /** The delivery statistics of a queue, as {@link Answer.Deliveries}. Requires feature level 4. */
    record Deliveries(String queue) implements OnQueue {}

    /**
     * The metadata of up to {@code max} dead letters starting at a sequence, as {@link Answer.DeadLetters}. Requires
     * feature level 4.
     *
     * @param queue name of the dead-letter queue
     */
    record DeadLetters(String queue, long sequence, int max) implements OnQueue {}

    /**
     * Up to {@code max} elements in a state, starting at a sequence, as an {@link Answer.Listing}. Requires feature level 7.
     *
     * @param state null for the one element with this sequence, in any state
     */
    record Listing(String queue, @Nullable ElementState state, long sequence, int max) implements OnQueue {}

    /**
     * Like a {@link Listing} of the delayed elements, for one kind of them. Requires feature level 10.
     *
     * @param blocked true for those that wait for their ordering key, false for the others
     */
    record Delayed(String queue, boolean blocked, long sequence, int max) implements OnQueue {}

    /**
     * Those of the given elements that could be leased now, in the same order, as an {@link Answer.Listing} [Q42]. Requires feature level 10.
     * While the queue's rate grants nothing, the listing is empty, and its {@code next} is the wait for the next grant in nanoseconds [Q56].
     *
     * @param created the creation index of the queue to which the sequences belong
     */
    record Chosen(String queue, long created, List<Long> sequences) implements OnQueue {
        @Override
        public long bytes() {
            return (long) Long.BYTES * sequences.size();
        }
    }

    /**
     * The stack trace of a dead letter in UTF-8, as an {@link Answer.Value} [Q32]. The value is null if there is no such trace or element. Requires
     * feature level 14.
     *
     * @param queue the source queue or the dead-letter queue
     */
    record StackTrace(String queue, long sequence) implements OnQueue {}

    /** The current element with a job ID, as an {@link Answer.Listing} [Q62]. Requires feature level 16. */
    record Job(String queue, UUID job) implements OnQueue {}

    /** Whether a queue or topic remembers a deduplication key, as an {@link Answer.Count} of 1 or 0. Requires feature level 16. */
    record Remembers(String queue, UUID key) implements OnQueue {}

    /**
     * The sequences of up to {@link #PAGE} ready elements in delivery order, without their bodies. The answer is an {@link Answer.Value} whose
     * version is the queue's creation index. Requires feature level 16.
     */
    record Sequences(String queue, long offset) implements OnQueue {
        public static final int PAGE = 4_096;

        public static Answer answer(long created, List<Long> sequences) {
            return new Answer.Value(ByteWriter.encode(out -> out.longs(sequences)), created);
        }

        public static List<Long> in(Answer.Value answer) {
            return new ByteReader(Objects.requireNonNull(answer.value())).longs();
        }
    }

    /** The value of a key, as an {@link Answer.Value}. */
    record Get(String map, byte[] key) implements OnMap {
        @Override
        public long bytes() {
            return key.length;
        }
    }

    /** The number of entries, as an {@link Answer.Count}. */
    record MapSize(String map) implements OnMap {}

    /**
     * All entries of a small map, as an {@link Answer.Page}. For any other, an {@link Answer.Count} of the index from which a replica can
     * answer instead, because it has every write that this read has seen. Requires feature level 15.
     */
    record SmallMap(String map) implements OnMap {
        /** The largest size of the keys, values and versions of a small map. */
        public static final int MAX_BYTES = 4 << 10;
    }

    /**
     * Up to {@code max} entries ordered by key bytes, as an {@link Answer.Page}.
     *
     * @param after last key of the previous page, or null for the first page
     */
    record MapPage(String map, byte @Nullable [] after, int max) implements OnMap {
        /** A page ends with the entry that brings its keys and values to this size. Iterators of all releases take a smaller page for the last. */
        public static final int FULL_BYTES = 1 << 20;

        @Override
        public long bytes() {
            return after == null ? 0 : after.length;
        }
    }
}
