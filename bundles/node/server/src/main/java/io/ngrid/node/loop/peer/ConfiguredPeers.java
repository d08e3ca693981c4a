package io.ngrid.node.loop.peer;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.PeerAddress;
import io.ngrid.spi.Member;
import io.ngrid.spi.transport.Refusal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Which node answers at each address in this node's {@code peers}, other than its own address. Event loop only. */
public final class ConfiguredPeers {
    /** The transport repeats a refusal every minute while its cause lasts. */
    static final long REFUSAL_EXPIRY_NANOS = 150_000_000_000L;

    private final List<PeerAddress> addresses;
    private final Map<PeerAddress, Member> members = new ConcurrentHashMap<>();
    private final Map<PeerAddress, Long> foreignNanos = new HashMap<>();

    public ConfiguredPeers(NGridConfig config) {
        this.addresses = remoteAddresses(config);
    }

    /** Whether {@code peers} lists any address other than this node's. */
    public static boolean hasRemote(NGridConfig config) {
        return !remoteAddresses(config).isEmpty();
    }

    private static List<PeerAddress> remoteAddresses(NGridConfig config) {
        return config.peers().stream()
                .filter(peer -> peer.port() != config.port() || !peer.host().equals(config.host()))
                .distinct()
                .toList();
    }

    public void resolved(PeerAddress address, Member member) {
        members.put(address, member);
        foreignNanos.remove(address);
    }

    public void refused(Refusal refusal, long now) {
        for (PeerAddress address : addresses) {
            if (refusal.kind() == Refusal.Kind.CLUSTER_ID
                    && refusal.address().equals(PeerTracker.address(address.host(), address.port()))) {
                members.remove(address);
                foreignNanos.put(address, now);
            }
        }
    }

    /** The nodes last seen at the addresses, excluding this node, which may be listed under another host name. */
    public List<Member> members(Member self) {
        return addresses.stream()
                .map(members::get)
                .filter(member -> member != null && !member.equals(self))
                .distinct()
                .toList();
    }

    /** The IDs of the nodes last seen at any address. Any thread. */
    public Set<NodeId> answering() {
        return members.values().stream().map(Member::node).collect(Collectors.toSet());
    }

    /** Addresses at which no node has completed a handshake. */
    public List<PeerAddress> unresolved() {
        return addresses.stream()
                .filter(address -> !members.containsKey(address))
                .toList();
    }

    /** Addresses at which a node of another cluster answers. */
    public List<PeerAddress> foreign(long now) {
        foreignNanos.values().removeIf(refusedNanos -> now - refusedNanos > REFUSAL_EXPIRY_NANOS);
        return addresses.stream().filter(foreignNanos::containsKey).toList();
    }
}
