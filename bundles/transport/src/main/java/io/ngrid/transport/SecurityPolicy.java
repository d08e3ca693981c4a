package io.ngrid.transport;

import io.ngrid.spi.transport.TransportOptions;
import io.ngrid.transport.tls.NodeTls;
import org.jspecify.annotations.Nullable;

/**
 * The TLS policy for connections.
 *
 * @param tls this node's TLS credentials, or null if it has none
 * @param plainAllowed whether plaintext connections are allowed
 * @param throttle throttles addresses that fail to authenticate
 */
record SecurityPolicy(@Nullable NodeTls tls, boolean plainAllowed, HandshakeThrottle throttle) {
    static SecurityPolicy of(TransportOptions options, @Nullable NodeTls tls) {
        return new SecurityPolicy(tls, tls == null || options.insecure(), new HandshakeThrottle());
    }

    /** The handshake timeout. */
    long handshakeNanos(Timing timing) {
        return tls == null ? timing.handshakeNanos() : timing.tlsHandshakeNanos();
    }

    /**
     * For an outbound connection. While a cluster migrates to TLS, an address where TLS failed is dialed in plaintext.
     */
    TlsDetector outbound(boolean withTls) {
        return new TlsDetector(withTls || !plainAllowed ? tls : null, plainAllowed, true);
    }

    TlsDetector inbound() {
        return new TlsDetector(tls, plainAllowed, false);
    }
}
