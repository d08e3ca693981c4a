package io.ngrid.node.rpc;

import io.ngrid.node.command.Answer;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Result;
import java.util.List;
import java.util.UUID;

/** The body of a CLIENT_RESPONSE, sent by the leader to a node's proxy. */
public sealed interface Response {
    /** The session is open. */
    record Opened(UUID session) implements Response {}

    /**
     * An operation was executed and is on W disks.
     *
     * @param bodies the bodies of the elements in the result, in order, except those sent in earlier {@link Part}s
     */
    record Executed(UUID session, long sequence, Result result, List<byte[]> bodies) implements Response {}

    /**
     * Consecutive operations were executed and are on W disks. Requires feature level 3.
     *
     * @param first the sequence of the first operation
     * @param results run-length encoded; none of them refers to elements
     */
    record Results(UUID session, long first, List<Outcome.Part> results) implements Response {}

    /**
     * Some bodies of a result that is too large for one response. An {@link Executed} with the last bodies follows on
     * the same connection.
     *
     * @param from the position of the first of these bodies in the result
     */
    record Part(UUID session, long sequence, int from, List<byte[]> bodies) implements Response {}

    /** No reachable member can read these elements of a result. The proxy returns them, and then gets the others [D7]. Requires feature level 13. */
    record Unreadable(UUID session, long sequence, List<Long> elements) implements Response {}

    /** A poll was served as a read and found the queue empty. Valid only if the poll was sent exactly once [L1]. */
    record ReadEmpty(UUID session, long sequence) implements Response {}

    /** The outcome is unknown, because the operation was already settled or its result cannot be sent. */
    record Settled(UUID session, long sequence) implements Response {}

    /**
     * Not executed, because a lower sequence is missing. The proxy resends from there.
     *
     * @param from the first missing sequence
     */
    record Gap(UUID session, long sequence, long from) implements Response {}

    /** The cluster does not know the session. The outcome is unknown, and the proxy must open a new session [S2]. */
    record SessionUnknown(UUID session, long sequence) implements Response {}

    /**
     * This attempt was neither appended to the log nor replicated [S4].
     *
     * @param message a human-readable sentence
     */
    record NotExecuted(UUID session, long sequence, RejectReason reason, String message) implements Response {}

    /**
     * The answer to a read.
     *
     * @param read the ID that the proxy has assigned to the read
     * @param bodies the bodies of {@link Answer.WithBodies}, in order; otherwise empty
     * @param index every write acknowledged before the read arrived is at or below this index [L1]; 0 if not reported,
     *     as by earlier versions
     */
    record Answered(long read, Answer answer, List<byte[]> bodies, long index) implements Response {
        /** An answer without an index. */
        public Answered(long read, Answer answer, List<byte[]> bodies) {
            this(read, answer, bodies, 0);
        }
    }

    /**
     * A read was rejected.
     *
     * @param read the ID that the proxy has assigned to the read
     * @param message a human-readable sentence
     */
    record NotAnswered(long read, RejectReason reason, String message) implements Response {}

    /**
     * Allows one waiting caller to propose its operation again [S5].
     *
     * @param room as in {@link Request.Interest}
     * @param wake the number of this wake
     */
    record Wake(String queue, boolean room, long wake) implements Response {}

    /** The reason for rejecting an attempt. The codes are part of the wire format; never reuse one. */
    enum RejectReason {
        /** The node is not the leader, or is not ready yet. */
        NOT_LEADER(1),
        /** Fewer than W voters are reachable from the leader [E5]. */
        NO_QUORUM(2),
        /** Too many operations are pending [R7]. */
        OVERLOADED(3),
        /** The node is stopping. */
        CLOSED(4),
        /** The leader's disk is full or nearly full [D3]. */
        STORAGE_FULL(5);

        private final int code;

        RejectReason(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }
    }
}
