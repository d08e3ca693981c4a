package io.ngrid.node.rpc;

import io.ngrid.node.command.Answer;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Result;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32C;

/** The body of a CLIENT_RESPONSE, sent by the leader to a node's proxy. */
public sealed interface Response {
    /** The session is open. */
    record Opened(UUID session) implements Response {}

    /**
     * An operation was executed and is on W disks.
     *
     * @param bodies the bodies of the elements in the result, in order, except those sent in earlier {@link Part}s
     */
    record Executed(UUID session, long sequence, Result result, List<byte[]> bodies) implements OfElements {
        @Override
        public Executed with(List<byte[]> others) {
            return new Executed(session, sequence, result, others);
        }
    }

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
    record Part(UUID session, long sequence, int from, List<byte[]> bodies) implements OfElements {
        @Override
        public Part with(List<byte[]> others) {
            return new Part(session, sequence, from, others);
        }
    }

    /**
     * An {@link Executed} or a {@link Part} whose bodies the receiver reads from its own replica [R9]. Only for a node that supports
     * feature level 14.
     *
     * @param response the response, without bodies
     * @param queue the creation index of the queue
     * @param elements the sequences of the bodies, in order
     * @param index a replica has the bodies once it has applied this index
     * @param checksum the {@link #checksumOf checksum} of the leader's bodies
     */
    record Abridged(OfElements response, long queue, List<Long> elements, long index, long checksum)
            implements Response {
        /** The CRC32C of the bodies, each of which is preceded by its length. */
        public static long checksumOf(List<byte[]> bodies) {
            CRC32C checksum = new CRC32C();
            ByteBuffer length = ByteBuffer.allocate(Integer.BYTES);
            for (byte[] body : bodies) {
                checksum.update(length.putInt(0, body.length).array());
                checksum.update(body);
            }
            return checksum.getValue();
        }
    }

    /** A response that can carry the elements of a write's result. */
    sealed interface OfElements extends Response {
        UUID session();

        long sequence();

        List<byte[]> bodies();

        OfElements with(List<byte[]> others);
    }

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
     * @param index every write acknowledged before the read arrived is at or below this index [L1]; 0 if not reported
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
        STORAGE_FULL(5),

        /** The user of a client lacks a permission [K5]. */
        DENIED(6);

        private final int code;

        RejectReason(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }
    }
}
