package io.ngrid.node.osgi;

import io.ngrid.api.NGridListener;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeState;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.NodeStatus;
import java.util.function.Consumer;

/** Warns once if the cluster's replication quorum differs from the configured one. */
final class QuorumCheck implements NGridListener {
    private final String source;
    private final int configured;
    private final Consumer<String> log;
    private boolean checked;

    /**
     * Creates a check for one node.
     *
     * @param source the configuration file
     * @param configured the configured quorum, or 0 for a majority
     */
    QuorumCheck(String source, int configured, Consumer<String> log) {
        this.source = source;
        this.configured = configured;
        this.log = log;
    }

    @Override
    public synchronized void changed(NGridNode node) {
        NodeState state = node.state();
        if (checked || state != NodeState.LEADER && state != NodeState.FOLLOWER) {
            return; // the cluster may not have formed yet
        }
        checked = true;
        NodeStatus status = ((NodeAdmin) node).status();
        int voters = status.voters().size();
        int actual = status.quorums().replication();
        if (actual != (configured == 0 ? voters / 2 + 1 : configured)) {
            String value = configured == 0 ? "majority" : Integer.toString(configured);
            log.accept(
                    "%s: replication.quorum = %s is ignored: the cluster uses %s of %s; correct the file, or run ngrid:quorum-set %s"
                            .formatted(source, value, actual, voters, value));
        }
    }
}
