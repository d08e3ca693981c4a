package io.ngrid.node;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.node.backup.Recovery;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.lanes.ThreadLanes;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.Seed;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.transport.NettyTransportFactory;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;

/** Starts real nodes that support only the feature levels up to a given one, and creates the data of older releases. */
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

    /**
     * Creates the data directory of a single node that has executed actions at an old feature level. No node of this release could write it.
     *
     * @param actions must store no element, because the directory gets no bodies
     */
    public static void createData(NGridConfig config, int level, Action... actions) {
        Member self = new Member(config.nodeId(), new StorageId(UUID.randomUUID()));
        ClusterId cluster = new ClusterId(UUID.randomUUID());
        UUID session = UUID.randomUUID();
        GridState state = applied(
                GridState.EMPTY, EntryKind.CONFIGURATION, new Configuration(cluster, List.of(self), 0, level).encode());
        state = applied(state, EntryKind.COMMAND, CommandCodec.encode(new Command.OpenSession(session, self, 0)));
        for (int i = 0; i < actions.length; i++) {
            Command command = new Command.Execute(session, i + 1, 1, List.of(), List.of(), actions[i]);
            state = applied(state, EntryKind.COMMAND, CommandCodec.encode(command));
        }
        GridState last = state;
        new NqueueStorageFactory()
                .create(
                        config.dataDirectory(),
                        new Identity(self.node(), self.storage(), cluster, 0, level),
                        new Seed(
                                new LogPosition(1, last.appliedIndex()),
                                last.time(),
                                out -> StateCodec.write(last, out),
                                Map.of()),
                        new Random());
    }

    private static GridState applied(GridState state, EntryKind kind, byte[] payload) {
        long index = state.appliedIndex() + 1;
        return state.apply(new LogEntry(index, 1, index, kind, payload)).state();
    }
}
