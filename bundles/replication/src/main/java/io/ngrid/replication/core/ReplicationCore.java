package io.ngrid.replication.core;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.LogReader;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.LogEntries;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.replication.Replication;
import io.ngrid.spi.replication.ReplicationEffect;
import io.ngrid.spi.replication.ReplicationEvent;
import io.ngrid.spi.replication.ReplicationOptions;
import io.ngrid.spi.replication.ReplicationView;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replication state machine of one node. Dispatches each event to the current role.
 *
 * <pre>
 * follower(e)  Follow(e or higher) -> follower     Lead(higher, or e if never led) -> leader
 * leader(e)    Follow(e or higher) -> follower     Lead(higher)                    -> leader
 * </pre>
 *
 * <p>Any other transition throws {@link IllegalStateException}: the epoch never decreases, and each epoch is led only
 * once.
 */
public final class ReplicationCore implements Replication {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicationCore.class);

    private final LocalLog local;
    private final CatchUp catchUp;
    private final Map<NodeId, Member> connected = new TreeMap<>();
    private long epoch;
    private long ledEpoch;
    private Follower follower;
    private @Nullable Leader leader;

    /**
     * Creates the state machine as a follower without a leader.
     *
     * @param options the initial state and settings
     * @param log read access to the log
     * @param nowNanos the current monotonic time
     */
    public ReplicationCore(ReplicationOptions options, LogReader log, long nowNanos) {
        local = new LocalLog(options, log, nowNanos);
        catchUp = new CatchUp(local);
        epoch = log.last().epoch();
        follower = new Follower(local, epoch, null);
    }

    @Override
    public List<ReplicationEffect> handle(ReplicationEvent event, long nowNanos) {
        Effects out = new Effects();
        local.tail.begin();
        dispatch(event, out, nowNanos);
        if (leader != null) {
            leader.advance(connected.values(), out, nowNanos);
        }
        return out.list();
    }

    private void dispatch(ReplicationEvent event, Effects out, long nowNanos) {
        switch (event) {
            case ReplicationEvent.Acked acked
            when leader != null -> leader.onAck(acked.from(), acked.ack(), out, nowNanos);
            case ReplicationEvent.Acked acked -> follower.onLeaderFlushed(acked.from(), acked.ack(), out);
            case ReplicationEvent.Requested requested -> requested(requested, out, nowNanos);
            case ReplicationEvent.Flushed flushed -> flushed(flushed.ticket(), out);
            case ReplicationEvent.Proposed proposed ->
                requireLeader(proposed).onProposed(proposed.proposals(), connected.values(), out, nowNanos);
            case ReplicationEvent.DeadlineSet set -> local.deadline(set.logTime());
            case ReplicationEvent.LeaderCommit commit -> onLeaderCommit(commit, out);
            case ReplicationEvent.Tick _ when leader != null -> leader.tick(out, nowNanos);
            case ReplicationEvent.Lead lead -> lead(lead, out, nowNanos);
            case ReplicationEvent.Follow follow -> follow(follow.epoch(), follow.leader());
            case ReplicationEvent.Connected peer -> connected(peer.peer());
            case ReplicationEvent.Disconnected peer -> disconnected(peer.peer());
            case ReplicationEvent.FetchNeeded needed -> catchUp.sendFetch(needed.from(), needed.number(), out);
            case ReplicationEvent.FetchReceived request -> catchUp.onFetch(request.from(), request.fetch(), epoch, out);
            case ReplicationEvent.EntriesFetched fetched -> entriesFetched(fetched.entries(), out, nowNanos);
            case ReplicationEvent.PrepareTransfer transfer ->
                requireLeader(transfer).transferLeadership(transfer.voter(), out, nowNanos);
            case ReplicationEvent.WritesRefused writes ->
                requireLeader(writes).setWritesRefused(writes.refused(), out, nowNanos);
            case ReplicationEvent.ReadRequested read -> requireLeader(read).onReadRequested(read.read(), read.round());
            case ReplicationEvent.Echoed echoed
            when leader != null -> leader.onHeartbeatEcho(echoed.from(), echoed.round());
            case ReplicationEvent.DiskReported report
            when leader != null -> leader.onDiskStatus(report.from(), report.impaired(), report.lastIndex());
            case ReplicationEvent.BusiestNodeChanged moved when leader != null -> leader.preferFollower(moved.node());
            case ReplicationEvent.CommitAwaited awaited
            when leader != null -> leader.onCommitAwaited(awaited.follower(), awaited.index(), out);
            case ReplicationEvent.SnapshotRequested requested
            when leader != null -> leader.onSnapshotRequested(requested.from(), out);
            case ReplicationEvent.SnapshotPinned pinned
            when leader != null -> leader.onSnapshotPinned(pinned.to(), pinned.index());
            case ReplicationEvent.SnapshotProgressed moved
            when leader != null -> leader.onSnapshotProgress(moved.to(), moved.bytes(), nowNanos);
            // These concern only a leader, so they are stale on a node that has stepped down.
            case ReplicationEvent.Tick _,
                    ReplicationEvent.Echoed _,
                    ReplicationEvent.DiskReported _,
                    ReplicationEvent.BusiestNodeChanged _,
                    ReplicationEvent.CommitAwaited _,
                    ReplicationEvent.SnapshotRequested _,
                    ReplicationEvent.SnapshotPinned _,
                    ReplicationEvent.SnapshotProgressed _ -> {}
        }
    }

    private void lead(ReplicationEvent.Lead lead, Effects out, long nowNanos) {
        long newEpoch = lead.epoch();
        if (newEpoch < epoch || newEpoch == ledEpoch) {
            throw new IllegalStateException(
                    "asked to lead epoch " + newEpoch + " in epoch " + epoch + ", having led epoch " + ledEpoch);
        }
        epoch = newEpoch;
        ledEpoch = newEpoch;
        follower = new Follower(local, epoch, null);
        leader = new Leader(local, lead, connected.values(), out, nowNanos);
        LOG.debug(
                "node={} role=leader epoch={} noOp={} commitIndex={}",
                local.self,
                epoch,
                leader.noOpIndex(),
                local.commitment.index());
    }

    private void follow(long newEpoch, @Nullable NodeId newLeader) {
        if (newEpoch < epoch) {
            throw new IllegalStateException("asked to follow epoch " + newEpoch + " in epoch " + epoch);
        }
        if (leader != null || newEpoch > epoch) {
            epoch = newEpoch;
            leader = null; // drops the pending reads too
            follower = new Follower(local, epoch, newLeader);
            LOG.debug(
                    "node={} role=follower epoch={} leader={} last={}",
                    local.self,
                    epoch,
                    newLeader,
                    local.tail.last());
        } else {
            follower.follow(newLeader);
        }
    }

    private void connected(Member peer) {
        connected.put(peer.node(), peer);
        if (leader != null) {
            leader.onConnected(peer);
        }
    }

    private void disconnected(Member peer) {
        connected.remove(peer.node(), peer);
        if (leader != null) {
            leader.onDisconnected(peer);
        }
    }

    private void requested(ReplicationEvent.Requested event, Effects out, long nowNanos) {
        long requestEpoch = event.request().epoch();
        if (requestEpoch < epoch) {
            out.send(
                    event.from(),
                    new ReplicationAck(
                            epoch,
                            local.self.storage(),
                            false,
                            local.tail.last().index() + 1,
                            event.request().previous().index()));
            return;
        }
        if (requestEpoch > epoch || requestEpoch == ledEpoch) {
            throw new IllegalStateException("request of epoch " + requestEpoch + " from " + event.from() + " in epoch "
                    + epoch + ", having led epoch " + ledEpoch);
        }
        follower.onRequest(event.from(), event.request(), out, nowNanos);
    }

    /** [E4] This node must have persisted the sender's epoch before it appends the sender's entries. */
    private void entriesFetched(LogEntries fetched, Effects out, long nowNanos) {
        if (leader != null || fetched.epoch() > epoch) {
            throw new IllegalStateException("entries fetched from a node in epoch " + fetched.epoch() + " at one that "
                    + (leader != null ? "leads" : "is in") + " epoch " + epoch);
        }
        catchUp.onFetched(fetched, follower.adoptFetched(fetched, out, nowNanos), out);
    }

    private void onLeaderCommit(ReplicationEvent.LeaderCommit commit, Effects out) {
        if (leader == null && commit.epoch() == epoch) {
            follower.onCommitIndex(commit.commitIndex(), commit.releaseIndex(), out);
        }
    }

    private void flushed(long ticket, Effects out) {
        local.tail.onFlushed(ticket);
        catchUp.onFlushed(ticket, out);
        if (leader == null) {
            follower.onFlushed(out);
        }
    }

    private Leader requireLeader(ReplicationEvent event) {
        if (leader == null) {
            throw new IllegalStateException(
                    event.getClass().getSimpleName() + " at a node that does not lead epoch " + epoch);
        }
        return leader;
    }

    @Override
    public long nextTickNanos() {
        return leader == null ? Long.MAX_VALUE : leader.nextTickNanos();
    }

    @Override
    public long room() {
        return leader == null ? 0 : leader.proposalBudget();
    }

    @Override
    public long readIndexFor(Member sender, long epoch) {
        return leader == null ? -1 : leader.readIndexFor(sender, epoch);
    }

    @Override
    public boolean isKnownTo(Member member, long index) {
        return leader != null && leader.isKnownTo(member, index);
    }

    @Override
    public long sentIndexOf(Member member) {
        return leader == null ? 0 : leader.sentIndexOf(member);
    }

    @Override
    public long logTime(long nowNanos) {
        return local.stamp(nowNanos);
    }

    @Override
    public Configuration configuration() {
        return local.configuration();
    }

    @Override
    public ReplicationView view() {
        return new ReplicationView(
                local.configuration(),
                local.commitment.index(),
                leader == null ? 0 : leader.answerableIndex(),
                leader == null ? 0 : leader.noOpIndex(),
                local.commitment.release(),
                leader == null ? Long.MAX_VALUE : leader.boundedIndex(),
                leader == null ? List.of() : leader.progress());
    }
}
