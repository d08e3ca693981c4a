package io.ngrid.election.core;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Member;
import io.ngrid.spi.StateHash;
import io.ngrid.spi.election.Role;
import io.ngrid.spi.message.Heartbeat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sends heartbeats: to every peer at each interval and on state changes, in reply to a request, and in extra rounds for
 * reads.
 *
 * <p>A follower synchronizes with its leader. It sends on receiving the leader's heartbeat if its own is due within a
 * tenth of an interval, and otherwise at most a tenth of an interval late. The nodes of an idle cluster therefore wake
 * up together once per interval, instead of once for each peer (H41).
 */
final class HeartbeatSender {
    /** The state that peers wait for. Changes are sent immediately rather than at the next interval. */
    private record Announcement(
            @Nullable NodeId leader,
            boolean lost,
            boolean forfeits,
            boolean healthy,
            boolean full,
            List<NodeId> reachable) {

        /** Replaces the record's equals, which the JVM compiles late, because this runs on every event (H41). */
        boolean isSameAs(@Nullable Announcement other) {
            return other != null
                    && Objects.equals(leader, other.leader)
                    && lost == other.lost
                    && forfeits == other.forfeits
                    && healthy == other.healthy
                    && full == other.full
                    && reachable.equals(other.reachable);
        }
    }

    private final ElectionState state;
    private final HeartbeatRounds rounds;
    private final Campaign campaign;
    private long commitIndex;
    private long releaseIndex;
    private StateHash stateHash = StateHash.NONE;
    private long dueNanos;
    private @Nullable Announcement announced;

    HeartbeatSender(ElectionState state, HeartbeatRounds rounds, Campaign campaign) {
        this.state = state;
        this.rounds = rounds;
        this.campaign = campaign;
        dueNanos = state.now();
    }

    void logChanged(long committed, long releasable) {
        commitIndex = committed;
        releaseIndex = releasable;
    }

    void stateHashed(StateHash hash) {
        stateHash = hash;
    }

    void tick() {
        Announcement announcement = new Announcement(
                state.leaderTracker.leader(),
                state.reportsLostLeader(),
                campaign.forfeits(),
                !state.isDegraded(),
                campaign.reportsFull(),
                state.leaderTracker.leader() == null ? state.liveVoterIds() : List.of());
        boolean changed = !announcement.isSameAs(announced);
        if (changed || state.isPast(nextNanos())) {
            announced = announcement;
            dueNanos = state.now() + state.heartbeatNanos;
            rounds.begin(state.now());
            for (Member peer : state.peers.connected()) {
                send(peer, changed && state.role() == Role.LEADER); // a new leader needs echoes quickly
                campaign.sendRequest(peer);
            }
        }
    }

    /** When the next heartbeats are due. A follower waits briefly for its leader's. */
    long nextNanos() {
        boolean follows = state.role() != Role.LEADER && state.leaderTracker.leader() != null;
        return follows ? dueNanos + slackNanos() : dueNanos;
    }

    /** Called when the leader's heartbeat arrives. */
    void onLeaderHeartbeat() {
        if (state.isPast(dueNanos - slackNanos())) {
            dueNanos = state.now() - slackNanos();
        }
    }

    private long slackNanos() {
        return state.heartbeatNanos / 10;
    }

    /** [L1] Starts a new round for waiting reads, because a round sent before a read arrived cannot confirm it. */
    void startRound() {
        if (state.role() == Role.LEADER) {
            rounds.begin(state.now());
            for (Member peer : state.peers.connected()) {
                if (state.configuration().isVoter(peer)) {
                    send(peer, true);
                }
            }
        }
    }

    void send(Member to, boolean replyRequested) {
        // A degraded node acknowledges nothing, so it must not echo either, or the leader would count on it [D1].
        PeerLiveness.Echo echo = state.isDegraded() ? PeerLiveness.Echo.NONE : state.peers.echoFor(to.node());
        state.send(
                to.node(),
                new Heartbeat(
                        state.ballot.epoch(),
                        state.leaderTracker.leader(),
                        state.last(),
                        commitIndex,
                        state.role() == Role.LEADER ? releaseIndex : 0,
                        state.liveVoterIds(),
                        state.reportsLostLeader(),
                        campaign.forfeits(),
                        !state.isDegraded(),
                        campaign.reportsFull(),
                        rounds.current(),
                        echo.round(),
                        echo.epoch(),
                        replyRequested,
                        stateHash,
                        false,
                        0,
                        null));
    }
}
