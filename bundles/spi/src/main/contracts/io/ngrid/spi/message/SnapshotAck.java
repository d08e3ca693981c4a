package io.ngrid.spi.message;

import io.ngrid.spi.LogPosition;

/**
 * SNAPSHOT_ACK: the response to a SNAPSHOT_CHUNK [C1].
 *
 * @param epoch the request's epoch
 * @param snapshot the request's snapshot
 * @param position the next offset expected; everything before it has been written
 * @param outcome the state of the transfer
 */
public record SnapshotAck(long epoch, LogPosition snapshot, long position, Outcome outcome) implements Message {
    /** The state of a snapshot transfer. */
    public enum Outcome {
        /** The receiver expects the chunk at the given position. */
        WANTED(0),
        /** The receiver cannot accept the snapshot now, for example for lack of space. Retry later from the start. */
        FAILED(2),
        /** The received data is corrupt, so the sender should verify its files [D2]. Retry from the start. */
        DAMAGED(3);

        private final int code;

        Outcome(int code) {
            this.code = code;
        }

        /**
         * The wire code.
         *
         * @return the code
         */
        public int code() {
            return code;
        }

        /**
         * Looks up an outcome by its code.
         *
         * @param code the code
         * @return the outcome
         * @throws IllegalArgumentException if the code is unknown
         */
        public static Outcome of(int code) {
            for (Outcome outcome : values()) {
                if (outcome.code == code) {
                    return outcome;
                }
            }
            throw new IllegalArgumentException("unknown snapshot outcome code " + code);
        }
    }
}
