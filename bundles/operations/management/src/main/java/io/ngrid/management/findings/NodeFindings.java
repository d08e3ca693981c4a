package io.ngrid.management.findings;

import io.ngrid.api.NodeState;
import io.ngrid.management.status.SlowNodes;
import io.ngrid.management.status.Summaries;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Finding.Subject;
import io.ngrid.spi.admin.NodeSummary;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.view.DiskHealth;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Adds the findings about one node to a list.
 *
 * @param stalled the recent fraction of time in which it has missed heartbeats
 */
record NodeFindings(NodeSummary node, List<NodeSummary> all, double stalled, boolean hasShortage, List<Finding> found) {
    private static final double STALLED_FRACTION = 1 / 3.0;
    private static final long LOW_DISK_BYTES = 10L << 30;

    void check(NodeStatus status, long nowMillis) {
        if (node.role() == MemberRole.REMOVED && !node.local()) {
            return;
        }
        checkState(status.quorums());
        if (node.role() == MemberRole.LEARNER
                && !node.state().equals(Summaries.UNREACHABLE)
                && status.voters().stream().anyMatch(voter -> voter.value().equals(node.node()))) {
            add(FindingType.DISK_REPLACED, "has a new disk, and is a learner that does not count towards a majority.");
        }
        checkDisk();
        CertificateFinding.of(node.node(), node.node(), node.certificateExpiryMillis(), nowMillis)
                .ifPresent(found::add);
    }

    private void checkState(NodeStatus.QuorumView quorums) {
        String reason = node.reason().isEmpty() ? "." : ": " + node.reason() + ".";
        if (node.state().equals(Summaries.UNREACHABLE)) {
            String margin = node.role() == MemberRole.VOTER && quorums.isEnough() && quorums.mayFail() == 0
                    ? "; one more failure stops writes."
                    : ".";
            add(
                    FindingType.NODE_UNREACHABLE,
                    "is unreachable"
                            + (node.unreachableMillis() < 0
                                    ? ""
                                    : ", and has sent nothing for " + Units.rounded(node.unreachableMillis()))
                            + margin);
        } else if (node.state().equals(NodeState.DEGRADED.name()) || node.disk() == DiskHealth.DAMAGED) {
            add(FindingType.NODE_DEGRADED, "is degraded" + reason);
        } else if (node.state().equals(NodeState.REFUSED.name())) {
            add(FindingType.NODE_REFUSED, "is rejected by the cluster" + reason);
        } else if (node.state().equals(NodeState.STARTING.name())
                || node.state().equals(NodeState.CLOSED.name())) {
            add(FindingType.NODE_NOT_SERVING, "is " + node.state().toLowerCase(Locale.ROOT) + reason);
        } else if (node.lagEntries() >= FindingType.LAG_ENTRIES) {
            add(FindingType.NODE_LAGGING, "is " + node.lagEntries() + " log entries behind.");
        }
    }

    private void checkDisk() {
        if (node.disk() == DiskHealth.FULL) {
            add(FindingType.DISK_FULL, "has a full disk.");
        } else if (!hasShortage) { // a shortage looks like a slow disk to the peers
            checkSpeed();
        }
        long free = node.diskFreeBytes();
        if (node.disk() != DiskHealth.FULL
                && free >= 0
                && free < Math.min(LOW_DISK_BYTES, node.diskTotalBytes() / 10)) {
            add(FindingType.DISK_LOW, "has only " + Units.bytes(free) + " of disk space left.");
        }
    }

    private void checkSpeed() {
        if (stalled >= STALLED_FRACTION && !node.state().equals(Summaries.UNREACHABLE)) {
            // This comes before the disk, because a pause of the process also lengthens the fsync in flight.
            add(
                    FindingType.NODE_SLOW,
                    "is unresponsive " + Math.round(100 * stalled) + " % of the time, judging by its heartbeats.");
        } else if (SlowNodes.hasSlowDisk(node, all)) {
            addSlowDisk("has a slow disk: one fsync in ten takes "
                    + Units.rounded(node.fsyncs().p90Micros() / 1_000) + " or longer.");
        } else if (node.disk() == DiskHealth.SLOW || node.disk() == DiskHealth.FULL_OR_SLOW) {
            addSlowDisk("has a " + node.disk() + " disk.");
        } else if (SlowNodes.acknowledgesSlowly(node, all)) {
            found.add(
                    finding(
                                    FindingType.NODE_SLOW,
                                    "is slow: one acknowledgement in ten takes "
                                            + Units.rounded(node.acks().p90Micros() / 1_000) + " or longer.")
                            .withAdvice(
                                    "Its disk is not the cause. Check its network, CPU and garbage collection; if all followers are slow, check the leader's."));
        }
    }

    private void addSlowDisk(String predicate) {
        String note = node.leader() ? " Meanwhile, transfer leadership to another node." : "";
        found.add(Finding.of(
                FindingType.DISK_SLOW, Subject.NODE, node.node(), node.node() + " " + predicate, Map.of("note", note)));
    }

    private void add(FindingType type, String predicate) {
        found.add(finding(type, predicate));
    }

    private Finding finding(FindingType type, String predicate) {
        return Finding.of(type, Subject.NODE, node.node(), node.node() + " " + predicate);
    }
}
