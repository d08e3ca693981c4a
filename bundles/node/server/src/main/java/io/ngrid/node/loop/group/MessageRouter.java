package io.ngrid.node.loop.group;

import io.ngrid.node.loop.snapshot.SnapshotReceiver;
import io.ngrid.spi.Member;
import io.ngrid.spi.election.ElectionEvent;
import io.ngrid.spi.message.BodyRequest;
import io.ngrid.spi.message.BodyResponse;
import io.ngrid.spi.message.CallMessage;
import io.ngrid.spi.message.ClockReport;
import io.ngrid.spi.message.ElectionRequest;
import io.ngrid.spi.message.ElectionResponse;
import io.ngrid.spi.message.FormationNotice;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.LeadershipTransfer;
import io.ngrid.spi.message.LearnerNotice;
import io.ngrid.spi.message.LogEntries;
import io.ngrid.spi.message.LogFetch;
import io.ngrid.spi.message.ManagementMessage;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.message.ReplicationRequest;
import io.ngrid.spi.message.SnapshotAck;
import io.ngrid.spi.message.SnapshotChunk;
import io.ngrid.spi.message.StorageHistories;
import io.ngrid.spi.replication.ReplicationEvent;

/** Routes peer messages to the components of a group, after any vote in flight is durable [E1]. Event loop only. */
final class MessageRouter {
    private final GroupContext context;
    private final GroupState state;
    private final ElectionDriver election;
    private final ReplicationDriver replication;
    private final Timekeeper time;
    private final SnapshotReceiver snapshots;
    private final Runnable compareStates;

    MessageRouter(
            GroupContext context,
            GroupState state,
            ElectionDriver election,
            ReplicationDriver replication,
            Timekeeper time,
            SnapshotReceiver snapshots,
            Runnable compareStates) {
        this.context = context;
        this.state = state;
        this.election = election;
        this.replication = replication;
        this.time = time;
        this.snapshots = snapshots;
        this.compareStates = compareStates;
    }

    void received(Member from, Message message, long now) {
        VoteWriter votes = context.votes();
        if (votes.isOverdue(now)) {
            trackLeader(from, message);
        } else if (votes.isWriting()) {
            votes.whenDurable(() -> received(from, message, state.now));
        } else {
            state.now = now;
            if (message instanceof StorageHistories histories) {
                context.rollbacks().received(from, histories);
            } else if (!context.rollbacks().rejects(from)) {
                route(from, message);
            }
        }
    }

    /** A node whose disk hangs can only track the current leader, so that local calls still reach it. */
    private void trackLeader(Member from, Message message) {
        if (message instanceof Heartbeat heartbeat
                && from.node().equals(heartbeat.leader())
                && heartbeat.epoch() >= state.epoch) {
            state.epoch = heartbeat.epoch();
            state.leader = from.node();
        }
    }

    private void route(Member from, Message message) {
        state.recordContact(from);
        switch (message) {
            case ReplicationRequest request -> {
                if (request.epoch() >= state.epoch) {
                    election.handle(new ElectionEvent.LeaderSeen(from, request.epoch()));
                }
                replication.handle(new ReplicationEvent.Requested(from, request));
            }
            case ReplicationAck ack -> {
                context.rollbacks().onAck(from, ack);
                if (ack.accepted() && state.role != null) {
                    context.fsyncs().acknowledgedByFollower(ack.index(), state.now);
                }
                if (ack.epoch() > state.epoch) {
                    election.handle(new ElectionEvent.EpochSeen(ack.epoch()));
                }
                replication.handle(new ReplicationEvent.Acked(from, ack));
            }
            case Heartbeat heartbeat -> {
                election.handle(new ElectionEvent.Received(from, heartbeat));
                context.votes().whenDurable(() -> onHeartbeat(from, heartbeat));
            }
            case LogFetch fetch -> replication.handle(new ReplicationEvent.FetchReceived(from, fetch));
            case SnapshotChunk chunk -> {
                if (isCurrentLeader(from, chunk.epoch()) && state.role == null) {
                    snapshots.received(from, chunk);
                }
            }
            case SnapshotAck ack -> {
                if (state.role != null) {
                    state.role.snapshots.acked(from, ack, state.now);
                }
            }
            case BodyRequest request -> context.repairer().received(from, request);
            case BodyResponse response -> context.repairer().received(from, response);
            case LearnerNotice notice -> onLearnerNotice(from, notice.kind());
            case ClockReport report -> time.received(from, report, state.now);
            case ElectionResponse response -> {
                time.received(from, response);
                election.handle(new ElectionEvent.Received(from, response));
            }
            case ElectionRequest _, LeadershipTransfer _, LogEntries _ ->
                election.handle(new ElectionEvent.Received(from, message));
            case CallMessage _, FormationNotice _, ManagementMessage _, StorageHistories _ ->
                throw new IllegalStateException("not a message for the cores: " + message.getClass());
        }
    }

    /** [M12] A learner that is too small counts as disconnected, so that no log is retained for it. It reconnects when it resumes. */
    private void onLearnerNotice(Member from, LearnerNotice.Kind kind) {
        if (kind == LearnerNotice.Kind.TOO_SMALL) {
            replication.handle(new ReplicationEvent.Disconnected(from));
            if (state.role != null) {
                state.role.snapshots.cancel(from);
            }
        } else if (kind == LearnerNotice.Kind.NEEDS_SNAPSHOT && state.role != null) {
            state.role.sendCurrentSnapshot(from, state.commitIndex);
        }
    }

    private void onHeartbeat(Member from, Heartbeat heartbeat) {
        if (from.node().equals(heartbeat.leader()) && isCurrentLeader(from, heartbeat.epoch())) {
            replication.handle(new ReplicationEvent.LeaderCommit(
                    from, heartbeat.epoch(), heartbeat.commitIndex(), heartbeat.releaseIndex()));
            context.agreement().leaderIndex(heartbeat.state().index());
        }
        if (state.role != null) {
            state.role.onHeartbeat(from, heartbeat);
        }
        context.agreement().onPeerHash(from, heartbeat.state(), state.now);
        compareStates.run();
    }

    private boolean isCurrentLeader(Member sender, long epoch) {
        return epoch == state.epoch && sender.node().equals(state.leader);
    }
}
