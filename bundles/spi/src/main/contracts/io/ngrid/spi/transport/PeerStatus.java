package io.ngrid.spi.transport;

import io.ngrid.api.NodeInfo;

/**
 * The transport's view of a peer.
 *
 * @param node the peer and its address
 * @param connected whether a connection is open
 * @param outboundBytes bytes waiting to be written
 * @param bytesIn bytes received since start
 * @param bytesOut bytes sent since start
 * @param framesIn frames received since start
 * @param framesOut frames sent since start
 * @param reconnects connections established since start, excluding the first
 * @param lastReceivedNanos when the last frame was received, by {@link System#nanoTime}; 0 if never
 * @param tls whether the open connection is protected by TLS
 * @param version the NGrid version in the handshake of the open connection; empty if there is none
 */
public record PeerStatus(
        NodeInfo node,
        boolean connected,
        long outboundBytes,
        long bytesIn,
        long bytesOut,
        long framesIn,
        long framesOut,
        long reconnects,
        long lastReceivedNanos,
        boolean tls,
        String version) {}
