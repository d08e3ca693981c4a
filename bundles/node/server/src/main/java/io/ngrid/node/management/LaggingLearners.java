package io.ngrid.node.management;

import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import java.util.stream.Stream;

/** Reports, on the leader, the learners for which the log is no longer retained [C1]. */
final class LaggingLearners {
    private LaggingLearners() {}

    /** A learner without a match index is new, or is still receiving its first snapshot from this leader. */
    static Stream<NodeCondition> of(NodeStatus status) {
        return status.peers().stream()
                .filter(peer -> peer.connected() && peer.role() == MemberRole.LEARNER)
                .filter(peer -> peer.matchIndex() > 0
                        && peer.matchIndex() < status.log().firstIndex() - 1)
                .map(
                        peer -> NodeCondition.of(
                                FindingType.LEARNER_BEHIND,
                                "node",
                                peer.node().value(),
                                peer.node()
                                        + " is a learner that lags by more than the retained log, so it needs a snapshot of all data."));
    }
}
