package io.ngrid.spi.view;

import io.ngrid.api.NodeState;
import java.util.List;

/**
 * The result of one health check of a node.
 *
 * @param ok whether the check passed
 * @param name the check's one-word code
 * @param summary a human-readable description of the result
 * @param reason the cause of the node's state, which may name files and addresses; otherwise empty
 */
public record HealthCheck(boolean ok, String name, String summary, String reason) {
    /**
     * Creates a result without a reason.
     *
     * @param ok whether the check passed
     * @param name the check's one-word code
     * @param summary a human-readable description of the result
     */
    public HealthCheck(boolean ok, String name, String summary) {
        this(ok, name, summary, "");
    }

    /**
     * Runs all checks.
     *
     * @param status the node's latest status
     * @return the results, always of the same checks in the same order
     */
    public static List<HealthCheck> of(NodeStatus status) {
        boolean serves = status.state() == NodeState.LEADER || status.state() == NodeState.FOLLOWER;
        NodeStatus.QuorumView quorums = status.quorums();
        long deadLetters = status.deadLetterQueues().stream()
                .mapToLong(NodeStatus.QueueView::readyOrDelayed)
                .sum();
        return List.of(
                new HealthCheck(serves, "state", status.state().name(), status.reason()),
                new HealthCheck(
                        status.leader() != null, "leader", status.leader() == null ? "none" : "" + status.leader()),
                new HealthCheck(
                        quorums.isEnough() && quorums.warning().isEmpty(),
                        "quorum",
                        quorums.heard() + " of " + status.voters().size() + " voters heard, " + quorums.mayFail()
                                + " more may fail" + (quorums.warning().isEmpty() ? "" : "; " + quorums.warning())),
                new HealthCheck(quorums.writesAllowed(), "writes", quorums.writesAllowed() ? "accepted" : "refused"),
                new HealthCheck(
                        isUsable(status.disk()),
                        "disk",
                        status.disk().note().isEmpty()
                                ? status.disk().bytes() + " bytes"
                                : status.disk().note()),
                new HealthCheck(deadLetters == 0, "deadletters", "" + deadLetters));
    }

    private static boolean isUsable(NodeStatus.DiskView disk) {
        return switch (disk.health()) {
            case UNKNOWN, FINE -> true;
            case SLOW, FULL, FULL_OR_SLOW -> false;
            case DAMAGED -> disk.note().isEmpty(); // stands for any degraded node, which the state check reports
        };
    }

    /**
     * The full description.
     *
     * @return the summary, followed by any reason
     */
    public String detail() {
        return reason.isEmpty() ? summary : summary + ": " + reason;
    }

    /** The check as one line for scripts: {@code OK} or {@code FAIL}, name, detail. */
    @Override
    public String toString() {
        return (ok ? "OK   " : "FAIL ") + name + " " + detail();
    }
}
