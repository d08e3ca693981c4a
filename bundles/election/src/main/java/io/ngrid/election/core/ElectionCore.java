package io.ngrid.election.core;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Member;
import io.ngrid.spi.election.Election;
import io.ngrid.spi.election.ElectionEffect;
import io.ngrid.spi.election.ElectionEvent;
import io.ngrid.spi.election.ElectionOptions;
import io.ngrid.spi.election.ElectionView;
import io.ngrid.spi.election.Role;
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
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The election state machine. Records each event, then evaluates the timers in the same way for every event. Roles and
 * votes are in {@link ElectionState}.
 */
public final class ElectionCore implements Election {
    private final ElectionState state;
    private final HeartbeatRounds rounds;
    private final LeaderRole leaderRole;
    private final LogFetcher fetcher;
    private final Campaign campaign;
    private final VoteHandler voteHandler;
    private final TransferCoordinator transfers;
    private final HeartbeatSender heartbeats;
    private long nextTickNanos;

    /**
     * Starts as a follower without a leader.
     *
     * @param options the initial state and settings
     * @param random the source of randomness
     * @param nowNanos monotonic time
     * @throws IllegalStateException if the log's last epoch is higher than the persisted one
     */
    public ElectionCore(ElectionOptions options, RandomGenerator random, long nowNanos) {
        state = new ElectionState(options, nowNanos);
        rounds = new HeartbeatRounds(options.electionTimeoutNanos());
        leaderRole = new LeaderRole(state, rounds);
        CandidacyPolicy policy = new CandidacyPolicy(options, random);
        fetcher = new LogFetcher(state, policy);
        campaign = new Campaign(state, policy, fetcher, leaderRole);
        voteHandler = new VoteHandler(state, campaign);
        transfers = new TransferCoordinator(state, leaderRole, options.handbackDelayNanos());
        heartbeats = new HeartbeatSender(state, rounds, campaign);
        nextTickNanos = nowNanos;
    }

    @Override
    public List<ElectionEffect> handle(ElectionEvent event, long nowNanos) {
        state.begin(nowNanos);
        boolean isInput = event instanceof ElectionEvent.Received || event instanceof ElectionEvent.Contact;
        if (isInput && state.role() == Role.LEADER && state.isPast(nextTickNanos + state.heartbeatNanos)) {
            // [E8] After a pause, data from the socket buffers must not hide that the quorum has lapsed.
            leaderRole.tick();
            state.emitFollow();
        }
        if (dispatch(event) || Deadlines.isReached(nextTickNanos, nowNanos)) {
            tick();
            nextTickNanos = nextTick();
        }
        return state.effects();
    }

    /**
     * Returns whether the timers must be evaluated now. Replication events are frequent and usually can wait for the
     * next tick.
     */
    private boolean dispatch(ElectionEvent event) {
        switch (event) {
            case ElectionEvent.LogChanged log -> {
                state.setLastPosition(log.last());
                state.setCommitIndex(log.commitIndex());
                heartbeats.logChanged(log.commitIndex(), log.releaseIndex());
                return state.leaderTracker.leader() == null;
            }
            case ElectionEvent.StateHashed hashed -> {
                heartbeats.stateHashed(hashed.hash());
                return false;
            }
            case ElectionEvent.LeaderSeen leader -> {
                return leaderSeen(leader.from().node(), leader.epoch());
            }
            case ElectionEvent.EpochSeen seen -> {
                return epochSeen(seen.epoch());
            }
            case ElectionEvent.RoundRequested _ -> {
                heartbeats.startRound();
                return false;
            }
            case ElectionEvent.Tick _ -> {}
            case ElectionEvent.Received received -> received(received.from(), received.message());
            case ElectionEvent.Contact contact -> contact(contact.from());
            case ElectionEvent.Connected connected -> connected(connected.peer());
            case ElectionEvent.Disconnected disconnected -> disconnected(disconnected.peer());
            case ElectionEvent.Configured configured -> {
                state.configure(configured.configuration());
                campaign.onConfigurationChanged();
            }
            case ElectionEvent.FetchEnded ended -> fetcher.ended(ended.number(), ended.appended());
            case ElectionEvent.CaughtUp caughtUp -> transfers.onCaughtUp(caughtUp.voter());
            case ElectionEvent.TransferRequested asked -> transfers.onRequested(asked.to());
            case ElectionEvent.Closing _ -> transfers.closing();
            case ElectionEvent.DiskChanged disk -> state.diskChanged(disk.full(), disk.hangs(), disk.saturated());
            case ElectionEvent.Degraded failed -> {
                state.setLastPosition(failed.last());
                degraded();
            }
        }
        return true;
    }

    private void received(Member from, Message message) {
        switch (message) {
            case Heartbeat heartbeat -> heartbeat(from, heartbeat);
            case ElectionRequest request -> voteHandler.onRequest(from, request);
            case ElectionResponse response -> {
                epochSeen(response.epoch());
                campaign.onResponse(from, response);
            }
            case LogEntries entries -> fetcher.onResponse(from, entries);
            case LeadershipTransfer transfer -> {
                if (transfer.declined()) {
                    transfers.declined(from, transfer);
                } else {
                    campaign.onTransferRequest(from, transfer);
                }
            }
            case LogFetch _,
                    ReplicationRequest _,
                    ReplicationAck _,
                    SnapshotChunk _,
                    SnapshotAck _,
                    BodyRequest _,
                    BodyResponse _,
                    CallMessage _,
                    FormationNotice _,
                    StorageHistories _,
                    ClockReport _,
                    LearnerNotice _,
                    ManagementMessage _ ->
                throw new IllegalStateException("not an election message: " + message.getClass());
        }
    }

    private void heartbeat(Member from, Heartbeat heartbeat) {
        state.peers.onHeartbeat(from, heartbeat, state.now());
        if (from.node().equals(heartbeat.leader())) {
            leaderSeen(from.node(), heartbeat.epoch());
            if (state.leaderTracker.isLeader(from.node())) {
                heartbeats.onLeaderHeartbeat();
            }
        } else {
            if (state.leaderTracker.isLeader(from.node()) && heartbeat.epoch() >= state.ballot.epoch()) {
                state.leaderTracker.lose(); // it has stepped down, and cannot lead this epoch again
            }
            epochSeen(heartbeat.epoch());
        }
        leaderRole.onHeartbeat(from, heartbeat);
        if (heartbeat.replyRequested()) {
            state.emitFollow();
            heartbeats.send(from, false);
        }
    }

    /** [E8] Contact only postpones timeouts. It is no echo, and does not restore a lost leader, which may have stepped down. */
    private void contact(Member from) {
        // A leader that has restarted is not mistaken for its former run, because a new connection begins without a
        // heartbeat.
        if (state.peers.onContact(from, state.now())
                && state.hasLeader()
                && state.leaderTracker.isLeader(from.node())) {
            state.leaderTracker.onContact(from.node(), state.ballot.epoch(), state.now());
        }
        fetcher.onContact(from);
    }

    private boolean leaderSeen(NodeId leader, long epoch) {
        if (epoch < state.ballot.epoch()) {
            return false; // it will learn the higher epoch from our heartbeats
        }
        boolean isNew = epoch > state.ballot.epoch() || !state.leaderTracker.isLeader(leader);
        if (epoch > state.ballot.epoch()) {
            state.updateVote(epoch, null);
        }
        state.setLeader(leader);
        return isNew;
    }

    /**
     * Handles an epoch seen without a leader. A follower of a live leader ignores it, so that a node that advanced
     * alone cannot disrupt the others. The leader steps down, because that node could otherwise never follow it; the
     * next epoch reunites them.
     */
    private boolean epochSeen(long epoch) {
        boolean adopts = epoch > state.ballot.epoch() && (state.role() == Role.LEADER || !state.hasLeader());
        if (adopts) {
            state.updateVote(epoch, null);
        }
        return adopts;
    }

    private void connected(Member peer) {
        state.peers.connected(peer);
        state.leaderTracker.connected(peer.node());
        heartbeats.send(peer, false);
        campaign.sendRequest(peer);
    }

    private void disconnected(Member peer) {
        state.peers.disconnected(peer);
        state.leaderTracker.disconnected(peer.node(), state.now());
        fetcher.disconnected(peer);
    }

    private void degraded() {
        state.degrade(); // [D1]
        if (state.role() != Role.FOLLOWER) {
            state.stepDown();
        }
    }

    private void tick() {
        leaderRole.tick();
        if (!state.hasLeader()) {
            state.leaderTracker.lose();
        }
        state.emitFollow();
        campaign.tick();
        leaderRole.tick(); // a single-node cluster has just elected itself
        transfers.tick();
        heartbeats.tick();
    }

    private long nextTick() {
        long next = state.peers.nextTimeout(state.now(), heartbeats.nextNanos());
        if (state.role() == Role.LEADER) {
            return transfers.nextDeadline(leaderRole.nextDeadline(next));
        }
        if (state.leaderTracker.leader() != null) {
            return Deadlines.earlier(campaign.nextDeadline(next), state.leaderTracker.lostAtNanos());
        }
        if (!state.isPast(state.startupGraceEndNanos())) {
            next = Deadlines.earlier(next, state.startupGraceEndNanos());
        }
        return campaign.nextDeadline(next);
    }

    @Override
    public long nextTickNanos() {
        return nextTickNanos;
    }

    @Override
    public long nextRound() {
        return rounds.current() + 1;
    }

    @Override
    public ElectionView view() {
        return new ElectionView(
                state.role(),
                state.ballot.epoch(),
                state.leaderTracker.leader(),
                state.liveVoterIds(),
                campaign.elections(),
                state.leaderChanges(),
                NoLeaderReason.of(state));
    }
}
