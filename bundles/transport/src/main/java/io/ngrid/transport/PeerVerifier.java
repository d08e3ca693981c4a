package io.ngrid.transport;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.transport.tls.NodeTls;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/** Verifies a peer's certificate against the address that was dialed and the identity that the peer claims. */
final class PeerVerifier {
    private final SecurityPolicy security;
    private final @Nullable Dialer dialer;
    private final @Nullable PeerState snapshotPeer;
    private volatile TlsDetector.@Nullable PeerCertificates peerCertificates;

    PeerVerifier(SecurityPolicy security, @Nullable Dialer dialer, @Nullable PeerState snapshotPeer) {
        this.security = security;
        this.dialer = dialer;
        this.snapshotPeer = snapshotPeer;
    }

    /** The peer's certificate chain, or null without TLS. */
    TlsDetector.@Nullable PeerCertificates peerCertificates() {
        return peerCertificates;
    }

    /** Records the peer's certificate. Returns an error if it does not match the dialed node, otherwise null. */
    @Nullable
    String verifyDialed(TlsDetector.PeerCertificates certificate) {
        peerCertificates = certificate;
        if (dialer != null) {
            return mismatch(dialer.host(), dialer.requiredNode());
        }
        return snapshotPeer == null ? null : mismatch(null, snapshotPeer.id());
    }

    /** Returns an error if the certificate does not match the claimed identity, otherwise null. */
    @Nullable
    String verifyClaimed(NodeInfo node) {
        return mismatch(node.host(), node.id());
    }

    private @Nullable String mismatch(@Nullable String host, @Nullable NodeId id) {
        NodeTls tls = security.tls();
        TlsDetector.PeerCertificates known = peerCertificates;
        return tls == null || known == null ? null : tls.mismatch(known.certificate(), host, id);
    }

    /** Records that an inbound peer has authenticated. */
    void succeeded(@Nullable InetAddress remote) {
        if (remote != null && peerCertificates != null) {
            security.throttle().succeeded(remote);
        }
    }

    /**
     * Records that the peer failed to authenticate.
     *
     * @param remote its address, or null for an outbound connection
     * @param isRefused whether it was rejected, rather than timing out or disconnecting as a legitimate node can on a
     *     busy machine
     */
    void failed(@Nullable InetAddress remote, boolean isRefused) {
        if (dialer != null) {
            dialer.tlsFailed();
        } else if (remote != null && security.tls() != null) {
            security.throttle().failed(remote, isRefused, System.nanoTime());
        }
    }
}
