package io.ngrid.node;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.spi.election.ElectionFactory;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.transport.NettyTransportFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

/** Starts nodes whose storage a test can damage, and whose calls it can time out. */
final class FaultyNodes {
    private final Map<NodeId, FaultyStorageFactory> faults = new HashMap<>();
    private final Map<NodeId, SkippingLanes> lanes = new HashMap<>();

    NGridNode start(NGridConfig config) {
        FaultyStorageFactory storage = new FaultyStorageFactory();
        faults.put(config.nodeId(), storage);
        SkippingLanes nodeLanes = new SkippingLanes(config.nodeId());
        lanes.put(config.nodeId(), nodeLanes);
        return start(config, nodeLanes, new CoreElectionFactory(), storage);
    }

    static NGridNode start(NGridConfig config, SkippingLanes lanes, ElectionFactory election, StorageFactory storage) {
        NodeDependencies dependencies = new NodeDependencies(
                new NettyTransportFactory(),
                election,
                new CoreReplicationFactory(),
                storage,
                () -> storage.disk(config.dataDirectory()),
                lanes,
                new Random());
        RunningNode node = new RunningNode(config, dependencies);
        node.start();
        return node;
    }

    /** See {@link SkippingLanes#expireCalls}. */
    void expireCalls(NGridNode node) {
        Objects.requireNonNull(lanes.get(node.id())).expireCalls();
    }

    /** The node's fault injector; no faults are active initially. */
    FaultyStorageFactory faults(NGridNode node) {
        return Objects.requireNonNull(faults.get(node.id()));
    }
}
