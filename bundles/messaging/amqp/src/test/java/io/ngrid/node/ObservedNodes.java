package io.ngrid.node;

import static io.ngrid.node.NGridNodes.loadService;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.lanes.Lanes;
import io.ngrid.node.loop.lanes.ThreadLanes;
import io.ngrid.spi.election.ElectionFactory;
import io.ngrid.spi.replication.ReplicationFactory;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.transport.TransportFactory;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Starts nodes whose threads and disks a test can reach. It is in this package because the node's constructor is not public. */
public final class ObservedNodes {
    private ObservedNodes() {}

    /** @param threads receives each lane that the node starts */
    public static NGridNode start(NGridConfig config, Consumer<Executor> threads, UnaryOperator<Disk> disk) {
        StorageFactory storage = loadService(StorageFactory.class);
        NodeDependencies dependencies = new NodeDependencies(
                loadService(TransportFactory.class),
                loadService(ElectionFactory.class),
                loadService(ReplicationFactory.class),
                storage,
                () -> disk.apply(storage.disk(config.dataDirectory())),
                new ObservedLanes(new ThreadLanes(config.nodeId()), threads),
                new Random());
        RunningNode node = new RunningNode(config, dependencies);
        node.start();
        return node;
    }

    private record ObservedLanes(Lanes real, Consumer<Executor> threads) implements Lanes {
        @Override
        public Lane start(String role, Lane.Tick tick, Consumer<Throwable> failed) {
            Lane lane = real.start(role, tick, failed);
            threads.accept(lane::execute);
            return lane;
        }

        @Override
        public long nanoTime() {
            return real.nanoTime();
        }
    }
}
