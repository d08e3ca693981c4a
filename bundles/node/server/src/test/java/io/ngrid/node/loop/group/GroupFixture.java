package io.ngrid.node.loop.group;

import io.ngrid.api.Durability;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.node.loop.GroupBootstrap;
import io.ngrid.node.loop.apply.Applier;
import io.ngrid.node.loop.lanes.GuardedLanes;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.lanes.Lanes;
import io.ngrid.node.loop.leader.LeaderRequests;
import io.ngrid.node.loop.repair.IntegrityState;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.state.ChangedNames;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.StateHash;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.message.ElectionRequest;
import io.ngrid.spi.message.ElectionResponse;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.message.ReplicationRequest;
import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.IncomingSnapshot;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.testkit.MemoryDisk;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The group of node-2 in a three-node cluster, with real cores and storage. The test acts as the other nodes and runs
 * the lanes manually; tasks for the event loop run immediately.
 */
final class GroupFixture implements GroupHost, LeaderRequests.Out {
    final MemoryDisk disk = new MemoryDisk(1);
    final Member self;
    final Member one = new Member(new NodeId("node-1"), new StorageId(new UUID(0, 1)));
    final Member three = new Member(new NodeId("node-3"), new StorageId(new UUID(0, 3)));
    final List<Message> sent = new ArrayList<>();
    final List<Throwable> failures = new ArrayList<>();
    /** Heartbeats whose last log position did not match the log. */
    final List<Heartbeat> staleHeartbeats = new ArrayList<>();

    final Storage storage;
    Consumer<IncomingSnapshot> onInstall = snapshot -> {
        throw new IllegalStateException("no snapshot was sent");
    };
    final ReplicatedGroup group;
    private final ChangeLog log;
    private final Map<String, ManualLane> lanes = new HashMap<>();
    long now = 1_000_000_000L;

    GroupFixture() {
        NGridConfig config = NGridConfig.builder().nodeId("node-2").build();
        storage = new NqueueStorageFactory()
                .open(disk, StorageOptions.of(config.nodeId(), Durability.FSYNC), new Random(1));
        self = new Member(config.nodeId(), storage.identity().storage());
        Configuration voters = new Configuration(new ClusterId(new UUID(1, 1)), List.of(one, self, three), 0);
        LogEntry formation = new LogEntry(1, 1, 0, EntryKind.CONFIGURATION, voters.encode());
        GroupBootstrap start = GroupBootstrap.fresh(storage.form(formation, voters.cluster()), voters);
        log = start.group().log();
        Lanes manualLanes = new ManualLanes();
        ManualLane loop = (ManualLane) manualLanes.start("loop", at -> Long.MAX_VALUE, this::handleFailure);
        loop.direct = true;
        group = new ReplicatedGroup(
                self,
                start.group(),
                new CoreElectionFactory().create(start.electionOptions(self, config), new Random(1), now),
                new CoreReplicationFactory()
                        .create(start.replicationOptions(self, config, SizeLimits.DEFAULT), log, now),
                GridState.EMPTY,
                new GuardedLanes(manualLanes, loop),
                config,
                SizeLimits.DEFAULT,
                this,
                this,
                () -> 1,
                start.timeOptions(config, () -> Instant.EPOCH.plusNanos(now)),
                GroupBootstrap.memoryOptions(config),
                now);
        group.connected(one, now);
        group.connected(three, now);
    }

    @Override
    public @Nullable Member connected(NodeId peer) {
        return group.configuration().voter(peer);
    }

    @Override
    public void handleFailure(Throwable e) {
        failures.add(e);
        group.degrade(now); // as the engine does
    }

    // ---- the leader, node-3

    void request(long epoch, LogPosition previous, long commitIndex, LogEntry... entries) {
        request(three, epoch, previous, commitIndex, entries);
    }

    /** Sends a replication request from the given leader. */
    void request(Member from, long epoch, LogPosition previous, long commitIndex, LogEntry... entries) {
        group.received(from, new ReplicationRequest(epoch, previous, commitIndex, Arrays.asList(entries)), now);
    }

    /** Sends a heartbeat from a voter that has lost its leader too. */
    void lostLeader(Member voter, long epoch, LogPosition last, boolean forfeits) {
        List<NodeId> reachable = List.of(one, self, three).stream()
                .filter(other -> !other.equals(voter))
                .map(Member::node)
                .toList();
        Heartbeat heartbeat = new Heartbeat(
                epoch,
                null,
                last,
                1,
                0,
                reachable,
                true,
                forfeits,
                true,
                false,
                now,
                0,
                0,
                false,
                StateHash.NONE,
                false,
                0,
                null);
        group.received(voter, heartbeat, now);
    }

    /** Gets this node elected. */
    void lead() {
        for (int i = 0; sent(ReplicationRequest.class).isEmpty(); i++) {
            if (i == 50) {
                throw new AssertionError("the node was not elected");
            }
            now += 100_000_000;
            lostLeader(one, 1, new LogPosition(1, 1), true);
            lostLeader(three, 1, new LogPosition(1, 1), true);
            group.tick(now);
            for (ElectionRequest request : sent(ElectionRequest.class)) {
                long voterEpoch = request.preVote() ? request.epoch() - 1 : request.epoch();
                group.received(
                        three,
                        new ElectionResponse(request.preVote(), request.epoch(), request.attempt(), true, voterEpoch),
                        now);
            }
        }
    }

    /** The sent messages of a type. */
    <T extends Message> List<T> sent(Class<T> kind) {
        return sent.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    static LogEntry entry(long epoch, long index) {
        return new LogEntry(index, epoch, index, EntryKind.NO_OP, new byte[0]);
    }

    /** Runs a lane's queued tasks, then its tick. */
    void run(String lane) {
        lanes.get(lane).run();
    }

    /** The acknowledgements sent since the last call. */
    List<ReplicationAck> acks() {
        List<ReplicationAck> acks = sent.stream()
                .filter(ReplicationAck.class::isInstance)
                .map(ReplicationAck.class::cast)
                .toList();
        sent.clear();
        return acks;
    }

    // ---- callbacks of the group

    @Override
    public void send(NodeId to, Message message) {
        sent.add(message);
        if (message instanceof Heartbeat heartbeat && !heartbeat.last().equals(log.last())) {
            staleHeartbeats.add(heartbeat);
        }
    }

    @Override
    public void respond(Member to, Response response, Runnable accepted) {}

    @Override
    public boolean isReachable(Member to) {
        return true;
    }

    @Override
    public void configured(Configuration configuration) {}

    @Override
    public boolean isAwaited(Applier.AppliedCommand command) {
        return false;
    }

    @Override
    public void complete(Applier.AppliedCommand command) {}

    @Override
    public void applied(GridState state, ChangedNames names) {}

    @Override
    public void mapsChanged(GridState state, List<MapChange> changes) {}

    @Override
    public void install(IncomingSnapshot snapshot) {
        onInstall.accept(snapshot);
    }

    @Override
    public void configuring(Configuration configuration) {}

    @Override
    public boolean awaitsVoters() {
        return false;
    }

    @Override
    public IntegrityState integrity() {
        return new IntegrityState();
    }

    @Override
    public void transferFailed(String reason) {}

    @Override
    public void diverged(String reason) {}

    @Override
    public void rollbackDetected(String reason) {}

    @Override
    public void truncationVetoed(String reason) {}

    @Override
    public void divided(String reason) {}

    @Override
    public void divisionResolved() {}

    private final class ManualLanes implements Lanes {
        @Override
        public Lane start(String role, Lane.Tick tick, Consumer<Throwable> failed) {
            ManualLane lane = new ManualLane(tick, failed);
            lane.direct = role.equals("log"); // votes are written immediately, the log only on run("log")
            lanes.put(role, lane);
            return lane;
        }

        @Override
        public long nanoTime() {
            return now;
        }
    }

    private final class ManualLane implements Lane {
        private final Deque<Runnable> tasks = new ArrayDeque<>();
        private final Lane.Tick tick;
        private final Consumer<Throwable> failed;
        boolean direct;

        ManualLane(Lane.Tick tick, Consumer<Throwable> failed) {
            this.tick = tick;
            this.failed = failed;
        }

        void run() {
            try {
                while (!tasks.isEmpty()) {
                    tasks.remove().run();
                }
                tick.run(now);
            } catch (RuntimeException e) {
                failed.accept(e);
            }
        }

        @Override
        public boolean execute(Runnable task) {
            if (direct) {
                task.run();
            } else {
                tasks.add(task);
            }
            return true;
        }

        @Override
        public void wake() {}

        @Override
        public void stop() {}
    }

    @Override
    public void flushed(ChangeLog.FlushStats stats, long now) {}
}
