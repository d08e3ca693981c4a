package io.ngrid.node.command;

import io.ngrid.api.OfferOptions;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The result of an executed operation. The session stores it until its floor passes the operation [S1]. */
public sealed interface Result {
    /**
     * Whether the result is small and references no elements, so that consecutive equal results can be stored and sent
     * as one.
     */
    default boolean isMergeable() {
        return switch (this) {
            case Flag _, Done _ -> true;
            case Received _, Polled _ -> elements().isEmpty();
            case MapCreated _,
                    Declared _,
                    Count _,
                    Touched _,
                    Offered _,
                    OfferedEach _,
                    Locked _,
                    Redriven _,
                    Step _,
                    Previous _,
                    Failed _ -> false;
        };
    }

    /** Whether a call that may block found no element or no room. */
    default boolean isNoOp() {
        return switch (this) {
            case Flag flag -> !flag.value();
            case Received _, Polled _ -> elements().isEmpty();
            case Offered offered -> offered.verdict() == Verdict.FULL;
            case Done _,
                    MapCreated _,
                    Declared _,
                    Count _,
                    Touched _,
                    OfferedEach _,
                    Locked _,
                    Redriven _,
                    Step _,
                    Previous _,
                    Failed _ -> false;
        };
    }

    /** The sequences of the elements that the result references. It is sent with one body for each. */
    default List<Long> elements() {
        if (this instanceof Polled polled) {
            return polled.sequences();
        }
        return this instanceof Received received ? received.sequences() : List.of();
    }

    /** The creation index of the queue that those elements belong to; 0 if the result references none. */
    default long elementQueue() {
        if (this instanceof Polled polled) {
            return polled.queue();
        }
        return this instanceof Received received ? received.queue() : 0;
    }

    record Done() implements Result {}

    /**
     * The map exists. At feature level 0 the result is {@link Done} instead, and the key level is 0.
     *
     * @param keyLevel the feature level for which its keys are encoded
     */
    record MapCreated(int keyLevel) implements Result {}

    /**
     * The cluster has recorded a declaration [Q57].
     *
     * @param index the index of its entry
     * @param changes describes the settings that it has changed, for display only; empty if there are none
     * @param refused why some of its edits cannot apply yet, for display only; empty if there are none
     * @param deferred why some wait for other sources, likewise
     */
    record Declared(long index, String changes, String refused, String deferred) implements Result {
        public Declared(long index, String changes) {
            this(index, changes, "", "");
        }

        /** Whether a repetition may apply further edits later. */
        public boolean isPartial() {
            return !refused.isEmpty() || !deferred.isEmpty();
        }
    }

    /** Whether the operation took effect. */
    record Flag(boolean value) implements Result {}

    /**
     * References to polled elements [S3]. Their bodies are retained until the session's floor passes the operation.
     *
     * @param queue creation index of the queue
     * @param sequences in order; empty if the queue was empty
     * @param orderingKeys from feature level 13, the hash of each element's ordering key, with which it can return to its queue [D7];
     *     empty if the queue had no keys
     * @param options from feature level 14, what else each element needs for that return; empty if none has any
     */
    record Polled(long queue, List<Long> sequences, List<Long> orderingKeys, List<Options> options) implements Result {

        /**
         * @param expires the log time at which the element's own time to live ends, or {@link Long#MAX_VALUE}
         * @param due from feature level 15, the log time from which the TTL of a delayed publication counts; otherwise 0
         * @param attempts for a dead letter, those in its original queue
         * @param size 0 unless it counts against a capacity in bytes
         * @param job the digest of its job ID, if any
         */
        public record Options(
                int priority,
                long expires,
                long due,
                boolean ttlExempt,
                int attempts,
                int size,
                @Nullable UUID job) {
            public static final Options NONE =
                    new Options(OfferOptions.DEFAULT_PRIORITY, Long.MAX_VALUE, 0, false, 0, 0, null);
        }

        /** Replaces the sequence of an element that has returned to its queue, so that the others keep their positions [D7]. */
        public static final long RETURNED = 0;

        public Polled(long queue, List<Long> sequences) {
            this(queue, sequences, List.of(), List.of());
        }
    }

    /**
     * References to leased elements. Their bodies are read as for {@link Polled}. A retried receive returns only the
     * deliveries that are still valid [Q9], possibly none.
     *
     * @param queue creation index of the queue
     * @param receipt the receipt that they share; 0 if there are none
     * @param sequences in order
     * @param attempts each element's number of deliveries, including this one
     */
    record Received(long queue, long receipt, List<Long> sequences, List<Long> attempts) implements Result {
        public static final Received NOTHING = new Received(0, 0, List.of(), List.of());

        /** The deliveries at the positions {@code [from, to)}. */
        public Received range(int from, int to) {
            return new Received(queue, receipt, sequences.subList(from, to), attempts.subList(from, to));
        }
    }

    /** The number of elements affected, or another number that the action defines. */
    record Count(long value) implements Result {}

    /** The result of {@link MapAction.Touch}, with the positions of the keys that are absent or have another version. */
    record Touched(List<Integer> missed) implements Result {}

    /**
     * The result of {@link QueueAction.OfferWith}.
     *
     * @param verdict any but {@link Verdict#CHANGED}, {@link Verdict#STALE} and {@link Verdict#LOCK_LOST}
     * @param sequence the sequence of the element, or of the one that it duplicates or keeps; otherwise 0
     */
    record Offered(Verdict verdict, long sequence) implements Result {}

    /** The result of {@link CompositeAction.OfferEach}: one for each offer, or none if they do not fit. */
    record OfferedEach(List<Offered> offers) implements Result {}

    /**
     * The result of {@link LockAction.Acquire}.
     *
     * @param token the fencing token; 0 if another holder has the lock
     * @param remainingNanos the time until the current lease expires, unless it is renewed
     */
    record Locked(long token, long remainingNanos) implements Result {}

    /**
     * A page of a redrive.
     *
     * @param count number of dead letters moved
     * @param next the sequence at which the next page begins, or {@link #END}
     * @param cutoff the cutoff for the next page
     */
    record Redriven(int count, long next, long cutoff) implements Result {
        /** There are no more dead letters, or the queue is full. */
        public static final long END = Long.MAX_VALUE;
    }

    /**
     * The result of an atomic step [Q19].
     *
     * @param position zero-based position of the failed condition for {@link Verdict#CHANGED}, or of the failed action
     *     for {@link Verdict#FULL} and {@link Verdict#STALE}; otherwise 0
     */
    record Step(Verdict verdict, int position) implements Result {}

    /** Whether an atomic step was applied, or why not. The codes are stored and sent, so never reuse one. */
    enum Verdict {
        /** All actions were applied. */
        DONE(1),
        /** A key has a different version. */
        CHANGED(2),
        /** A queue has no room. */
        FULL(3),
        /** A lease is no longer valid. */
        STALE(4),
        /** An offer has a remembered deduplication key. */
        DUPLICATE(5),
        /** A lock is not held with the given token. */
        LOCK_LOST(6),
        /** An element with the offer's job ID is waiting [Q62]. It fails no step. */
        KEPT(7),
        /** An ordering key has no room [Q63]. The call must not wait for a wake, because those report room in the queue. */
        KEY_FULL(8);

        private final int code;

        Verdict(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }
    }

    /**
     * The value before a put or removal. Equality compares the bytes.
     *
     * @param done whether the condition held; for a removal, also whether the key was present
     * @param value the previous value, or null
     * @param version its version; 0 if the key was absent
     */
    record Previous(boolean done, byte @Nullable [] value, long version) implements Result {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Previous previous
                    && done == previous.done
                    && version == previous.version
                    && Arrays.equals(value, previous.value);
        }

        @Override
        public int hashCode() {
            return 31 * (31 * Boolean.hashCode(done) + Arrays.hashCode(value)) + Long.hashCode(version);
        }
    }

    /** The state machine rejected the operation, which had no effect. The message is for display only. */
    record Failed(Reason reason, String message) implements Result {}

    /** Why an operation was rejected. The codes are stored and sent, so never reuse one. */
    enum Reason {
        /** No such queue or map. */
        UNKNOWN_NAME(1),
        /** The queue or map exists with conflicting settings. */
        OTHER_SETTINGS(2),
        /** A configured limit was reached. */
        STORAGE_FULL(3),
        /** The command is malformed or has invalid arguments. */
        BAD_COMMAND(4),
        /** The queue or map was deleted, and must be recreated explicitly. */
        DELETED(5),
        /** The queue or map is not empty. */
        NOT_EMPTY(6),
        /**
         * The queue does not allow the operation, such as an offer to a dead-letter queue or a delay that reaches the
         * TTL.
         */
        NOT_ALLOWED(7),
        /** The producer has moved on to a higher sequence, so the outcome of this one is unknown [Q18]. */
        SUPERSEDED(8),
        /** There are too many producers [Q18]. */
        TOO_MANY(9),
        /** The element does not exist, or its state or its destination does not allow the action. */
        WRONG_STATE(10),
        /** A durable subscription has no room for a publication [Q36]. */
        SUBSCRIPTION_FULL(11),
        /** A counter would overflow, or its value is not a number [Q51]. */
        ARITHMETIC(12),
        /** An ordering key of a durable subscription has no room for a publication [Q63]. */
        SUBSCRIPTION_KEY_FULL(13);

        private final int code;

        Reason(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }
    }
}
