package io.ngrid.transport;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.transport.tls.NodeTls;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/** Verifies a peer's certificate against the address that was dialed and the identity that the peer claims. */
final class Identification {
    private final Security security;
    private final @Nullable Dialer dialer;
    private final @Nullable Neighbour snapshotPeer;
    private volatile Door.@Nullable Proof proof;

    Identification(Security security, @Nullable Dialer dialer, @Nullable Neighbour snapshotPeer) {
        this.security = security;
        this.dialer = dialer;
        this.snapshotPeer = snapshotPeer;
    }

    /** The peer's certificate chain, or null without TLS. */
    Door.@Nullable Proof proof() {
        return proof;
    }

    /** Records the peer's certificate. Returns an error if it does not match the dialed node, otherwise null. */
    @Nullable
    String shown(Door.Proof certificate) {
        proof = certificate;
        if (dialer != null) {
            return mismatch(dialer.host(), dialer.wanted());
        }
        return snapshotPeer == null ? null : mismatch(null, snapshotPeer.id());
    }

    /** Returns an error if the certificate does not match the claimed identity, otherwise null. */
    @Nullable
    String told(NodeInfo node) {
        return mismatch(node.host(), node.id());
    }

    private @Nullable String mismatch(@Nullable String host, @Nullable NodeId id) {
        NodeTls tls = security.tls();
        Door.Proof known = proof;
        return tls == null || known == null ? null : tls.mismatch(known.certificate(), host, id);
    }

    /** Records that an inbound peer has authenticated. */
    void succeeded(@Nullable InetAddress remote) {
        if (remote != null && proof != null) {
            security.callers().succeeded(remote);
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
            security.callers().failed(remote, isRefused, System.nanoTime());
        }
    }
}
