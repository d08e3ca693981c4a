package io.ngrid.node.osgi;

import io.ngrid.api.NGridListener;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeState;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeView;
import java.util.function.Consumer;

/** Says once that the cluster keeps another replication quorum than the file names. */
final class QuorumCheck implements NGridListener {
    private final String source;
    private final int named;
    private final Consumer<String> log;
    private boolean checked;

    /**
     * Checks one node.
     *
     * @param source the file
     * @param named its value, 0 for a majority
     */
    QuorumCheck(String source, int named, Consumer<String> log) {
        this.source = source;
        this.named = named;
        this.log = log;
    }

    @Override
    public synchronized void changed(NGridNode node) {
        NodeState state = node.state();
        if (checked || state != NodeState.LEADER && state != NodeState.FOLLOWER) {
            return; // the cluster may still have to form
        }
        checked = true;
        NodeStatus status = ((NodeView) node).status();
        int nodes = status.voters().size();
        int kept = status.quorums().replication();
        if (kept != (named == 0 ? nodes / 2 + 1 : named)) {
            String value = named == 0 ? "majority" : Integer.toString(named);
            log.accept(
                    "%s: replication.quorum = %s does not count: the cluster keeps %s of %s; correct the file, or run ngrid:quorum-set %s at the leader"
                            .formatted(source, value, kept, nodes, value));
        }
    }
}
