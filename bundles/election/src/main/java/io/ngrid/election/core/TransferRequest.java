package io.ngrid.election.core;

import io.ngrid.api.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A request to transfer leadership now, because an operator asked or the leader is closing [E6]. Tries one voter at a
 * time.
 */
final class TransferRequest {
    /** Ranks voters that report a full disk, including those that stand aside, below the others. */
    private static final Comparator<PeerLiveness.Voter> BY_SPACE_AND_ID = Comparator.comparing(
                    (PeerLiveness.Voter voter) -> !voter.heartbeat().full())
            .thenComparing(PeerLiveness.Voter::node);

    private final @Nullable NodeId target;
    private final long preferBestUntilNanos;
    private long deadlineNanos;

    /** Why each voter failed to take over, sorted by node ID. */
    private final Map<NodeId, String> failed = new TreeMap<>();

    /**
     * @param target the required target, or null for the best one
     * @param preferBestUntilNanos how long to wait for the best voter if another is ready first
     * @param deadlineNanos when to give up
     */
    TransferRequest(@Nullable NodeId target, long preferBestUntilNanos, long deadlineNanos) {
        this.target = target;
        this.preferBestUntilNanos = preferBestUntilNanos;
        this.deadlineNanos = deadlineNanos;
    }

    /** When to re-evaluate even if no heartbeat arrives. */
    long nextNanos(long nowNanos) {
        return Deadlines.isReached(preferBestUntilNanos, nowNanos) ? deadlineNanos : preferBestUntilNanos;
    }

    void postpone(long nanos) {
        deadlineNanos += nanos;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }

    /**
     * Chooses the ready voter with the highest ID. One that could not accept writes, or stands aside, is the last
     * resort.
     */
    @Nullable
    NodeId choose(List<PeerLiveness.Voter> live, SuccessorPolicy successors, long nowNanos) {
        PeerLiveness.Voter best = live.stream()
                .filter(this::isEligible)
                .filter(voter -> successors.obstacle(voter, live).isEmpty())
                .max(Comparator.comparing((PeerLiveness.Voter voter) -> successors.hasWriteQuorum(voter, live))
                        .thenComparing(BY_SPACE_AND_ID))
                .orElse(null);
        boolean expectsBetterTarget = best != null
                && !Deadlines.isReached(preferBestUntilNanos, nowNanos)
                && live.stream()
                        .filter(voter -> isEligible(voter) && BY_SPACE_AND_ID.compare(voter, best) > 0)
                        .anyMatch(voter -> successors.mayBecomeReady(voter) && !SuccessorPolicy.standsAside(voter));
        return best == null || expectsBetterTarget ? null : best.node();
    }

    /** Whether a voter that is not ready yet may still become ready. */
    boolean mayWait(List<PeerLiveness.Voter> live, SuccessorPolicy successors) {
        return live.stream().filter(this::isEligible).anyMatch(successors::mayBecomeReady);
    }

    private boolean isEligible(PeerLiveness.Voter voter) {
        return (target == null || target.equals(voter.node())) && !failed.containsKey(voter.node());
    }

    void failed(NodeId node, String reason) {
        failed.put(node, reason);
    }

    /** Explains the failure: why each voter was not ready, or how its attempt ended. */
    String reason(List<PeerLiveness.Voter> live, SuccessorPolicy successors) {
        for (PeerLiveness.Voter voter : live) {
            if (isEligible(voter)) {
                String obstacle = successors.obstacle(voter, live);
                failed.put(voter.node(), obstacle.isEmpty() ? "was not ready in time" : obstacle);
            }
        }
        if (target != null && !failed.containsKey(target)) {
            return target + " is not connected";
        }
        return failed.isEmpty()
                ? "no other voter is connected"
                : failed.entrySet().stream()
                        .map(entry -> entry.getKey() + " " + entry.getValue())
                        .collect(Collectors.joining(", "));
    }
}
