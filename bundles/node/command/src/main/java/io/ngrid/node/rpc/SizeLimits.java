package io.ngrid.node.rpc;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.Query;
import io.ngrid.spi.transport.TransportOptions;

/**
 * The size limits of the messages between nodes, and of the buffers that hold them [R7]. They depend on each other, so each is a fraction or
 * a multiple of the frame. The simulator scales them down together.
 *
 * @param frameBytes the maximum size of a message
 */
public record SizeLimits(int frameBytes) {
    public static final SizeLimits DEFAULT = new SizeLimits(TransportOptions.DEFAULT_MAX_FRAME_BYTES);

    public ClientLimits clients() {
        return new ClientLimits(this);
    }

    /** The elements, keys and values of one call. */
    public int payloadBytes() {
        return scaled(Action.MAX_BYTES);
    }

    /** One encoded call, which also has names and lengths. The rest of a frame is for the entries that are replicated with it. */
    public int encodedCallBytes() {
        return frameBytes / 8 * 7;
    }

    /** The writes, and separately the reads, that a proxy has in flight. A larger call is sent alone. */
    public int windowBytes() {
        return frameBytes / 2;
    }

    /** The automatic renewals that a proxy may send while its window is full. The last of them may exceed it. */
    public int renewalBytes() {
        return frameBytes / 256;
    }

    /** The elements in one part of a poll's or a receive's response. The last element may exceed it. */
    public int partBytes() {
        return frameBytes / 64;
    }

    /** The writes that share a log entry. */
    public int batchBytes() {
        return frameBytes / 64;
    }

    /** A single write that the leader does not send back to its node: 1 MiB by default, with room for the headers of 1,000 messages. */
    public int sharedBytes() {
        return frameBytes / 16 + frameBytes / 64;
    }

    /** The size from which a node reads the bodies of a response from its own replica [R9]. */
    public int omittedBytes() {
        return scaled(512);
    }

    /** The reads, or their answers, that share a message. */
    public int joinedBytes() {
        return frameBytes / 256;
    }

    /** The elements of a read, or the results, in one response. The last element, or a single result, may exceed it. */
    public int responseBytes() {
        return frameBytes / 4;
    }

    /** A page of a map ends with the entry that brings its keys and values to this size. */
    public int pageBytes() {
        return scaled(Query.MapPage.FULL_BYTES);
    }

    /** The requests that a leader has accepted and not answered. */
    public long acceptedBytes() {
        return 4L * frameBytes;
    }

    /** The large results that one session remembers. The last of them may exceed it. */
    public int rememberedBytes() {
        return frameBytes;
    }

    /** The large answers that wait for the send buffer of one node. The last of them may exceed it. */
    public long unsentAnswerBytes() {
        return frameBytes / 16;
    }

    /** The size from which a result or an answer is large. A full window of smaller ones fits into one response. */
    public int largeResultBytes() {
        return responseBytes() / Request.MAX_WRITES_IN_FLIGHT;
    }

    /** The send buffer for one peer. */
    public int outboundBytes() {
        return scaled(TransportOptions.DEFAULT_MAX_OUTBOUND_BYTES);
    }

    /** Converts a limit that is declared for the default frame. */
    public int scaled(long defaultBytes) {
        return (int) (defaultBytes * frameBytes / TransportOptions.DEFAULT_MAX_FRAME_BYTES);
    }
}
