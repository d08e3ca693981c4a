package io.ngrid.simulation;

import io.ngrid.spi.Member;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.transport.LocalIdentity;
import io.ngrid.spi.transport.Refusal;
import org.jspecify.annotations.Nullable;

/** Mirrors the real transport's handshake rules for correctly configured nodes. */
final class Handshakes {
    private Handshakes() {}

    /** The reason why one node refuses another, or null if it accepts it. */
    static @Nullable Refusal refusal(Endpoint local, Endpoint remote) {
        LocalIdentity localIdentity = local.identity();
        LocalIdentity remoteIdentity = remote.identity();
        if (localIdentity.cluster() != null
                && remoteIdentity.cluster() != null
                && !localIdentity.cluster().equals(remoteIdentity.cluster())) {
            return refusal(Refusal.Kind.CLUSTER_ID, remote, remoteIdentity, "cluster ID mismatch");
        }
        if (localIdentity.isHeldBackBy(remoteIdentity)) { // [U2]
            return refusal(Refusal.Kind.VERSION, remote, remoteIdentity, "the peer's release does not raise the level");
        }
        Member member = new Member(remote.node(), remoteIdentity.storage());
        if (localIdentity.removed().contains(member)) { // [M5]
            return refusal(
                    Refusal.Kind.REMOVED,
                    remote,
                    remoteIdentity,
                    Refusal.removed(remote.node().value()));
        }
        if (Math.max(localIdentity.level(), remoteIdentity.level()) < ReplayLevels.MEMBERS) {
            for (Member voter : localIdentity.voters()) {
                if (voter.node().equals(remote.node()) && !voter.equals(member)) { // [M4]
                    return refusal(
                            Refusal.Kind.UNKNOWN_STORAGE,
                            remote,
                            remoteIdentity,
                            "storage ID differs from the voter list");
                }
            }
        }
        if (localIdentity.level() > remoteIdentity.knownLevel()) { // [U1]
            return refusal(
                    Refusal.Kind.VERSION,
                    remote,
                    remoteIdentity,
                    "feature level " + localIdentity.level() + " is not supported by the peer");
        }
        return null;
    }

    private static Refusal refusal(Refusal.Kind kind, Endpoint remote, LocalIdentity remoteIdentity, String message) {
        return new Refusal(
                kind,
                remote.asPeer().info().host() + ":" + remote.port(),
                remote.node(),
                remoteIdentity.cluster(),
                remoteIdentity.voterIds(),
                message);
    }
}
