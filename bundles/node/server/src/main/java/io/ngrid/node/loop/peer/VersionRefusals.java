package io.ngrid.node.loop.peer;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.transport.Refusal;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The peers that are running, but cannot connect because of their release or that of this node [U1] [U2]. Event loop only. */
public final class VersionRefusals {
    private record Seen(String message, long nanos) {}

    private final Map<NodeId, Seen> byNode = new TreeMap<>();

    public void refused(Refusal refusal, long now) {
        byNode.values().removeIf(seen -> hasExpired(seen, now));
        if (refusal.kind() == Refusal.Kind.VERSION && refusal.node() != null) {
            byNode.put(refusal.node(), new Seen(refusal.message(), now));
        }
    }

    public void connected(NodeId peer) {
        byNode.remove(peer);
    }

    /**
     * Returns the message for one such voter.
     *
     * @param configuration null if this node has no cluster, in which case any peer may be a voter
     */
    public Optional<String> ofVoter(@Nullable Configuration configuration, long now) {
        return byNode.entrySet().stream()
                .filter(entry -> !hasExpired(entry.getValue(), now))
                .filter(entry -> configuration == null
                        || configuration.allVoters().stream()
                                .anyMatch(voter -> voter.node().equals(entry.getKey())))
                .map(entry -> entry.getValue().message())
                .findFirst();
    }

    private static boolean hasExpired(Seen seen, long now) {
        return now - seen.nanos() >= ConfiguredPeers.REFUSAL_EXPIRY_NANOS;
    }
}
