package io.ngrid.replication.core;

import io.ngrid.api.NodeId;
import io.ngrid.api.PeerAddress;
import io.ngrid.spi.Member;
import io.ngrid.spi.transport.AddressKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The configured peer addresses and the member last seen at each. The list always includes the local node [M1]. */
final class PeerList {
    private final Member self;
    private final List<PeerAddress> addresses;
    private final Map<PeerAddress, Member> members = new LinkedHashMap<>();
    private final Map<PeerAddress, AddressKind> kinds = new HashMap<>();

    /** Another node may still act on the list that this node has reported before such a change, so it must never report a second one. */
    private final Set<PeerAddress> changed = new HashSet<>();

    PeerList(Member self, List<PeerAddress> addresses) {
        this.self = self;
        this.addresses = addresses.stream().distinct().toList();
    }

    /** Returns whether the list changed. */
    boolean resolved(PeerAddress address, Member member, AddressKind kind) {
        List<NodeId> before = nodes();
        if (addresses.contains(address)) {
            Member previous = members.put(address, member);
            AddressKind previousKind = kinds.put(address, kind);
            boolean isAnotherNode = previous != null
                    && !previous.node().equals(member.node())
                    && !previous.storage().equals(member.storage());
            if (isAnotherNode && !(kind.isCertain() && kind == previousKind)) {
                changed.add(address);
            }
        }
        return !before.equals(nodes());
    }

    List<PeerAddress> unresolved() {
        return addresses.stream()
                .filter(address -> !members.containsKey(address))
                .toList();
    }

    /** Returns the sorted node IDs, or an empty list until every address is resolved and none is ambiguous. */
    List<NodeId> nodes() {
        if (!unresolved().isEmpty() || ambiguous() != null) {
            return List.of();
        }
        TreeSet<NodeId> nodes = new TreeSet<>();
        nodes.add(self.node());
        members.values().forEach(member -> nodes.add(member.node()));
        return List.copyOf(nodes);
    }

    /**
     * Returns an address through which other nodes with this list could form a second cluster, or null. Two clusters cannot both contain the node at an
     * exact address. Unconfirmed addresses suffice if they lead to different nodes, which one load balancer or service name does not.
     */
    @Nullable
    PeerAddress ambiguous() {
        List<PeerAddress> shared = addresses.stream().filter(this::isShared).toList();
        List<PeerAddress> unconfirmed = of(AddressKind.UNCONFIRMED);
        if (!shared.isEmpty()) {
            return shared.getFirst();
        }
        if (unconfirmed.isEmpty() || !unresolved().isEmpty()) {
            return null;
        }
        boolean isAlone = members.values().stream().allMatch(self::equals);
        boolean isAnchored = !of(AddressKind.EXACT).isEmpty()
                || unconfirmed.stream().map(members::get).distinct().count() > 1;
        return isAnchored && !isAlone ? null : unconfirmed.getFirst();
    }

    /** Whether there is evidence that an address stands for several nodes. */
    boolean isShared(PeerAddress address) {
        return kinds.get(address) == AddressKind.SHARED || changed.contains(address);
    }

    private List<PeerAddress> of(AddressKind kind) {
        return addresses.stream().filter(address -> kinds.get(address) == kind).toList();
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
