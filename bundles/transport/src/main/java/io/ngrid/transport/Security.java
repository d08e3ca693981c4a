package io.ngrid.transport;

import io.ngrid.spi.transport.TransportOptions;
import io.ngrid.transport.tls.NodeTls;
import org.jspecify.annotations.Nullable;

/**
 * The TLS policy for connections.
 *
 * @param tls this node's TLS credentials, or null if it has none
 * @param plainAllowed whether plaintext connections are allowed
 * @param callers throttles addresses that fail to authenticate
 */
record Security(@Nullable NodeTls tls, boolean plainAllowed, Callers callers) {
    static Security of(TransportOptions options, @Nullable NodeTls tls) {
        return new Security(tls, tls == null || options.insecure(), new Callers());
    }

    /** The handshake timeout. */
    long handshakeNanos(Timing timing) {
        return tls == null ? timing.handshakeNanos() : timing.tlsHandshakeNanos();
    }

    /**
     * For an outbound connection. While a cluster migrates to TLS, an address where TLS failed is dialed in plaintext.
     */
    Door calling(boolean withTls) {
        return Door.calling(withTls || !plainAllowed ? tls : null);
    }

    Door accepting() {
        return Door.accepting(tls, plainAllowed);
    }
}
