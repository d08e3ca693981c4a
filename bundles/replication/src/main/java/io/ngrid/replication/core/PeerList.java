package io.ngrid.replication.core;

import io.ngrid.api.NodeId;
import io.ngrid.api.PeerAddress;
import io.ngrid.spi.Member;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The configured peer addresses and the member last seen at each. The list always includes the local node [M1]. */
final class PeerList {
    private final Member self;
    private final List<PeerAddress> addresses;
    private final Map<PeerAddress, Member> members = new LinkedHashMap<>();

    PeerList(Member self, List<PeerAddress> addresses) {
        this.self = self;
        this.addresses = addresses.stream().distinct().toList();
    }

    /** Returns whether the list changed. */
    boolean resolved(PeerAddress address, Member member) {
        List<NodeId> before = nodes();
        if (addresses.contains(address)) {
            members.put(address, member);
        }
        return !before.equals(nodes());
    }

    List<PeerAddress> unresolved() {
        return addresses.stream()
                .filter(address -> !members.containsKey(address))
                .toList();
    }

    /** Returns the sorted node IDs, or an empty list until every address is resolved. */
    List<NodeId> nodes() {
        if (!unresolved().isEmpty()) {
            return List.of();
        }
        TreeSet<NodeId> nodes = new TreeSet<>();
        nodes.add(self.node());
        members.values().forEach(member -> nodes.add(member.node()));
        return List.copyOf(nodes);
    }

    /** Describes a duplicate node ID, or returns null if there is none. */
    @Nullable
    String conflict() {
        List<Map.Entry<PeerAddress, Member>> seen = new ArrayList<>();
        for (Map.Entry<PeerAddress, Member> resolved : members.entrySet()) {
            Member member = resolved.getValue();
            if (member.node().equals(self.node()) && !member.equals(self)) {
                return "the node at " + resolved.getKey() + " has the ID of this node, " + self.node();
            }
            for (Map.Entry<PeerAddress, Member> other : seen) {
                if (other.getValue().node().equals(member.node())
                        && !other.getValue().equals(member)) {
                    return "two nodes have the ID " + member.node() + ": at " + other.getKey() + " and at "
                            + resolved.getKey();
                }
            }
            seen.add(resolved);
        }
        return null;
    }
}
