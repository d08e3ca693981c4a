package io.ngrid.node.command;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What an executed operation answered; kept in the session until its floor passes [S1]. */
public sealed interface Result {
    /** Whether it refers to nothing and costs next to nothing, so that many in a row are kept and sent as one. */
    default boolean isShort() {
        return this instanceof Flag
                || this instanceof Done
                || (this instanceof Polled || this instanceof Received)
                        && elements().isEmpty();
    }

    /** Whether a call that may wait got nothing: no element, or no room. */
    default boolean isVain() {
        return this instanceof Flag flag
                ? !flag.value()
                : (this instanceof Polled || this instanceof Received)
                        && elements().isEmpty();
    }

    /**
     * The elements that it refers to.
     *
     * @return their sequences; whoever gets the result gets as many bodies
     */
    default List<Long> elements() {
        if (this instanceof Polled polled) {
            return polled.sequences();
        }
        return this instanceof Received received ? received.sequences() : List.of();
    }

    /**
     * The queue that its elements are of.
     *
     * @return the queue's creation index, 0 if it refers to no elements
     */
    default long queueOfElements() {
        if (this instanceof Polled polled) {
            return polled.queue();
        }
        return this instanceof Received received ? received.queue() : 0;
    }

    /** Done. */
    record Done() implements Result {}

    /**
     * There is such a map. Answered from feature level 1 on; below it is {@link Done}, and the level of the keys the first.
     *
     * @param keyLevel the feature level for which its keys are encoded
     */
    record MapCreated(int keyLevel) implements Result {}

    /**
     * Done or not.
     *
     * @param value whether it was done
     */
    record Flag(boolean value) implements Result {}

    /**
     * Elements taken, by reference [S3]; their bodies stay until the session's floor passes.
     *
     * @param queue creation index of the queue
     * @param sequences the elements' sequences in their order; empty if the queue was empty
     */
    record Polled(long queue, List<Long> sequences) implements Result {}

    /**
     * Elements handed out, by reference; their bodies are read as those of {@link Polled}. A repeated receive gets the same without
     * those that are no longer valid [Q9], so the list may be empty.
     *
     * @param queue creation index of the queue
     * @param receipt the receipt that all of them have, 0 if there are none
     * @param sequences the elements' sequences in their order
     * @param attempts how often each has been handed out, this time included
     */
    record Received(long queue, long receipt, List<Long> sequences, List<Long> attempts) implements Result {
        /** Nothing was ready. */
        public static final Received NOTHING = new Received(0, 0, List.of(), List.of());
    }

    /**
     * How many.
     *
     * @param value the number
     */
    record Count(long value) implements Result {}

    /**
     * A page of a redrive.
     *
     * @param count how many dead letters it has moved
     * @param next the sequence at which the next page begins, or {@link #END}
     * @param cutoff the cutoff for the next page
     */
    record Redriven(int count, long next, long cutoff) implements Result {
        /** There are no more dead letters, or the queue is full. */
        public static final long END = Long.MAX_VALUE;
    }

    /**
     * What a step of several parts came to [Q19].
     *
     * @param verdict whether it happened, or why nothing did
     * @param position for {@link Verdict#CHANGED}: the condition, counted from 0; for {@link Verdict#FULL} and {@link Verdict#STALE}:
     *     the step; otherwise 0
     */
    record Step(Verdict verdict, int position) implements Result {}

    /** What became of a step of several parts. The code is stored and sent; never reuse one. */
    enum Verdict {
        /** All of it happened. */
        DONE(1),
        /** A key has another version. */
        CHANGED(2),
        /** A queue has no room. */
        FULL(3),
        /** A delivery is not valid. */
        STALE(4);

        private final int code;

        Verdict(int code) {
            this.code = code;
        }

        /**
         * The stored code.
         *
         * @return the code
         */
        public int code() {
            return code;
        }
    }

    /**
     * The value before a put or removal. Equal when the bytes are.
     *
     * @param done whether the condition held; for a removal, whether there was a value to remove
     * @param value the value before, or null
     * @param version its version, 0 if absent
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

    /**
     * Refused by the state, without effect.
     *
     * @param reason why
     * @param message one sentence for people
     */
    record Failed(Reason reason, String message) implements Result {}

    /** Why an operation was refused. The code is stored and sent; never reuse one. */
    enum Reason {
        /** No such queue or map. */
        UNKNOWN_NAME(1),
        /** It exists with other settings. */
        OTHER_SETTINGS(2),
        /** A configured bound. */
        STORAGE_FULL(3),
        /** The command cannot be understood. */
        BAD_COMMAND(4),
        /** It was deleted; only an explicit creation brings it back. */
        DELETED(5),
        /** It still holds something. */
        NOT_EMPTY(6),
        /** The queue does not take this: a dead-letter queue takes no offers, a delay is not below the time to live. */
        NOT_ALLOWED(7),
        /** A producer has gone on to a higher sequence, so nobody knows what became of this one [Q18]. */
        SUPERSEDED(8),
        /** There are too many producers [Q18]. */
        TOO_MANY(9);

        private final int code;

        Reason(int code) {
            this.code = code;
        }

        /**
         * The stored code.
         *
         * @return the code
         */
        public int code() {
            return code;
        }
    }
}
