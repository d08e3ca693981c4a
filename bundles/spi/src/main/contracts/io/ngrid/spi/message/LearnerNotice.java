package io.ngrid.spi.message;

import io.ngrid.spi.Member;

/**
 * LEARNER_NOTICE: what a learner is doing [M12] [M13]. Other nodes repeat only {@link Kind#CLOSED}.
 *
 * @param learner the learner
 * @param start the number of starts on its storage, which distinguishes its runs
 * @param kind what it is doing
 */
public record LearnerNotice(Member learner, long start, Kind kind) implements Message {
    /** What a learner is doing. */
    public enum Kind {
        /** It takes part in replication. */
        RUNNING(1),
        /** The state exceeds its memory, so it accepts no entries on this connection. */
        TOO_SMALL(2),
        /** It accepts only a snapshot of the current state, because the log may lead through a larger one. */
        NEEDS_SNAPSHOT(3),
        /** It is closing normally. */
        CLOSED(4),
        /** It has no cluster, and its peers name only one other node, whose cluster it wants to join [M2]. */
        JOINING(5);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        /**
         * The code in a frame.
         *
         * @return the code
         */
        public int code() {
            return code;
        }

        /**
         * Finds a kind.
         *
         * @param code its code
         * @return the kind
         * @throws IllegalArgumentException if the code is unknown
         */
        public static Kind of(int code) {
            for (Kind kind : values()) {
                if (kind.code == code) {
                    return kind;
                }
            }
            throw new IllegalArgumentException("unknown kind of learner notice " + code);
        }
    }
}
