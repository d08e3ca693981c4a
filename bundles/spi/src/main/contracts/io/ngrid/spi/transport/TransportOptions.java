package io.ngrid.spi.transport;

import io.ngrid.api.NodeId;
import io.ngrid.api.PeerAddress;
import io.ngrid.api.Tls;
import java.util.List;
import java.util.function.Supplier;

/**
 * Settings of a transport.
 *
 * @param cluster name of the cluster
 * @param node this node's ID
 * @param host the address to listen on and advertise
 * @param port the port to listen on, or 0 for any free one
 * @param peers the configured peer addresses
 * @param identity supplies the remaining handshake fields; called on the transport's threads and must not block
 * @param electionTimeoutNanos the election timeout; the reconnect backoff for voters is capped at half of it
 * @param maxFrameBytes maximum size of a frame body, sent or received
 * @param maxOutboundBytes maximum bytes buffered for one peer
 * @param tls the TLS settings
 * @param insecure whether plaintext connections are allowed in addition to TLS, and a single node without TLS admits any node
 */
public record TransportOptions(
        String cluster,
        NodeId node,
        String host,
        int port,
        List<PeerAddress> peers,
        Supplier<LocalIdentity> identity,
        long electionTimeoutNanos,
        int maxFrameBytes,
        int maxOutboundBytes,
        Tls tls,
        boolean insecure) {
    /** Default of {@code maxFrameBytes}: 16 MiB. */
    public static final int DEFAULT_MAX_FRAME_BYTES = 16 << 20;

    /** Default of {@code maxOutboundBytes}: 32 MiB. */
    public static final int DEFAULT_MAX_OUTBOUND_BYTES = 32 << 20;
}
