package io.ngrid.node.management;

import io.ngrid.api.NGridNode;
import io.ngrid.api.Printable;
import io.ngrid.runtime.Outboxes;
import io.ngrid.runtime.Passwords;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.view.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** Describes the outboxes of a node whose rows do not reach their queues, for the node's report. */
final class StalledOutboxes {
    private static final String PERIOD = Outboxes.STALLED_MILLIS / 1_000 + " seconds";

    private StalledOutboxes() {}

    /** An outbox can have any handle or wrapper of its node, so the node is recognized by its names. */
    static Stream<NodeCondition> of(NodeStatus status) {
        return Outboxes.statusesOf(grid -> grid instanceof NGridNode node
                        && node.id().equals(status.node())
                        && node.cluster().equals(status.cluster())
                        && node.clusterId().map(UUID::toString).orElse("").equals(status.clusterId()))
                .stream()
                // A stalled relay's other values are out of date.
                .flatMap(outbox ->
                        outbox.stalled() ? Stream.of(ofRelay(outbox)) : ofRows(outbox, status.clusterId()).stream())
                .distinct();
    }

    private static NodeCondition ofRelay(Outboxes.Status outbox) {
        String problem = outbox.problem();
        if (problem != null) {
            return condition("An outbox has been unable to send for " + PERIOD + ": " + Passwords.mask(problem));
        }
        return condition("The relay of an outbox has waited for " + PERIOD
                        + " in a call to its database or the cluster.")
                .withAdvice("Take a thread dump on that node to see where the thread ngrid-outbox waits. Check that its"
                        + " connection pool has a free connection, and that the database responds.");
    }

    private static List<NodeCondition> ofRows(Outboxes.Status outbox, String ownCluster) {
        List<NodeCondition> found = new ArrayList<>();
        boolean rowsAreOld = outbox.oldestMillis() >= Outboxes.STALLED_MILLIS;
        if (rowsAreOld && !outbox.blockedDestinations().isEmpty()) {
            found.add(condition("An outbox has rows that their queue or topic does not accept: "
                            + String.join("; ", outbox.blockedDestinations()))
                    .withAdvice(
                            "Make room in that queue, subscription or storage, or create the queue or topic if it is"
                                    + " missing. The rows are then sent automatically."));
        }
        if (rowsAreOld && outbox.refusedRows() > 0) {
            found.add(condition("The cluster has refused " + outbox.refusedRows()
                            + (outbox.refusedRows() == 1 ? " row" : " rows")
                            + " of an outbox. Later rows with the same ordering key wait.")
                    .withAdvice("Remove the cause, or delete the rows. To see the causes, run this in its database:"
                            + " SELECT id, destination, last_error FROM ngrid_outbox WHERE last_error IS NOT NULL"));
        }
        String absent = outbox.absentCluster();
        if (absent != null) {
            String cluster = Printable.value(absent);
            found.add(condition("The table of an outbox has rows that the cluster " + cluster
                            + " has not sent for a minute.")
                    .withAdvice(
                            "Start or repair an outbox of that cluster. If this cluster has replaced it, run this in the"
                                    + " database: UPDATE ngrid_outbox SET cluster_id = '" + ownCluster
                                    + "' WHERE cluster_id = '"
                                    + cluster.replace("'", "''") + "'"));
        }
        return found;
    }

    private static NodeCondition condition(String summary) {
        return NodeCondition.of(FindingType.OUTBOX_STALLED, summary);
    }
}
