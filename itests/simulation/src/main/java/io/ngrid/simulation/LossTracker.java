package io.ngrid.simulation;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Remembers log entries that a node once had and has legitimately lost. Only two things may lose entries: a power cut
 * with {@code durability = os}, and a rollback of the disk to an older copy.
 */
final class LossTracker {
    private final Set<NodeId> powerLost = new HashSet<>();
    private final Map<Member, List<DigestChain>> lostLogs = new HashMap<>();
    private boolean happened;

    /** Records a power cut, after which the node's log may lack entries that it acknowledged. */
    void powerCut(NodeId node) {
        powerLost.add(node);
    }

    /**
     * Decides whether a power cut explains why a recovered log is shorter than expected, and records the loss if so.
     *
     * @param guaranteedIndex index up to which the log would be intact without the power cut
     */
    boolean explain(ShadowLog old, long guaranteedIndex, DigestChain recovered) {
        boolean explained = powerLost.contains(old.member.node())
                && recovered.end() < guaranteedIndex
                && recovered.matches(old.durable, recovered.end());
        if (explained) {
            happened = true;
            keep(old);
        }
        return explained;
    }

    /** Keeps counting the durable entries of a log towards quorums after they are lost. */
    void keep(ShadowLog old) {
        lostLogs.computeIfAbsent(old.member, member -> new ArrayList<>()).add(new DigestChain(old.durable));
    }

    /** Records a successful recovery. Any further loss needs another power cut. */
    void opened(NodeId node) {
        powerLost.remove(node);
    }

    /** Whether power cuts have lost any acknowledged entry in this run. */
    boolean happened() {
        return happened;
    }

    /** Whether a voter had this log up to an index before it lost entries. */
    boolean had(Member voter, DigestChain log, long index) {
        return lostLogs.getOrDefault(voter, List.of()).stream().anyMatch(lost -> lost.matches(log, index));
    }
}
