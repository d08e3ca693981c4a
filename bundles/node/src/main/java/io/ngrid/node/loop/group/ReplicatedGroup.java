package io.ngrid.node.loop.group;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.node.loop.apply.Applier;
import io.ngrid.node.loop.apply.ApplyScheduler;
import io.ngrid.node.loop.apply.Checkpointer;
import io.ngrid.node.loop.apply.DiskSpaceMonitor;
import io.ngrid.node.loop.apply.StateAgreement;
import io.ngrid.node.loop.lanes.GroupLanes;
import io.ngrid.node.loop.leader.ElementReader;
import io.ngrid.node.loop.leader.LeaderRequests;
import io.ngrid.node.loop.leader.NotLeaderResponder;
import io.ngrid.node.loop.snapshot.SnapshotReceiver;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.Quorums;
import io.ngrid.spi.StateHash;
import io.ngrid.spi.StorageHistory;
import io.ngrid.spi.election.Election;
import io.ngrid.spi.election.ElectionEffect;
import io.ngrid.spi.election.ElectionEvent;
import io.ngrid.spi.election.ElectionView;
import io.ngrid.spi.election.Vote;
import io.ngrid.spi.message.ClockReport;
import io.ngrid.spi.message.ElectionResponse;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.LogFetch;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.message.ReplicationRequest;
import io.ngrid.spi.message.SnapshotAck;
import io.ngrid.spi.message.SnapshotChunk;
import io.ngrid.spi.message.StorageHistories;
import io.ngrid.spi.replication.Replication;
import io.ngrid.spi.replication.ReplicationEffect;
import io.ngrid.spi.replication.ReplicationEvent;
import io.ngrid.spi.replication.ReplicationView;
import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.IncomingSnapshot;
import io.ngrid.spi.view.DiskHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One replicated log at one node: feeds the two cores with what comes, and carries out what they decide, in their order.
 * A vote is made durable on the spot, before anything that depends on it [E1]; the log is flushed by its own lane, and an
 * acknowledgement waits for that in the replication core [R1]. Event loop only.
 */
public final class ReplicatedGroup {
    /** What the group asks of its node. */
    public interface Host extends RollbackDetector.Host, FollowerResponder.LocalCalls {
        /** Voters, W or the feature level changed. */
        void configured(Configuration configuration);

        /** An entry with this configuration is about to be written to the log. */
        void configuring(Configuration configuration);

        /** A batch was applied. */
        void applied(GridState state);

        /** A batch was applied, and did this to maps. Where it was applied, which may not be the event loop. */
        void changed(GridState state, List<MapChange> changes);

        /** A hand-over that was asked for came to nothing, for this reason [E6]. */
        void transferFailed(String reason);

        /** This node's state is not the one that a majority of voters has [R6]. */
        void diverged(String reason);

        /** This node's log has entries that must not be cut, and the others go on without them [M8]. */
        void truncationVetoed(String reason);

        /** A snapshot is whole and on disk: it is to be installed, with this group closed [C1]. */
        void install(IncomingSnapshot snapshot);

        /** Voters' states differ and no majority has one, for this reason; empty: not so, or no more [R6]. */
        void divided(String reason);
    }

    final Member self;
    final Election election;
    final Replication replication;
    private final ChangeLog log;
    final Group store;
    private final ApplyScheduler applying;
    final GroupLanes lanes;
    private final ElementReader bodies;
    private final Checkpointer checkpointing;
    private final DiskSpaceMonitor space;
    final Host host;
    final LeaderRequests.Out callers;
    private final StateAgreement agreement;
    private final SnapshotReceiver receiving;
    private final VoteWriter promise;
    private final FsyncMonitor pace;
    private final RollbackDetector copies;
    private final FollowerResponder answers;
    final NGridConfig config;
    public final Timekeeper time;
    public final CatchUpTracker catchingUp = new CatchUpTracker();

    private @Nullable LeaderRole role;
    private @Nullable Heartbeat shown;
    private List<Member> removed;
    private long signDueNanos;
    private @Nullable NodeId leader;
    private long epoch;
    private long releaseIndex;
    private LogPosition toldLast = LogPosition.ZERO;
    private long toldCommit;
    private long toldRelease;
    private StateHash toldState = StateHash.NONE;
    private String toldDivision = "";
    private ElectionEvent.DiskChanged toldDisk = new ElectionEvent.DiskChanged(false, false);
    private long toldDeadline = Long.MAX_VALUE;
    private long commitIndex;
    private long now;
    private boolean closed;
    private boolean degrade;
    private boolean resigned;

    public ReplicatedGroup(
            Member self,
            Group store,
            Election election,
            Replication replication,
            GridState state,
            GroupLanes.Factory lanesFactory,
            NGridConfig config,
            Host host,
            LeaderRequests.Out callers,
            LongSupplier random,
            Timekeeper.Options timeOptions,
            long now) {
        this.self = self;
        this.store = store;
        this.log = store.log();
        this.election = election;
        this.replication = replication;
        this.host = host;
        this.callers = callers;
        this.answers = new FollowerResponder(host);
        this.config = config;
        this.now = now;
        this.commitIndex = state.appliedIndex();
        this.epoch = election.view().epoch();
        this.checkpointing = new Checkpointer(store, this::compact);
        this.space = new DiskSpaceMonitor(store);
        this.lanes = lanesFactory.start(
                log, at -> Math.min(checkpointing.publishIfDurable(at), space.tick(at)), this::flushed);
        this.applying = new ApplyScheduler(state, log, store.bodies(), lanes, host::changed, this::applied);
        this.checkpointing.bind(applying.applier(), lanes);
        this.bodies = new ElementReader(store.bodies(), lanes.reader(), lanes.apply(), lanes.loop());
        this.receiving = new SnapshotReceiver(store.checkpoints(), lanes, new Receiver());
        this.pace = new FsyncMonitor(self.node(), config.electionTimeout().toNanos());
        this.promise =
                new VoteWriter(store.votes(), lanes, config.electionTimeout().toNanos(), this::promised);
        Configuration configuration = replication.view().configuration();
        this.removed = configuration.finallyRemoved();
        this.agreement = new StateAgreement(
                self,
                configuration,
                new StateHash(state.appliedIndex(), state.hash()),
                config.electionTimeout().toNanos(),
                now);
        try {
            this.copies = new RollbackDetector(self, store, config.durability(), random, host, now);
            this.time = new Timekeeper(this, timeOptions, now);
            host.configured(configuration);
        } catch (RuntimeException e) {
            lanes.stop();
            throw e;
        }
    }

    // ---- what comes in

    public void connected(Member peer, long at) {
        now = at;
        if (!degrade) {
            copies.connected(peer);
        }
        time.connected(peer, now);
        elect(new ElectionEvent.Connected(peer));
        replicate(new ReplicationEvent.Connected(peer));
    }

    public void disconnected(Member peer, long at) {
        now = at;
        copies.disconnected(peer);
        time.disconnected(peer);
        elect(new ElectionEvent.Disconnected(peer));
        replicate(new ReplicationEvent.Disconnected(peer));
        agreement.disconnected(peer);
        if (role != null) {
            role.disconnected(peer, now);
        }
    }

    public void received(Member from, Message message, long at) {
        if (promise.isOverdue(at)) {
            learnLeader(from, message);
        } else if (promise.isWriting()) {
            promise.whenDurable(() -> received(from, message, now));
        } else {
            receive(from, message, at);
        }
    }

    /** All that a node can do whose disk hangs: send its callers to the present leader. */
    private void learnLeader(Member from, Message message) {
        if (message instanceof Heartbeat beat && from.node().equals(beat.leader()) && beat.epoch() >= epoch) {
            epoch = beat.epoch();
            leader = from.node();
        }
    }

    private void receive(Member from, Message message, long at) {
        now = at;
        if (message instanceof StorageHistories histories) {
            copies.received(from, histories, lanes.checkpoint());
            return;
        } else if (copies.rejects(from)) {
            return;
        }
        heard(from);
        if (message instanceof ReplicationRequest request) {
            if (request.epoch() >= epoch()) {
                elect(new ElectionEvent.LeaderSeen(from, request.epoch()));
            }
            replicate(new ReplicationEvent.Requested(from, request));
        } else if (message instanceof ReplicationAck ack) {
            copies.onAck(from, ack);
            if (ack.epoch() > epoch()) {
                elect(new ElectionEvent.EpochSeen(ack.epoch()));
            }
            replicate(new ReplicationEvent.Acked(from, ack));
        } else if (message instanceof LogFetch fetch) {
            replicate(new ReplicationEvent.FetchReceived(from, fetch));
        } else if (message instanceof SnapshotChunk chunk) {
            if (chunk.epoch() == epoch() && from.node().equals(leader()) && role == null) {
                receiving.received(from, chunk);
            }
        } else if (message instanceof SnapshotAck ack) {
            if (role != null) {
                role.snapshots.acked(from, ack, now);
            }
        } else if (message instanceof ClockReport report) {
            time.received(from, report, now);
        } else {
            if (message instanceof ElectionResponse response) {
                time.received(from, response);
            }
            elect(new ElectionEvent.Received(from, message));
            if (message instanceof Heartbeat beat) {
                inTurn(() -> heard(from, beat));
            }
        }
    }

    private void heard(Member from, Heartbeat beat) {
        boolean isLeader = from.node().equals(beat.leader())
                && beat.epoch() == epoch()
                && from.node().equals(leader());
        if (isLeader) {
            replicate(new ReplicationEvent.LeaderCommit(from, beat.epoch(), beat.commitIndex(), beat.releaseIndex()));
            agreement.leaderIndex(beat.state().index());
        }
        if (role != null) {
            role.onHeartbeat(from, beat);
        }
        agreement.onPeerHash(from, beat.state(), now);
        compareStates();
    }

    /** Compares this node's state with the others', and draws the consequences [R6]. */
    private void compareStates() {
        agreement.advance(role != null, now);
        if (agreement.verdict() == StateAgreement.Verdict.DIFFERS) {
            host.diverged(agreement.reason());
            return;
        }
        String division = agreement.division();
        if (role != null) {
            role.requests.suspend(division);
        }
        if (!division.equals(toldDivision)) {
            toldDivision = division;
            host.divided(division);
        }
    }

    /** A proxy asks this node as the leader. */
    public void request(Member from, Request request, long at) {
        now = at;
        heard(from);
        // A removed node is refused even before it has applied its removal [M5].
        if (role != null && !removed.contains(from)) {
            role.requests.request(from, request, now);
        } else {
            NotLeaderResponder.reject(from, request, callers);
        }
    }

    private void heard(Member from) {
        if (role != null) {
            role.requests.recordContact(from, now);
        }
    }

    /** An operator wants another leader [E6]: the given one, or the best. */
    public void transferLeadership(@Nullable NodeId to, long at) {
        now = at;
        elect(new ElectionEvent.TransferRequested(to));
    }

    /** The node is about to close: a leader hands over first [E6]. */
    public void closing(long at) {
        now = at;
        elect(new ElectionEvent.Closing());
    }

    /** The promise is durable. */
    private void promised() {
        now = lanes.nanoTime();
        copies.votePersisted();
    }

    /** It is this node's now. */
    public void start() {
        copies.start();
    }

    /** End of a turn of the event loop. */
    public void endTurn(long at) {
        if (promise.isWriting()) {
            return;
        }
        now = at;
        if (role != null) {
            role.requests.endTurn();
        }
        tellElection();
    }

    /** Returns when to be called again. */
    public long tick(long at) {
        now = at;
        if (log.isStalled()) {
            pace.stalled(now);
        }
        boolean hangs = pace.isHung(now);
        if (!degrade) { // it has stopped writing by itself
            pace.report(hangs || promise.isOverdue(now));
        }
        if (promise.isWriting()) {
            return showSign();
        }
        if (election.nextTickNanos() - now <= 0) {
            elect(new ElectionEvent.Tick());
        }
        if (replicationTickNanos() != Long.MAX_VALUE && replicationTickNanos() - now <= 0) {
            replicate(new ReplicationEvent.Tick());
        }
        if (role != null) {
            role.tick(now);
        }
        compareStates();
        bodies.tick(now);
        String full = space.full();
        if (role != null) {
            role.requests.storageFull(full);
            role.requests.stalled(isStalled() ? "the leader cannot write its log; " + storageNote() : "");
        }
        boolean unfit = !full.isEmpty() || !shortage().isEmpty() || pace.isSlow() || hangs;
        ElectionEvent.DiskChanged disk = new ElectionEvent.DiskChanged(unfit, hangs);
        if (!disk.equals(toldDisk)) {
            toldDisk = disk;
            elect(disk);
        }
        copies.tick(state().configuration(), lanes.checkpoint(), now);
        if (!degrade && copies.lacksHistory(state().configuration())) {
            write(store.votes().read());
        }
        if (!degrade) {
            time.tick(now);
        }
        checkpointing.tick(applying.state(), releaseIndex, !full.isEmpty(), now);
        long next = Math.min(election.nextTickNanos(), replicationTickNanos());
        return role == null ? next : Math.min(next, role.nextNanos());
    }

    /** Whether no write can complete, because every quorum includes this node and its log waits for a shortage to end [D3]. */
    private boolean isStalled() {
        if (!log.isStalled()) {
            return false;
        }
        Quorums quorums = replication.view().configuration().quorums();
        return Math.max(quorums.commit(), quorums.replication()) == quorums.voters();
    }

    /** The shortage that hinders this node, apart from a full disk; empty if there is none [D3]. */
    private String shortage() {
        String found = space.shortage().isEmpty() ? bodies.shortage() : space.shortage();
        return found.isEmpty() ? checkpointing.shortage() : found;
    }

    /** While a promise is being written, for long: others need not wait for this node, but shall not take it for lost. */
    private long showSign() {
        Heartbeat sign = VoteWriter.keepAlive(shown, log.last());
        if (signDueNanos - now <= 0 && promise.isSlow(now) && sign != null) {
            signDueNanos = now + config.heartbeat().toNanos();
            replication.view().configuration().allVoters().stream()
                    .filter(voter -> !voter.equals(self))
                    .forEach(voter -> host.send(voter.node(), sign));
        }
        return now + config.heartbeat().toNanos();
    }

    private long replicationTickNanos() {
        return degrade ? Long.MAX_VALUE : replication.nextTickNanos();
    }

    // ---- the cores and their effects

    /** Does something now, or when the promise that is being written is durable. */
    private void inTurn(Runnable step) {
        if (promise.isWriting()) {
            promise.whenDurable(step);
        } else {
            step.run();
        }
    }

    void elect(ElectionEvent event) {
        inTurn(() -> {
            tellElection();
            perform(election.handle(event, now));
        });
    }

    private void perform(List<ElectionEffect> effects) {
        for (int i = 0; i < effects.size(); i++) {
            if (effects.get(i) instanceof ElectionEffect.PersistVote persist) {
                List<ElectionEffect> rest = effects.subList(i + 1, effects.size());
                persist(persist.vote());
                inTurn(() -> perform(rest));
                return;
            }
            perform(effects.get(i));
        }
    }

    private void persist(Vote vote) {
        write(vote);
        if (promise.isWriting()) {
            endLeadership(); // another epoch begins
        }
    }

    private void write(Vote vote) {
        Configuration configuration = replication.view().configuration();
        boolean isNamed = configuration.level() >= FeatureLevel.MEMBERS; // older versions cannot read the storage
        Vote durable = isNamed ? vote : new Vote(vote.epoch(), vote.votedFor());
        StorageHistory history = copies.historyFor(vote, configuration);
        if (configuration.allVoters().equals(List.of(self))) {
            store.votes().write(durable, history); // nobody else could lead meanwhile
            store.votes().writeCopy();
            copies.votePersisted();
        } else {
            promise.write(durable, history, now);
        }
    }

    private void perform(ElectionEffect effect) {
        if (effect instanceof ElectionEffect.Send send) {
            shown = send.message() instanceof Heartbeat beat ? beat : shown;
            if (send.message() instanceof ElectionResponse) {
                time.sendReport(send.to(), now); // first, so that the candidate has it when it wins [T3]
            }
            boolean refuses = role != null && !role.requests.areWritesAllowed();
            host.send(
                    send.to(),
                    refuses && send.message() instanceof Heartbeat beat ? beat.refusingWrites() : send.message());
        } else if (effect instanceof ElectionEffect.Lead lead) {
            lead(lead.epoch());
        } else if (effect instanceof ElectionEffect.Follow follow) {
            follow(follow.epoch(), follow.leader());
        } else if (effect instanceof ElectionEffect.Fetch fetch) {
            replicate(new ReplicationEvent.FetchNeeded(fetch.from(), fetch.number()));
        } else if (effect instanceof ElectionEffect.AppendFetched take) {
            replicate(new ReplicationEvent.EntriesFetched(take.entries()));
        } else if (effect instanceof ElectionEffect.StopAdmitting stop && role != null) {
            role.requests.hold();
            replicate(new ReplicationEvent.PrepareTransfer(stop.to()));
        } else if (effect instanceof ElectionEffect.ResumeAdmitting && role != null) {
            replicate(new ReplicationEvent.PrepareTransfer(null));
            role.requests.resume();
        } else if (effect instanceof ElectionEffect.TransferFailed failed) {
            host.transferFailed(failed.reason());
        } else if (effect instanceof ElectionEffect.Echoed echoed) {
            replicate(new ReplicationEvent.Echoed(echoed.from(), echoed.round()));
        } else if (effect instanceof ElectionEffect.WritesAllowed writes && role != null) {
            int needed = replication.view().configuration().quorums().replication();
            replicate(new ReplicationEvent.WritesRefused(!writes.enough()));
            role.requests.writesAllowed(writes.enough(), writes.reachable(), needed);
        }
    }

    private void lead(long newEpoch) {
        epoch = newEpoch;
        leader = self.node();
        endLeadership();
        role = new LeaderRole(newEpoch, this, bodies, now);
        replicate(time.lead(newEpoch, now));
    }

    private void follow(long newEpoch, @Nullable NodeId newLeader) {
        epoch = newEpoch;
        leader = newLeader;
        endLeadership();
        replicate(new ReplicationEvent.Follow(newEpoch, newLeader));
    }

    private void endLeadership() {
        LeaderRole ended = role;
        role = null;
        if (ended != null) {
            ended.end();
        }
    }

    void replicate(ReplicationEvent event) {
        inTurn(() -> replicateNow(event));
    }

    private void replicateNow(ReplicationEvent event) {
        if (degrade) { // what failed may have left the core ahead of its log
            return;
        }
        for (ReplicationEffect effect : replication.handle(event, now)) {
            if (effect instanceof ReplicationEffect.Append append) {
                for (LogEntry entry : append.entries()) {
                    if (entry.kind() == EntryKind.CONFIGURATION) {
                        host.configuring(Configuration.decode(entry.payload()));
                    }
                }
                log.append(append.ticket(), append.entries());
                pace.staged(append.ticket(), now);
                lanes.writer().wake();
            } else if (effect instanceof ReplicationEffect.Truncate truncate) {
                String reason = copies.truncationVeto(truncate.fromIndex());
                if (!reason.isEmpty()) {
                    host.truncationVetoed(reason);
                    return;
                }
                log.truncate(truncate.ticket(), truncate.fromIndex());
                lanes.writer().wake();
            } else if (effect instanceof ReplicationEffect.Send send) {
                copies.acknowledged(send.message());
                host.send(send.to(), send.message());
            } else if (effect instanceof ReplicationEffect.Committed committed) {
                commitIndex = committed.index();
                applying.committed(commitIndex);
            } else if (effect instanceof ReplicationEffect.Answerable answerable) {
                if (role != null) {
                    role.requests.answerable(answerable.index());
                } else if (answersAsFollower()) {
                    answers.answerable(answerable.index());
                }
            } else if (effect instanceof ReplicationEffect.ReadConfirmed read && role != null) {
                role.requests.readConfirmed(read.read(), read.index());
            } else if (effect instanceof ReplicationEffect.Releasable releasable) {
                releaseIndex = releasable.index();
            } else if (effect instanceof ReplicationEffect.SnapshotNeeded needed && role != null) {
                role.snapshots.needed(needed.to(), log.firstIndex(), now);
            } else if (effect instanceof ReplicationEffect.SnapshotDone done && role != null) {
                role.snapshots.done(done.to());
            } else if (effect instanceof ReplicationEffect.CaughtUp has) {
                elect(new ElectionEvent.CaughtUp(has.voter()));
            } else if (effect instanceof ReplicationEffect.FetchEnded ended) {
                elect(new ElectionEvent.FetchEnded(ended.number(), ended.appended()));
            } else if (effect instanceof ReplicationEffect.Configured configured) {
                removed = configured.configuration().finallyRemoved();
                host.configured(configured.configuration());
                agreement.configured(configured.configuration(), now);
                elect(new ElectionEvent.Configured(configured.configuration()));
            }
        }
    }

    /** Whether this node leads, and may change the configuration: none of an earlier change is under way. */
    public boolean canReconfigure() {
        return role != null
                && role.requests.isReady()
                && !role.requests.isHolding()
                && replication.view().configuration().equals(state().configuration());
    }

    public void proposeConfiguration(Configuration next) {
        replicate(new ReplicationEvent.Proposed(
                List.of(new ReplicationEvent.Proposal(EntryKind.CONFIGURATION, next.encode()))));
    }

    /** What heartbeats and votes say of the log must be true of it now. */
    private void tellElection() {
        if (!log.last().equals(toldLast) || commitIndex != toldCommit || releaseIndex != toldRelease) {
            toldLast = log.last();
            toldCommit = commitIndex;
            toldRelease = releaseIndex;
            perform(election.handle(new ElectionEvent.LogChanged(toldLast, toldCommit, toldRelease), now));
        }
        if (!agreement.advertised().equals(toldState)) {
            toldState = agreement.advertised();
            perform(election.handle(new ElectionEvent.StateHashed(toldState), now));
        }
    }

    // ---- snapshots

    private final class Receiver implements SnapshotReceiver.Host {
        @Override
        public void send(Member to, SnapshotAck ack) {
            if (!closed && !degrade) {
                host.send(to.node(), ack);
            }
        }

        @Override
        public long commitIndex() {
            return commitIndex;
        }

        @Override
        public void completed(IncomingSnapshot snapshot) {
            checkpointing.pause(() -> host.install(snapshot));
        }
    }

    /** Whether a snapshot is still what this node lacks; if not, it is dropped. */
    public boolean acceptSnapshot(IncomingSnapshot snapshot) {
        boolean wanted = !closed && !degrade && role == null && snapshot.index() > commitIndex;
        String reason = wanted ? copies.truncationVeto(snapshot, commitIndex) : "";
        if (!reason.isEmpty()) {
            host.truncationVetoed(reason);
            wanted = false;
        }
        if (!wanted && !closed) {
            receiving.discard();
            checkpointing.resume();
        }
        return wanted;
    }

    /** Stops the group's lanes, puts a snapshot in the place of the state, closes the files [C1]. */
    public void install(IncomingSnapshot snapshot) {
        end();
        try {
            store.install(snapshot);
        } finally {
            store.close();
        }
    }

    // ---- the other lanes

    private void flushed(long ticket, long at) {
        if (closed) {
            return;
        }
        checkpointing.flushed();
        if (degrade) { // whichever file has failed: nothing is acknowledged any more [D1]
            return;
        }
        now = at;
        pace.flushed(ticket, at);
        if (role != null) {
            copies.acknowledged(log.flushedIndex());
        }
        replicate(new ReplicationEvent.Flushed(ticket));
    }

    private void applied(GridState state, List<Applier.AppliedCommand> outcomes, long[] hashes) {
        now = lanes.nanoTime();
        if (state.nextDeadline() != toldDeadline) {
            toldDeadline = state.nextDeadline();
            replicate(new ReplicationEvent.DeadlineSet(toldDeadline));
        }
        agreement.applied(state.appliedIndex(), hashes);
        compareStates();
        if (role != null) {
            role.requests.applied(state, outcomes, now);
        }
        host.applied(state);
        if (answersAsFollower()) {
            answers.applied(outcomes);
        }
    }

    /** Nobody is answered out of a state that may be wrong [R6]. */
    private boolean answersAsFollower() {
        return role == null && !degrade && agreement.division().isEmpty();
    }

    /** Has a checkpoint written that holds everything up to an index, for a backup. */
    public void checkpoint(long index, CompletableFuture<Void> reached) {
        checkpointing.request(index, reached);
    }

    private void compact(long checkpointIndex) {
        if (closed) {
            return;
        }
        long index = Math.min(checkpointIndex, releaseIndex);
        if (index > 0) {
            log.compact(index, log.segmentBytes());
            lanes.writer().wake();
        }
        applying.schedule();
    }

    /** Something failed: never vote, acknowledge or lead again [D1]. Called again, it does what it could not do before. */
    public void degrade(long at) {
        if (resigned) {
            return;
        }
        now = at;
        degrade = true;
        promise.cancel();
        try {
            perform(election.handle(new ElectionEvent.Degraded(log.last()), now));
        } finally {
            endLeadership();
        }
        ElectionView view = election.view(); // the write that failed may have come before the effect that says so
        epoch = view.epoch();
        leader = view.leader();
        resigned = true;
    }

    /** Stops the group's lanes, flushes the log, closes the files. */
    public void close() {
        endLeadership();
        end();
        try {
            if (!degrade) {
                time.close(lanes.nanoTime());
                copies.close();
            }
        } finally {
            store.close();
        }
    }

    /** Closes a group that a shortage has interrupted, and frees what a partial snapshot holds [D3]. */
    public void abandon() {
        receiving.discard();
        close();
    }

    /** What the lanes hand over from now on finds nobody. */
    private void end() {
        closed = true;
        promise.cancel();
        applying.stop();
        lanes.stop();
    }

    // ---- what others see

    public GridState state() {
        return applying.state();
    }

    public long epoch() {
        return epoch;
    }

    public @Nullable NodeId leader() {
        return leader;
    }

    public ElectionView electionView() {
        return election.view();
    }

    /** Log time, also while nothing is written [R6]. */
    public long logTime() {
        return time.logTime(lanes.nanoTime());
    }

    public ReplicationView replicationView() {
        return replication.view();
    }

    /** How far the followers are, while this node leads. */
    public List<ReplicationView.Progress> progress() {
        return role == null ? List.of() : replication.view().progress();
    }

    /** The entry that formed the cluster; if the log no longer has it, the state knows it. */
    public LogEntry formationEntry() {
        Configuration formation = applying.state().formation();
        return formation == null
                ? log.entries(1, 1).get(0)
                : new LogEntry(1, 1, 0, EntryKind.CONFIGURATION, formation.encode());
    }

    public ChangeLog log() {
        return log;
    }

    public Group store() {
        return store;
    }

    public @Nullable LeaderRequests leadership() {
        return role == null ? null : role.requests;
    }

    public StateAgreement agreement() {
        return agreement;
    }

    public DiskHealth disk() {
        if (!space.full().isEmpty()) {
            return DiskHealth.FULL;
        }
        if (!shortage().isEmpty()) {
            return DiskHealth.FULL_OR_SLOW; // as its heartbeats show it
        }
        return pace.problem().isEmpty() ? DiskHealth.FINE : DiskHealth.SLOW;
    }

    /** What the storage is at beside its usual work; empty if nothing. */
    public String storageNote() {
        String transfers =
                receiving.describe().isEmpty() && role != null ? role.snapshots.describe() : receiving.describe();
        List<NodeId> awaited = awaited();
        String shortage = shortage();
        if (!space.full().isEmpty()) {
            return shortage.isEmpty() ? space.full() : space.full() + "; " + shortage;
        }
        if (!shortage.isEmpty()) {
            return "shortage: " + shortage;
        }
        if (!pace.problem().isEmpty()) {
            return pace.problem();
        }
        return awaited.isEmpty() ? transfers : "writes wait for " + awaited + ", too far behind; " + transfers;
    }

    /** The voters that are too far behind, so that writes wait for them [R7]. */
    List<NodeId> awaited() {
        List<NodeId> awaited = new ArrayList<>();
        if (role != null && log.stagedBytes() >= config.replicationLagMax()) {
            awaited.add(self.node());
        }
        progress().stream()
                .filter(ReplicationView.Progress::awaited)
                .map(ReplicationView.Progress::node)
                .forEach(awaited::add);
        return awaited;
    }
}
