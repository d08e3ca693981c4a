package io.ngrid.node.management;

import io.ngrid.node.schedule.PeerSchedules;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.view.Holder;
import io.ngrid.spi.view.NodeReport;
import java.util.List;
import java.util.Map;

/** The body of a MANAGEMENT frame. */
sealed interface Notice {
    /**
     * The sender's measurements.
     *
     * @param conditions all conditions of the sender
     * @param digest that of the sender's events
     */
    record Report(NodeReport report, List<NodeCondition> conditions, long digest) implements Notice {
        Report(NodeReport report, long digest) {
            this(report, List.of(), digest);
        }
    }

    /** The sender's wall clock. Needs feature level 12. */
    record Clock(long epochMillis) implements Notice {}

    /** The schedules that the sender runs. Needs feature level 13. */
    record RunningSchedules(PeerSchedules.Report report) implements Notice {}

    record Events(List<EventLog.Entry> entries) implements Notice {}

    /** Asks the leader to run an operation. */
    record Call(long id, Command command, String argument) implements Notice {}

    /** The result of a {@link Call}, or its error message. */
    record Reply(long id, boolean succeeded, String text) implements Notice {}

    /** Asks which consumers of the receiver hold some elements. */
    record HolderQuery(long id, String queue, List<Long> sequences) implements Notice {}

    /** The answer to a {@link HolderQuery}, by sequence. */
    record Holders(long id, Map<Long, Holder> holders) implements Notice {}

    /** A request for the receiver's management service, which defines the text. Needs feature level 11. */
    record Question(long id, String text) implements Notice {}

    /** The reply to a {@link Question}; empty if the node has no management service. */
    record Answer(long id, String text) implements Notice {}

    /** Asks a voter to catch up and verify its copy [D2]. It is repeated with the same ID. The receiver must support feature level 13. */
    record CopyQuery(long id) implements Notice {}

    /** Answers each {@link CopyQuery} once the verification has passed, with the sender's applied configuration. */
    record CopyVerified(long id, String cluster, List<String> voters, long replicationQuorum) implements Notice {}

    /** The operations that only the leader can run. The codes are part of the wire format. */
    enum Command {
        TRANSFER(1),
        PROMOTE(2),
        REMOVE(3),
        QUORUM(4),
        UPGRADE(5);

        final int code;

        Command(int code) {
            this.code = code;
        }
    }
}
