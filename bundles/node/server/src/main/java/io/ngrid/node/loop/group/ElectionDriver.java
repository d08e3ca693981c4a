package io.ngrid.node.loop.group;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.StateHash;
import io.ngrid.spi.StorageHistory;
import io.ngrid.spi.election.Election;
import io.ngrid.spi.election.ElectionEffect;
import io.ngrid.spi.election.ElectionEvent;
import io.ngrid.spi.election.ElectionView;
import io.ngrid.spi.election.Vote;
import io.ngrid.spi.message.ElectionResponse;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.StateSize;
import io.ngrid.spi.replication.ReplicationEvent;
import io.ngrid.spi.storage.ChangeLog;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Feeds events to the election core and executes its effects in order. The effects that follow a vote wait until the
 * vote is durable [E1]. Event loop only.
 */
final class ElectionDriver {
    final Election core;
    private final GroupContext context;
    private final GroupState state;
    private final ReplicationDriver replication;
    private final Timekeeper time;

    private final VoteWriter votes;
    private final ChangeLog log;

    // The values last reported to the core.
    private ElectionEvent.LogChanged reportedLog = new ElectionEvent.LogChanged(LogPosition.ZERO, 0, 0);
    private StateHash reportedHash = StateHash.NONE;
    private ElectionEvent.DiskChanged reportedDisk = new ElectionEvent.DiskChanged(false, false);

    private @Nullable Heartbeat lastHeartbeat;
    private long keepAliveDueNanos;
    private boolean resigned;
    private long votedEpoch;

    ElectionDriver(
            Election core, GroupContext context, GroupState state, ReplicationDriver replication, Timekeeper time) {
        this.core = core;
        this.context = context;
        this.state = state;
        this.replication = replication;
        this.time = time;

        this.votes = context.votes();
        this.log = context.store().log();
    }

    void handle(ElectionEvent event) {
        votes.whenDurable(() -> {
            reportProgress();
            execute(core.handle(event, state.now));
        });
    }

    /** Updates the core's view of the log and the state hash, so that heartbeats and votes are never stale. */
    void reportProgress() {
        if (reportedLog == null
                || !log.last().equals(reportedLog.last())
                || state.commitIndex != reportedLog.commitIndex()
                || state.compactableIndex() != reportedLog.releaseIndex()) {
            reportedLog = new ElectionEvent.LogChanged(log.last(), state.commitIndex, state.compactableIndex());
            execute(core.handle(reportedLog, state.now));
        }
        if (!context.agreement().advertised().equals(reportedHash)) {
            reportedHash = context.agreement().advertised();
            execute(core.handle(new ElectionEvent.StateHashed(reportedHash), state.now));
        }
    }

    void reportDisk(boolean impaired, boolean hung, boolean saturated) {
        ElectionEvent.DiskChanged disk = new ElectionEvent.DiskChanged(impaired, hung, saturated);
        if (!disk.equals(reportedDisk)) {
            reportedDisk = disk;
            handle(disk);
        }
    }

    /** Keeps peers from declaring this node dead while a slow vote blocks it. Returns the time of the next tick. */
    long sendKeepAlive() {
        long next = state.now + context.config().heartbeat().toNanos();
        if (keepAliveDueNanos - state.now <= 0 && votes.isSlow(state.now) && lastHeartbeat != null) {
            keepAliveDueNanos = next;
            Heartbeat keepAlive = keepAlive(lastHeartbeat);
            replication.configuration().allVoters().stream()
                    .filter(voter -> !voter.equals(context.self()))
                    .forEach(voter -> context.host().send(voter.node(), keepAlive));
        }
        return next;
    }

    /** Signals that this node is alive, but that peers need not wait for it. The log may have been truncated since. */
    private Heartbeat keepAlive(Heartbeat last) {
        return new Heartbeat(
                last.epoch(),
                null,
                log.last(),
                last.commitIndex(),
                0,
                last.reachable(),
                false,
                true,
                last.healthy(),
                true,
                last.round(),
                0,
                0,
                false,
                last.state(),
                false,
                0,
                null);
    }

    /** Stops voting and leading permanently [D1]. If this throws, the next call completes the remaining steps. */
    void degrade(long now) {
        if (resigned) {
            return;
        }
        state.now = now;
        state.degraded = true;
        votes.cancel();
        try {
            execute(core.handle(new ElectionEvent.Degraded(log.last()), now));
        } finally {
            state.stepDown();
        }
        ElectionView view = core.view(); // the failed write may have preceded the effect that announces a new epoch
        state.epoch = view.epoch();
        state.leader = view.leader();
        resigned = true;
    }

    /** The epoch of the latest vote since the start, even if it is not durable or announced yet. */
    long votedEpoch() {
        return votedEpoch;
    }

    void persist(Vote vote) {
        votedEpoch = Math.max(votedEpoch, vote.epoch());
        Configuration configuration = replication.configuration();
        // Older versions cannot read a vote that includes the candidate's storage ID.
        Vote durable = configuration.level() >= ReplayLevels.MEMBERS ? vote : new Vote(vote.epoch(), vote.votedFor());
        StorageHistory history = context.rollbacks().historyFor(vote, configuration);
        if (configuration.allVoters().equals(List.of(context.self()))) {
            context.store().votes().write(durable, history); // may block: no other node could lead in the meantime
            context.store().votes().writeCopy();
            context.rollbacks().votePersisted(state.commitIndex);
        } else {
            votes.write(durable, history, state.now);
        }
    }

    private void execute(List<ElectionEffect> effects) {
        for (int i = 0; i < effects.size(); i++) {
            if (effects.get(i) instanceof ElectionEffect.PersistVote persist) {
                List<ElectionEffect> remaining = effects.subList(i + 1, effects.size());
                persist(persist.vote());
                if (votes.isWriting()) {
                    state.stepDown(); // a new epoch begins
                }
                votes.whenDurable(() -> execute(remaining));
                return;
            }
            execute(effects.get(i));
        }
    }

    private void execute(ElectionEffect effect) {
        switch (effect) {
            case ElectionEffect.Send send -> send(send.to(), send.message());
            case ElectionEffect.Echoed echoed ->
                replication.handle(new ReplicationEvent.Echoed(echoed.from(), echoed.round()));
            case ElectionEffect.Lead lead -> {
                changeLeader(lead.epoch(), context.self().node());
                state.role = new LeaderRole(lead.epoch(), context, this, replication, time, state.now);
                replication.handle(time.lead(lead.epoch(), lead.planned(), state.now));
            }
            case ElectionEffect.Follow follow -> {
                changeLeader(follow.epoch(), follow.leader());
                replication.handle(new ReplicationEvent.Follow(follow.epoch(), follow.leader()));
            }
            case ElectionEffect.Fetch fetch ->
                replication.handle(new ReplicationEvent.FetchNeeded(fetch.from(), fetch.number()));
            case ElectionEffect.AppendFetched fetched ->
                replication.handle(new ReplicationEvent.EntriesFetched(fetched.entries()));
            case ElectionEffect.StopAdmitting stop
            when state.role != null -> {
                state.role.requests.hold();
                replication.handle(new ReplicationEvent.PrepareTransfer(stop.to()));
            }
            case ElectionEffect.ResumeAdmitting _
            when state.role != null -> {
                replication.handle(new ReplicationEvent.PrepareTransfer(null));
                state.role.requests.resume();
            }
            case ElectionEffect.TransferFailed failed -> context.host().transferFailed(failed.reason());
            case ElectionEffect.WritesAllowed writes
            when state.role != null -> {
                int required = replication.configuration().quorums().replication();
                replication.handle(new ReplicationEvent.WritesRefused(!writes.enough()));
                state.role.requests.writesAllowed(writes.enough(), writes.reachable(), required);
            }
            case ElectionEffect.StopAdmitting _,
                    ElectionEffect.ResumeAdmitting _,
                    ElectionEffect.WritesAllowed _ -> {} // it has stepped down
            case ElectionEffect.PersistVote _ ->
                throw new IllegalStateException("a vote must be durable before the effects that follow it");
        }
    }

    private void send(NodeId to, Message message) {
        if (message instanceof Heartbeat heartbeat) {
            lastHeartbeat = heartbeat;
            boolean rejectsWrites = state.role != null && !state.role.requests.areWritesAllowed();
            boolean reportsMemory = replication.configuration().level() >= ReplayLevels.MEMORY_BUDGET;
            context.host()
                    .send(
                            to,
                            heartbeat.with(
                                    rejectsWrites,
                                    reportsMemory ? context.memory().limit() : 0,
                                    sizeFor(to)));
            return;
        }
        if (message instanceof ElectionResponse) {
            time.sendReport(to, state.now); // first, so that the candidate has it when it wins [T3]
        }
        context.host().send(to, message);
    }

    /** [M12] A restored cluster serves only once its peers vote, so nothing could be removed to make room on them. */
    private @Nullable StateSize sizeFor(NodeId peer) {
        if (state.role == null || context.host().awaitsVoters()) {
            return null;
        }
        Member member = context.host().connected(peer);
        return member == null || replication.configuration().isVoter(member)
                ? null
                : context.memory().size(context.applier().state());
    }

    private void changeLeader(long epoch, @Nullable NodeId leader) {
        state.epoch = epoch;
        state.leader = leader;
        state.stepDown();
    }
}
