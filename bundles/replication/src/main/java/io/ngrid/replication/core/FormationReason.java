package io.ngrid.replication.core;

import io.ngrid.api.NodeId;
import io.ngrid.api.PeerAddress;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.FormationNotice;
import io.ngrid.spi.transport.Peer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Explains what a fresh node is waiting for. Reports the first obstacle, in the order an operator would fix them. */
record FormationReason(Member self, int replicationQuorum, boolean restored, PeerList list, FormationPeers peers) {
    String text() {
        if (restored) {
            return "this node holds a restored backup; "
                    + obstacle().orElse("waiting for the other nodes with this backup to choose the one that keeps it");
        }
        Peer member = peers.anyInCluster();
        if (member == null) {
            List<NodeId> nodes = list.nodes();
            return obstacle()
                    .orElseGet(() -> "waiting for " + nodes.getLast() + ", the highest ID of " + nodes
                            + ", to form the cluster");
        }
        return ClusterId.isRestore(member.cluster())
                ? member.info().id() + " holds a restored backup; "
                        + obstacle().orElse("its status shows why it has not formed the cluster yet")
                : member.info().id() + " belongs to cluster " + member.cluster()
                        + "; this node has none and is waiting to be admitted";
    }

    private Optional<String> obstacle() {
        return Optional.ofNullable(findObstacle());
    }

    private @Nullable String findObstacle() {
        String conflict = list.conflict();
        if (conflict != null) {
            return conflict + "; give each node a unique ID";
        }
        PeerAddress ambiguous = list.ambiguous();
        if (ambiguous != null) {
            String cause = list.isShared(ambiguous)
                    ? "it has several IP addresses, is forwarded, or has led to different nodes"
                    : "this node cannot tell it from a service name or a load balancer";
            return "no cluster forms through " + ambiguous + " in peers, because " + cause
                    + ". List every node, including this one, by an address of its own, as id@host:port. For a single node, leave peers empty";
        }
        String mismatch = findMismatch();
        if (mismatch != null) {
            return mismatch;
        }
        if (!list.unresolved().isEmpty()) {
            return "all listed peers must be reachable to form the cluster; no answer yet from " + list.unresolved();
        }
        List<NodeId> nodes = list.nodes();
        if (replicationQuorum > nodes.size()) {
            return "replication.quorum = " + replicationQuorum + " is not allowed with the " + nodes.size() + " nodes "
                    + nodes + ": majority, or 1 to " + nodes.size();
        }
        List<NodeId> missing = absent(nodes);
        if (!missing.isEmpty()) {
            return "all listed peers must be reachable to form the cluster; not connected: " + missing;
        }
        List<NodeId> silent = silent(nodes);
        return silent.isEmpty() ? null : "waiting for the peer lists of " + silent;
    }

    /** Describes the first peer whose list or quorum differs from this node's, or returns null. */
    private @Nullable String findMismatch() {
        List<NodeId> own = list.nodes();
        for (Peer peer : peers.connected()) {
            NodeId node = peer.info().id();
            FormationNotice notice = peers.notice(node);
            if (notice == null) {
                continue;
            }
            if (!own.isEmpty() && !notice.list().isEmpty() && !notice.list().equals(own)) {
                return "the peers of " + node + " are " + notice.list() + ", those of this node are " + own
                        + "; they must be equal";
            }
            if (notice.replicationQuorum() != replicationQuorum) {
                return "replication.quorum of " + node + " is " + quorum(notice.replicationQuorum())
                        + ", that of this node is " + quorum(replicationQuorum) + "; they must be equal";
            }
        }
        return null;
    }

    private List<NodeId> absent(List<NodeId> nodes) {
        List<NodeId> absent = new ArrayList<>(nodes);
        absent.removeIf(node -> node.equals(self.node()) || peers.isConnected(node));
        return absent;
    }

    private List<NodeId> silent(List<NodeId> nodes) {
        List<NodeId> silent = new ArrayList<>();
        for (NodeId node : nodes) {
            FormationNotice notice = peers.notice(node);
            if (!node.equals(self.node()) && (notice == null || notice.list().isEmpty())) {
                silent.add(node);
            }
        }
        return silent;
    }

    private static String quorum(int replicationQuorum) {
        return replicationQuorum == 0 ? "majority" : Integer.toString(replicationQuorum);
    }
}
