package io.ngrid.node.loop.group;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.node.loop.lanes.RateLimiter;
import io.ngrid.node.loop.leader.LeaderRequests;
import io.ngrid.node.loop.leader.LeaderSessions;
import io.ngrid.node.loop.leader.RequestLimiter;
import io.ngrid.node.loop.snapshot.SnapshotSender;
import io.ngrid.node.settings.NodeSettings;
import io.ngrid.node.state.MemoryLimits;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.Member;
import io.ngrid.spi.election.ElectionEvent;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.replication.ReplicationEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The state that exists only while this node leads, for one epoch: client requests, and snapshot transfers to
 * followers. Connects both to the group's cores. Event loop only.
 */
final class LeaderRole implements LeaderRequests.Log {
    final LeaderRequests requests;
    final SnapshotSender snapshots;
    private final GroupContext context;
    private final ElectionDriver election;
    private final ReplicationDriver replication;
    private final Timekeeper time;
    private final Set<Member> impairedDisks = new HashSet<>();
    private final Set<Member> awaitingCheckpoint = new HashSet<>();
    private boolean closed;

    /** Must be created before the replication core learns of the epoch, so that the next entry is the no-op [R2]. */
    LeaderRole(
            long epoch,
            GroupContext context,
            ElectionDriver election,
            ReplicationDriver replication,
            Timekeeper time,
            long now) {
        this.context = context;
        this.election = election;
        this.replication = replication;
        this.time = time;
        NGridConfig config = context.config();
        long timeoutNanos = config.electionTimeout().toNanos();
        snapshots = new SnapshotSender(
                epoch,
                context.limits(),
                context.store().checkpoints(),
                context.lanes(),
                timeoutNanos,
                new RateLimiter(config.snapshotRate(), now),
                context.host()::send,
                replication::handle);
        requests = new LeaderRequests(
                lastIndex() + 1,
                timeoutNanos,
                new LeaderSessions(context.self(), config.sessionTimeout().toNanos(), now),
                context.limits(),
                RequestLimiter.of(context.limits()),
                new MemoryLimits(config.mapsMemoryMax(), context.memory().budget()),
                context.applier().state(),
                this,
                context.clients(),
                context.reader(),
                context.repairer()::demand);
    }

    void disconnected(Member peer, long now) {
        requests.disconnected(peer);
        snapshots.disconnected(peer, now);
    }

    /** Writes do not wait for a voter whose disk is full or slow [R7]. */
    void onHeartbeat(Member from, Heartbeat heartbeat) {
        boolean impaired = heartbeat.reportsImpairedDisk();
        if (impaired) {
            impairedDisks.add(from);
        }
        if (impaired || impairedDisks.remove(from)) {
            replication.handle(new ReplicationEvent.DiskReported(
                    from, impaired, heartbeat.last().index()));
        }
    }

    /** [M12] The last checkpoint may be of a larger state, so this waits for one that covers the index. */
    void sendCurrentSnapshot(Member learner, long index) {
        if (!awaitingCheckpoint.add(learner)) {
            return;
        }
        CompletableFuture<Void> saved = new CompletableFuture<>();
        var _ = saved.whenComplete((_, failure) -> context.lanes().loop().execute(() -> {
            awaitingCheckpoint.remove(learner);
            if (failure == null && !closed) { // otherwise the learner asks again
                replication.handle(new ReplicationEvent.SnapshotRequested(learner));
            }
        }));
        context.checkpointer().request(index, saved);
    }

    void tick(long now) {
        requests.tick(now);
        snapshots.tick(now);
    }

    long nextNanos() {
        return Math.min(snapshots.nextNanos(), requests.nextNanos());
    }

    void close() {
        closed = true;
        requests.end();
        snapshots.stop();
    }

    // ---- the log, as client requests see it

    @Override
    public long lastIndex() {
        return context.store().log().last().index();
    }

    @Override
    public void propose(List<byte[]> payloads) {
        List<ReplicationEvent.Proposal> proposals = new ArrayList<>(payloads.size());
        payloads.forEach(payload -> proposals.add(new ReplicationEvent.Proposal(EntryKind.COMMAND, payload)));
        replication.handle(new ReplicationEvent.Proposed(proposals));
    }

    @Override
    public long room() {
        long localLag = context.store().log().stagedBytes(); // the leader's disk counts like any other [R7]
        return Math.min(
                replication.core.room(), Math.max(0, NodeSettings.maxUnflushedBytes(context.config()) - localLag));
    }

    @Override
    public long time() {
        return time.logTime(context.lanes().nanoTime());
    }

    @Override
    public boolean awaitsVoters() {
        return context.host().awaitsVoters();
    }

    @Override
    public List<NodeId> laggingVoters() {
        return replication.laggingVoters();
    }

    @Override
    public void confirmReads(long firstRead, long lastRead) {
        long round = election.core.nextRound();
        for (long read = firstRead; read <= lastRead; read++) {
            replication.handle(new ReplicationEvent.ReadRequested(read, round));
        }
        election.handle(new ElectionEvent.RoundRequested());
    }

    @Override
    public long readIndexFor(Member sender, long epoch) {
        return context.rollbacks().rejects(sender) ? -1 : replication.core.readIndexFor(sender, epoch); // [M8]
    }

    @Override
    public boolean isKnownTo(Member follower, long index) {
        return replication.core.isKnownTo(follower, index);
    }

    @Override
    public long replicaIndex(Member node) {
        return replication.core.sentIndexOf(node);
    }

    @Override
    public void announceCommit(Member node, long index) {
        replication.handle(new ReplicationEvent.CommitAwaited(node, index));
    }

    @Override
    public void busiestNodeChanged(Member node) {
        replication.handle(new ReplicationEvent.BusiestNodeChanged(node));
    }
}
