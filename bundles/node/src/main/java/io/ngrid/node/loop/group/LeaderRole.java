package io.ngrid.node.loop.group;

import io.ngrid.api.NodeId;
import io.ngrid.node.loop.lanes.RateLimiter;
import io.ngrid.node.loop.leader.ElementReader;
import io.ngrid.node.loop.leader.LeaderRequests;
import io.ngrid.node.loop.leader.LeaderSessions;
import io.ngrid.node.loop.leader.RequestLimiter;
import io.ngrid.node.loop.snapshot.SnapshotSender;
import io.ngrid.node.state.MemoryLimits;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.Member;
import io.ngrid.spi.election.ElectionEvent;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.SnapshotChunk;
import io.ngrid.spi.replication.ReplicationEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What a node has only while it leads, for one epoch: the requests of all callers, and the snapshots on their way to
 * followers. Connects both with the cores of its group. Event loop only.
 */
final class LeaderRole implements LeaderRequests.Log, SnapshotSender.Host {
    private final ReplicatedGroup group;
    final LeaderRequests requests;
    final SnapshotSender snapshots;
    private final Set<Member> weakDisks = new HashSet<>();

    /** Made before the replication core hears of the epoch: its first entry is the no-op [R2]. */
    LeaderRole(long epoch, ReplicatedGroup group, ElementReader bodies, long now) {
        this.group = group;
        long timeoutNanos = group.config.electionTimeout().toNanos();
        snapshots = new SnapshotSender(
                epoch,
                group.store.checkpoints(),
                group.lanes,
                timeoutNanos,
                new RateLimiter(group.config.snapshotRate(), now),
                this);
        requests = new LeaderRequests(
                lastIndex() + 1,
                timeoutNanos,
                new LeaderSessions(group.self, group.config.sessionTimeout().toNanos(), now),
                RequestLimiter.withDefaults(),
                new MemoryLimits(group.config.mapsMemoryMax()),
                group.state(),
                this,
                group.callers,
                bodies);
    }

    void disconnected(Member peer, long now) {
        requests.disconnected(peer);
        snapshots.disconnected(peer, now);
    }

    /** Writes do not wait for a voter whose disk is weak [R7]. */
    void onHeartbeat(Member from, Heartbeat beat) {
        boolean weak = beat.reportsImpairedDisk();
        if (weak) {
            weakDisks.add(from);
        }
        if (weak || weakDisks.remove(from)) {
            group.replicate(new ReplicationEvent.DiskReported(from, weak));
        }
    }

    void tick(long now) {
        requests.tick(now);
        snapshots.tick(now);
    }

    long nextNanos() {
        return Math.min(snapshots.nextNanos(), requests.nextNanos());
    }

    void end() {
        requests.end();
        snapshots.stop();
    }

    // ---- the log, for requests

    @Override
    public long lastIndex() {
        return group.log().last().index();
    }

    @Override
    public void propose(List<byte[]> payloads) {
        group.replicate(new ReplicationEvent.Proposed(payloads.stream()
                .map(payload -> new ReplicationEvent.Proposal(EntryKind.COMMAND, payload))
                .toList()));
    }

    @Override
    public long room() {
        long behind = group.log().stagedBytes(); // the leader's own disk counts like any other [R7]
        return Math.min(group.replication.room(), Math.max(0, group.config.replicationLagMax() - behind));
    }

    @Override
    public long time() {
        return group.logTime();
    }

    @Override
    public List<NodeId> laggingVoters() {
        return group.awaited();
    }

    @Override
    public void confirmReads(long firstRead, long lastRead) {
        long round = group.election.nextRound();
        for (long read = firstRead; read <= lastRead; read++) {
            group.replicate(new ReplicationEvent.ReadRequested(read, round));
        }
        group.elect(new ElectionEvent.RoundRequested());
    }

    @Override
    public boolean isKnownTo(Member follower, long index) {
        return group.replication.isKnownTo(follower, index);
    }

    @Override
    public void busiestNodeChanged(Member node) {
        group.replicate(new ReplicationEvent.BusiestNodeChanged(node));
    }

    // ---- the followers, for snapshots

    @Override
    public void send(NodeId to, SnapshotChunk chunk) {
        group.host.send(to, chunk);
    }

    @Override
    public void pinned(Member to, long index) {
        group.replicate(new ReplicationEvent.SnapshotPinned(to, index));
    }

    @Override
    public void progressed(Member to, long bytes) {
        group.replicate(new ReplicationEvent.SnapshotProgressed(to, bytes));
    }
}
