package io.ngrid.node;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.lock.NodeLocks;
import io.ngrid.node.client.topic.TemporaryQueues;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.runtime.worker.Workers;

/**
 * A node with the parts that {@code ngrid-testing} controls. This is not an API, and can change in any release.
 */
public record NodeInternals(
        NGridNode node, GridClient client, Workers<?> workers, NodeLocks locks, TemporaryQueues temporaries) {
    /**
     * Starts a node that does not access its data directory. Its holders do not time their leases, so a lease ends only
     * when the log says so, however long a test or a debugger pauses.
     */
    public static NodeInternals start(NGridConfig config, NodeDependencies dependencies) {
        NodeParts parts = new NodeParts(config, dependencies, () -> 0, false);
        RunningNode node = new RunningNode(parts, "");
        node.start();
        return new NodeInternals(node, parts.client, parts.workers, parts.locks, parts.temporaries);
    }
}
