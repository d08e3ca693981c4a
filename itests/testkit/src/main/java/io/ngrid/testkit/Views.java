package io.ngrid.testkit;

import io.ngrid.api.NodeState;
import io.ngrid.spi.view.BackupStatus;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.Impairments;
import io.ngrid.spi.view.Integrity;
import io.ngrid.spi.view.Latency;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.NodeStatus.DeliveryView;
import io.ngrid.spi.view.NodeStatus.QuorumView;
import java.util.List;
import java.util.Map;

/** Creates the records of a node's status, with unremarkable values for the components that a test does not name. */
public final class Views {
    private Views() {}

    /** A current report without measurements or problems. */
    public static RecordBuilder<NodeReport> report(String node, NodeState state) {
        return RecordBuilder.from(new NodeReport(
                node,
                0,
                state,
                "",
                Latency.NONE,
                Latency.NONE,
                Latency.NONE,
                Map.of(),
                0,
                -1,
                -1,
                0,
                List.of(),
                List.of(),
                List.of(),
                "",
                NodeReport.NO_UPGRADE,
                Impairments.NONE,
                Integrity.NONE,
                List.of(),
                BackupStatus.OFF));
    }

    /** The statistics of a queue that has delivered nothing. */
    public static RecordBuilder<DeliveryView> deliveries(String deadLetters) {
        return RecordBuilder.from(DeliveryView.NONE).with("deadLetters", deadLetters);
    }

    /** A bundle that holds no element. */
    public static ConsumerReport consumer(String queue, String node, String bundle, long idleMillis, Latency handling) {
        return remoteConsumers(queue, node, bundle, idleMillis, handling, 0);
    }

    /** Clients that hold no element. */
    public static ConsumerReport remoteConsumers(
            String queue, String node, String description, long idleMillis, Latency handling, int count) {
        return new ConsumerReport(queue, node, description, idleMillis, handling, count, 0, -1, 0);
    }

    /** The quorums of a cluster in which every reachable voter is healthy. */
    public static QuorumView quorums(int replication, int election, int commit, int heard, boolean writesAllowed) {
        int spare = heard - Math.max(replication, election);
        return new QuorumView(
                replication, election, commit, heard, writesAllowed, heard > 0 && spare >= 0, Math.max(0, spare), "");
    }
}
