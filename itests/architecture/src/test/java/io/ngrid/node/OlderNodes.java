package io.ngrid.node;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.node.backup.Recovery;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.lanes.ThreadLanes;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.transport.NettyTransportFactory;
import java.time.InstantSource;
import java.util.Random;

/** Starts real nodes that support only the feature levels up to a given one. */
public final class OlderNodes {
    private OlderNodes() {}

    public static NGridNode start(NGridConfig config, int level) {
        return start(config, level, InstantSource.system());
    }

    public static NGridNode start(NGridConfig config, int level, InstantSource wallClock) {
        NqueueStorageFactory storage = new NqueueStorageFactory();
        RunningNode node = new RunningNode(
                config,
                new NodeDependencies(
                        new NettyTransportFactory(),
                        new CoreElectionFactory(),
                        new CoreReplicationFactory(),
                        storage,
                        () -> Recovery.openDisk(storage, config.dataDirectory(), new Random()),
                        new ThreadLanes(config.nodeId()),
                        new Random(),
                        level,
                        wallClock));
        node.start();
        return node;
    }
}
