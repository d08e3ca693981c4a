package io.ngrid.transport;

import io.ngrid.api.NodeId;
import io.ngrid.api.Printable;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.transport.LocalIdentity;
import io.ngrid.spi.transport.Refusal;
import io.ngrid.transport.wire.Handshake;
import io.ngrid.transport.wire.PeerUpdate;
import org.jspecify.annotations.Nullable;

/**
 * Decides from both handshakes whether a peer may connect. The checks are ordered so that the most useful error is
 * reported first.
 */
final class HandshakeCheck {
    private HandshakeCheck() {}

    /**
     * Why a handshake is rejected.
     *
     * @param kind the kind
     * @param reason one sentence with both sides' values
     */
    record Rejection(Refusal.Kind kind, String reason) {
        Rejection {
            reason = Printable.message(reason); // it contains names chosen by the peer
        }
    }

    /**
     * Checks a handshake.
     *
     * @param ours this node's handshake, whose identity includes the voters' storage IDs
     * @param theirs the peer's handshake
     * @param expected the configured node ID for the peer's address, or null
     * @param connected the handshake of the open connection to the same node ID, or null
     * @param isAlive whether that connection has recently received data
     * @param isPrivate whether only a node with this node's cluster ID may connect
     * @return the reason to reject the peer, or null to accept it
     */
    static @Nullable Rejection check(
            Handshake ours,
            Handshake theirs,
            @Nullable NodeId expected,
            @Nullable Handshake connected,
            boolean isAlive,
            boolean isPrivate) {
        if (theirs.maxVersion() < ours.minVersion() || theirs.minVersion() > ours.maxVersion()) {
            return new Rejection(
                    Refusal.Kind.VERSION,
                    "no common protocol version: %s speaks %s to %s, %s speaks %s to %s; upgrade %s"
                            .formatted(
                                    name(ours),
                                    ours.minVersion(),
                                    ours.maxVersion(),
                                    name(theirs),
                                    theirs.minVersion(),
                                    theirs.maxVersion(),
                                    (theirs.maxVersion() < ours.minVersion() ? theirs : ours)
                                            .node()
                                            .id()));
        }
        if (!theirs.cluster().equals(ours.cluster())) {
            return new Rejection(
                    Refusal.Kind.CLUSTER_NAME,
                    "cluster name mismatch: %s belongs to '%s', %s to '%s'"
                            .formatted(name(ours), ours.cluster(), name(theirs), theirs.cluster()));
        }
        Rejection identity = checkNode(ours, theirs, expected, connected, isAlive, isPrivate);
        if (identity == null && ours.identity().isHeldBackBy(theirs.identity())) {
            identity = heldBack(ours, theirs);
        }
        if (identity == null) {
            identity = checkStorage(ours.identity(), theirs);
        }
        if (identity == null) {
            identity = checkLevel(ours, theirs);
        }
        return identity != null ? identity : checkLevel(theirs, ours);
    }

    private static Rejection heldBack(Handshake ours, Handshake theirs) {
        NodeId self = ours.node().id();
        return new Rejection(
                Refusal.Kind.VERSION,
                name(ours) + " serves only from feature level " + FeatureLevel.OLDEST_SERVED + ", and " + name(theirs)
                        + " runs an earlier release below that level. Either run " + FeatureLevel.OLDEST_SERVED_RELEASE
                        + " on all nodes, including " + self + ", and ngrid:level-raise, before you upgrade " + self
                        + " again; or take a backup, stop all nodes, and upgrade them together");
    }

    /** Each node must support the feature level of the other's log [U1]. */
    private static @Nullable Rejection checkLevel(Handshake newer, Handshake older) {
        int level = newer.identity().level();
        int known = older.identity().knownLevel();
        return level <= known
                ? null
                : new Rejection(
                        Refusal.Kind.VERSION,
                        "the cluster of %s is at feature level %s, but %s supports at most %s: upgrade %s"
                                .formatted(
                                        name(newer),
                                        level,
                                        name(older),
                                        known,
                                        older.node().id()));
    }

    /** An address may lead back to this node, unless it is configured for another node ID. */
    static @Nullable Rejection checkSelf(Handshake ours, @Nullable NodeId expected) {
        return expected == null || expected.equals(ours.node().id()) ? null : unexpected(ours, ours, expected);
    }

    /** The verdict when the peer limit is reached. */
    static Rejection tooMany(Handshake ours, Handshake theirs) {
        return new Rejection(
                Refusal.Kind.TOO_MANY_NODES,
                "%s knows %s other nodes, all connected, voters or configured, and has no room for %s; stop the nodes that are not needed"
                        .formatted(name(ours), PeerUpdate.MAX_PEERS, name(theirs)));
    }

    private static @Nullable Rejection checkNode(
            Handshake ours,
            Handshake theirs,
            @Nullable NodeId expected,
            @Nullable Handshake connected,
            boolean isAlive,
            boolean isPrivate) {
        LocalIdentity local = ours.identity();
        LocalIdentity remote = theirs.identity();
        if (local.cluster() != null
                && remote.cluster() != null
                && !local.cluster().equals(remote.cluster())) {
            if (ClusterId.isRestore(local.cluster()) || ClusterId.isRestore(remote.cluster())) {
                boolean isLocal = ClusterId.isRestore(local.cluster());
                return new Rejection(
                        Refusal.Kind.CLUSTER_ID,
                        "%s holds a restored backup, and %s holds other data; the status of the former names the remedy"
                                .formatted(name(isLocal ? ours : theirs), name(isLocal ? theirs : ours)));
            }
            return new Rejection(
                    Refusal.Kind.CLUSTER_ID,
                    "cluster ID mismatch: %s belongs to %s%s, %s to %s%s. If one of the two clusters is obsolete, stop its node, set its data directory aside, and start it: it joins the other cluster as a learner"
                            .formatted(
                                    name(ours),
                                    isPrivate ? "a cluster of its own" : local.cluster(),
                                    local.provisional() ? " (provisional)" : "",
                                    name(theirs),
                                    remote.cluster(),
                                    remote.provisional() ? " (provisional)" : ""));
        }
        NodeId node = theirs.node().id();
        if (node.equals(ours.node().id())) {
            return new Rejection(
                    Refusal.Kind.DUPLICATE_NODE_ID,
                    "two nodes are called %s: one at %s, the other at %s; give one of them another node.id"
                            .formatted(node, address(ours), address(theirs)));
        }
        if (isPrivate && (local.cluster() == null || remote.cluster() == null)) {
            return new Rejection(
                    Refusal.Kind.CLUSTER_ID,
                    "%s has no TLS and lists no other node, so it does not admit %s. To share its data and votes, add %s to peers on %s. For a learner, set up TLS, or set insecure = true there. Without TLS, either change lets any local program join"
                            .formatted(
                                    name(ours),
                                    node,
                                    address(theirs),
                                    ours.node().id()));
        }
        if (expected != null && !node.equals(expected)) {
            return unexpected(ours, theirs, expected);
        }
        if (connected != null
                && !connected.instance().equals(theirs.instance())
                // otherwise the peer has restarted
                && (isAlive || !connected.identity().storage().equals(remote.storage()))) {
            return new Rejection(
                    Refusal.Kind.DUPLICATE_NODE_ID,
                    "two nodes are called %s: one at %s is connected to %s, the other is at %s"
                            .formatted(node, address(connected), name(ours), address(theirs)));
        }
        return null;
    }

    private static Rejection unexpected(Handshake ours, Handshake theirs, NodeId expected) {
        return new Rejection(
                Refusal.Kind.UNEXPECTED_NODE_ID,
                "%s expects %s at the address of %s; correct its peers setting"
                        .formatted(name(ours), expected, name(theirs)));
    }

    /**
     * A known node ID with a different storage ID has lost its data [M4]. A cluster that supports membership changes
     * admits it as a learner [M2].
     */
    private static @Nullable Rejection checkStorage(LocalIdentity local, Handshake theirs) {
        LocalIdentity remote = theirs.identity();
        if (local.removed().contains(theirs.member())) {
            return new Rejection(Refusal.Kind.REMOVED, Refusal.removed(name(theirs)));
        }
        if (Math.max(local.level(), remote.level()) >= ReplayLevels.MEMBERS) {
            return null;
        }
        for (Member voter : local.voters()) {
            if (voter.node().equals(theirs.node().id())
                    && !voter.storage().equals(theirs.identity().storage())) {
                return new Rejection(
                        Refusal.Kind.UNKNOWN_STORAGE,
                        "%s has storage ID %s, but the cluster knows it as a voter with %s: its data directory was lost or replaced; start it on the original one"
                                .formatted(name(theirs), theirs.identity().storage(), voter.storage()));
            }
        }
        return null;
    }

    private static String name(Handshake handshake) {
        return handshake.node().toString();
    }

    private static String address(Handshake handshake) {
        return Dialer.address(handshake.node().host(), handshake.node().port());
    }
}
