package io.ngrid.simulation;

import io.ngrid.api.NGridConfig;
import java.util.List;

/**
 * Starts one node for the first time with a peer list or W that differs from the others'. No cluster may form until the
 * configuration is corrected, and then one must [M1].
 */
final class Misconfiguration {
    private static final long SECOND = SimulatedCluster.SECOND;

    private final SimulatedCluster cluster;
    private final Plan plan;
    private final SimulatedNode node;

    Misconfiguration(SimulatedCluster cluster, Plan plan) {
        this.cluster = cluster;
        this.plan = plan;
        List<SimulatedNode> nodes = cluster.nodes();
        this.node = nodes.get(cluster.time().random().nextInt(nodes.size()));
    }

    /** Starts the node with the wrong configuration, and restarts it with the correct one a few seconds later. */
    void start() {
        NGridConfig wrong = wrong();
        cluster.trace().note(node + " is misconfigured: peers " + wrong.peers() + " W " + wrong.replicationQuorum());
        node.start(wrong);
        cluster.time().after(SECOND, 4 * SECOND, () -> {
            if (node.starts() > 1) {
                return; // a fault has already restarted it
            }
            cluster.monitor()
                    .require(
                            cluster.nodes().stream().noneMatch(SimulatedNode::isMember),
                            "[M1]",
                            () -> "a cluster formed although " + node + " was misconfigured: " + wrong);
            node.crash();
            node.start();
        });
    }

    private NGridConfig wrong() {
        NGridConfig.Builder builder = cluster.template(node);
        int size = plan.nodes();
        int kind = size > 2 ? cluster.time().random().nextInt(3) : 0;
        if (kind > 0) { // omit one peer, possibly with a W that is too large for the shorter list
            List<SimulatedNode> others =
                    cluster.nodes().stream().filter(peer -> peer != node).toList();
            SimulatedNode omitted = others.get(cluster.time().random().nextInt(others.size()));
            builder.peers(cluster.nodes().stream()
                    .filter(peer -> peer != omitted)
                    .map(SimulatedNode::address)
                    .toArray(String[]::new));
        }
        if (kind == 0) {
            builder.replicationQuorum(size > 1 ? 1 + plan.quorum() % size : 2);
        } else if (kind == 1) {
            builder.replicationQuorum(size);
        }
        return builder.build();
    }
}
