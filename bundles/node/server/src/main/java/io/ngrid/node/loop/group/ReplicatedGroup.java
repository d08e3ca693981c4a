package io.ngrid.node.loop.group;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.node.loop.apply.Applier;
import io.ngrid.node.loop.apply.ApplyScheduler;
import io.ngrid.node.loop.apply.Checkpointer;
import io.ngrid.node.loop.apply.DiskRoom;
import io.ngrid.node.loop.apply.DiskSpaceMonitor;
import io.ngrid.node.loop.apply.StateAgreement;
import io.ngrid.node.loop.lanes.GroupLanes;
import io.ngrid.node.loop.lanes.GuardedLanes;
import io.ngrid.node.loop.leader.ElementReader;
import io.ngrid.node.loop.leader.LeaderRequests;
import io.ngrid.node.loop.leader.NotLeaderResponder;
import io.ngrid.node.loop.repair.BackgroundCheck;
import io.ngrid.node.loop.repair.HealthyPeers;
import io.ngrid.node.loop.repair.MetadataDamage;
import io.ngrid.node.loop.repair.Repairer;
import io.ngrid.node.loop.repair.SnapshotGaps;
import io.ngrid.node.loop.snapshot.RetentionCap;
import io.ngrid.node.loop.snapshot.SnapshotReceiver;
import io.ngrid.node.rpc.RelayMessage;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.settings.NodeSettings;
import io.ngrid.node.state.ChangedNames;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.Quorums;
import io.ngrid.spi.StateHash;
import io.ngrid.spi.election.Election;
import io.ngrid.spi.election.ElectionEvent;
import io.ngrid.spi.election.ElectionView;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.SnapshotAck;
import io.ngrid.spi.replication.Replication;
import io.ngrid.spi.replication.ReplicationEvent;
import io.ngrid.spi.replication.ReplicationView;
import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.IncomingSnapshot;
import io.ngrid.spi.view.DiskHealth;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One node's replica of the log and the state. Connects the {@link ElectionDriver} and the {@link ReplicationDriver}
 * with the group's storage and lanes, and manages their lifecycle. Event loop only.
 */
public final class ReplicatedGroup {
    private final GroupState state;
    private final Group store;
    private final ChangeLog log;
    private final GroupHost host;
    private final LeaderRequests.Out clients;
    private final GroupLanes lanes;

    private final Checkpointer checkpointer;
    private final ApplyScheduler applier;
    private final ElementReader reader;
    private final HealthyPeers peers;
    private final Repairer repairer;
    private final BackgroundCheck check;
    private final MetadataDamage metadataDamage;
    private final SnapshotReceiver snapshots;
    private final RetentionCap retention;
    private final FsyncMonitor fsyncs;
    private final StorageMonitor storage;
    private final MemoryBudget memory;
    private final VoteWriter votes;
    private final StateAgreement agreement;
    private final RollbackDetector rollbacks;
    private final Timekeeper time;

    private final ReplicationDriver replication;
    private final ElectionDriver election;
    private final MessageRouter router;
    private final CatchUpTracker catchUp = new CatchUpTracker();

    private Optional<String> reportedDivision = Optional.empty();
    private boolean closed;

    public ReplicatedGroup(
            Member self,
            Group store,
            Election electionCore,
            Replication replicationCore,
            GridState initial,
            GuardedLanes laneSource,
            NGridConfig config,
            SizeLimits limits,
            GroupHost host,
            LeaderRequests.Out clients,
            LongSupplier random,
            Timekeeper.Options timeOptions,
            MemoryBudget.Options memoryOptions,
            long now) {
        long timeoutNanos = config.electionTimeout().toNanos();
        Configuration configuration = replicationCore.configuration();
        DiskSpaceMonitor space = new DiskSpaceMonitor(store);
        this.store = store;
        this.log = store.log();
        this.host = host;
        this.clients = clients;

        state = new GroupState(electionCore.view().epoch(), initial.appliedIndex(), now);
        checkpointer = new Checkpointer(store, initial, this::compact);
        lanes = GroupLanes.start(
                laneSource,
                log,
                at -> Math.min(checkpointer.publishIfDurable(at), space.tick(at)),
                this::flushed,
                host::handleFailure);
        applier = new ApplyScheduler(initial, log, store.bodies(), lanes, host::mapsChanged, this::applied);
        checkpointer.bind(applier.applier(), lanes);
        reader = new ElementReader(store.bodies(), lanes.reader(), lanes.apply(), lanes.loop());
        snapshots = new SnapshotReceiver(store.checkpoints(), lanes, new SnapshotHost());
        retention = new RetentionCap(store, now);
        fsyncs = new FsyncMonitor(self.node(), timeoutNanos);
        storage = new StorageMonitor(space, fsyncs, reader, checkpointer);
        memory = new MemoryBudget(self, memoryOptions, configuration.allVoters(), initial, now);
        votes = new VoteWriter(store.votes(), lanes, timeoutNanos, this::votePersisted);
        agreement = new StateAgreement(
                self, configuration, new StateHash(initial.appliedIndex(), initial.hash()), timeoutNanos, now);
        peers = new HealthyPeers(timeoutNanos);
        GroupContext context;
        try {
            repairer = new Repairer(
                    self,
                    store,
                    lanes,
                    new GroupRepairHost(state, applier, host),
                    peers,
                    host.integrity(),
                    limits,
                    timeoutNanos);
            check = new BackgroundCheck(
                    store,
                    lanes,
                    timeOptions.wallClock(),
                    Objects.requireNonNull(NodeSettings.STORAGE_CHECK_INTERVAL.in(config)));
            metadataDamage = new MetadataDamage(
                    self, store, peers, check, config.heartbeat().toNanos(), host::handleFailure);
            rollbacks = new RollbackDetector(self, store, config.durability(), random, host, lanes.checkpoint(), now);
            context = new GroupContext(
                    self,
                    config,
                    limits,
                    store,
                    lanes,
                    host,
                    votes,
                    rollbacks,
                    agreement,
                    applier,
                    fsyncs,
                    reader,
                    repairer,
                    memory,
                    checkpointer,
                    clients);
            time = new Timekeeper(context, state, replicationCore, timeOptions);
            host.configured(configuration);
        } catch (RuntimeException e) {
            lanes.stop();
            throw e;
        }
        replication = new ReplicationDriver(replicationCore, context, state, this::elect);
        election = new ElectionDriver(electionCore, context, state, replication, time);
        router = new MessageRouter(context, state, election, replication, time, snapshots, this::compareStates);
    }

    private void elect(ElectionEvent event) {
        election.handle(event);
    }

    // ---- inputs

    /** Called once the node has made this its current group. */
    public void start() {
        rollbacks.start();
    }

    public void connected(Member peer, long now) {
        state.now = now;
        if (!state.degraded) {
            rollbacks.connected(peer);
        }
        time.connected(peer, now);
        election.handle(new ElectionEvent.Connected(peer));
        replication.handle(new ReplicationEvent.Connected(peer));
    }

    public void disconnected(Member peer, long now) {
        state.now = now;
        rollbacks.disconnected(peer);
        time.disconnected(peer);
        election.handle(new ElectionEvent.Disconnected(peer));
        replication.handle(new ReplicationEvent.Disconnected(peer));
        agreement.disconnected(peer);
        memory.disconnected(peer);
        repairer.disconnected(peer, now);
        if (state.role != null) {
            state.role.disconnected(peer, state.now);
        }
    }

    public void received(Member from, Message message, long now) {
        if (message instanceof Heartbeat heartbeat) {
            memory.reported(from, heartbeat.queuesMemoryMax());
            peers.onHeartbeat(from, heartbeat, now);
        }
        router.received(from, message, now);
    }

    /** Called while data arrives from a peer whose heartbeats are overdue [E8]. */
    public void contact(Member from, long now) {
        if (!state.degraded && !votes.isWriting() && !rollbacks.rejects(from)) {
            state.now = now;
            state.recordContact(from);
            peers.onContact(from, now);
            election.handle(new ElectionEvent.Contact(from));
        }
    }

    /** Handles a client request that a proxy sent to this node as the leader. */
    public void request(Member from, Request request, long now) {
        state.now = now;
        state.recordContact(from);
        // A removed node is rejected even before it has applied its removal [M5].
        if (state.role != null && !replication.isRemoved(from)) {
            state.role.requests.request(from, request, state.now);
        } else {
            NotLeaderResponder.reject(from, request, clients);
        }
    }

    /** Handles a message that a relay sent to this node as the leader [K3]. */
    public void relayed(Member relay, RelayMessage.ToLeader message, long now) {
        state.now = now;
        state.recordContact(relay);
        if (state.role != null && !replication.isRemoved(relay)) {
            state.role.requests.relayed(relay, message, now);
        } else {
            NotLeaderResponder.reject(relay, message, clients);
        }
    }

    /** An epoch above which this node has not voted [L4]. A degraded node confirms nothing [D1]. */
    public long readEpoch() {
        return state.degraded ? Request.Read.NO_EPOCH : Math.max(state.epoch, election.votedEpoch());
    }

    /** Transfers leadership to the given voter or, if it is null, to the best candidate [E6]. */
    public void transferLeadership(@Nullable NodeId to, long now) {
        state.now = now;
        election.handle(new ElectionEvent.TransferRequested(to));
    }

    /** Called before the node closes, so that a leader can transfer leadership first [E6]. */
    public void closing(long now) {
        state.now = now;
        election.handle(new ElectionEvent.Closing());
    }

    /** Whether this node leads and no earlier configuration change is in progress. */
    public boolean canReconfigure() {
        return state.role != null
                && state.role.requests.isReady()
                && !state.role.requests.isHolding()
                && replication.configuration().equals(state().configuration());
    }

    public void proposeConfiguration(Configuration next) {
        replication.handle(new ReplicationEvent.Proposed(
                List.of(new ReplicationEvent.Proposal(EntryKind.CONFIGURATION, next.encode()))));
    }

    /** Requests a checkpoint that covers the given index, for a backup. */
    public void checkpoint(long index, CompletableFuture<Void> reached) {
        checkpointer.request(index, reached);
    }

    /** Called at the end of each turn of the event loop. */
    public void endTurn(long now) {
        if (votes.isWriting()) {
            return;
        }
        state.now = now;
        if (state.role != null) {
            state.role.requests.endTurn();
        }
        election.reportProgress();
    }

    /** Runs the timers that are due, and returns the time of the next tick. */
    public long tick(long now) {
        state.now = now;
        if (log.isStalled()) {
            fsyncs.stalled(now);
        }
        boolean hung = fsyncs.isHung(now);
        if (!state.degraded) { // a degraded node stops writing deliberately
            fsyncs.report(hung || votes.isOverdue(now));
        }
        if (votes.isWriting()) {
            return election.sendKeepAlive();
        }
        if (election.core.nextTickNanos() - now <= 0) {
            election.handle(new ElectionEvent.Tick());
        }
        replication.tick();
        if (state.role != null) {
            state.role.tick(state.now);
        }
        compareStates();
        reader.tick(state.now);
        Optional<String> full = storage.full();
        DiskRoom room = storage.room();
        memory.tick(state(), state.now);
        if (state.role != null) {
            state.role.requests.limits(memory.budget(), room);
            state.role.requests.storageFull(full.orElse(null));
            state.role.requests.stalled(isStalled() ? "the leader cannot write its log; " + storageNote() : null);
        }
        election.reportDisk(
                full.isPresent() || storage.isImpaired() || repairer.isStuck() || hung,
                hung,
                !hung && storage.isSaturated());
        rollbacks.tick(state().configuration(), state.now);
        if (!state.degraded) {
            if (rollbacks.lacksHistory(state().configuration())) {
                election.persist(store.votes().read());
            }
            time.tick(state.now);
        }
        if (!closed && !state.degraded) {
            applier.schedule(); // a checkpoint may evict bodies long before it ends [C2]
            check.tick(state.now);
            repairer.tick(check, state.now);
            metadataDamage.tick(configuration(), state.now);
        }
        if (!closed && !state.degraded && retention.isDue(state.releaseIndex, state.now)) {
            state.cappedIndex = Math.min(
                    retention.index(room.availableBytes()), replicationView().boundedIndex());
        }
        checkpointer.tick(
                state(), releaseIndex(), full.isPresent() || room.exceedsShare(room.largestBytes(), 0), state.now);
        long next = Math.min(election.core.nextTickNanos(), replication.nextTickNanos());
        return state.role == null ? next : Math.min(next, state.role.nextNanos());
    }

    /** Whether no write can complete, because every quorum includes this node and a shortage blocks its log [D3]. */
    private boolean isStalled() {
        Quorums quorums = replication.configuration().quorums();
        return log.isStalled() && Math.max(quorums.commit(), quorums.replication()) == quorums.voters();
    }

    /** Compares this node's state with the other voters', and stops serving if they differ [R6]. */
    private void compareStates() {
        agreement.advance(state.role != null, state.now);
        if (agreement.verdict() == StateAgreement.Verdict.DIFFERS) {
            host.diverged(agreement.reason());
            return;
        }
        Optional<String> division = agreement.division();
        if (state.role != null) {
            state.role.requests.suspend(division.orElse(null));
        }
        if (!division.equals(reportedDivision)) {
            reportedDivision = division;
            division.ifPresentOrElse(host::divided, host::divisionResolved);
        }
    }

    // ---- results from the other lanes

    private void votePersisted() {
        state.now = lanes.nanoTime();
        rollbacks.votePersisted(state.commitIndex);
    }

    private void flushed(long ticket) {
        if (!closed) {
            checkpointer.flushed();
            replication.flushed(ticket);
        }
    }

    private void applied(GridState applied, List<Applier.AppliedCommand> commands, long[] hashes, ChangedNames names) {
        state.now = lanes.nanoTime();
        replication.reportDeadline(applied.nextDeadline());
        agreement.applied(applied.appliedIndex(), hashes);
        compareStates();
        if (state.role != null) {
            state.role.requests.applied(applied, commands, names, state.now);
        }
        repairer.applied(applied, names);
        host.applied(applied, names);
        replication.completeLocalCalls(commands);
    }

    /** A full disk does not wait for the clock, which is synchronized only after a leader could commit. */
    private long releaseIndex() {
        return time.needsEpochStart() && storage.full().isEmpty() ? 0 : state.compactableIndex();
    }

    private void compact(long checkpointIndex) {
        if (closed) {
            return;
        }
        long index = Math.min(checkpointIndex, releaseIndex());
        if (index > 0) {
            log.compact(index, log.segmentBytes());
            lanes.writer().wake();
        }
        applier.schedule();
    }

    // ---- snapshots and shutdown

    private final class SnapshotHost implements SnapshotReceiver.Host {
        @Override
        public void send(Member to, SnapshotAck ack) {
            if (!closed && !state.degraded) {
                host.send(to.node(), ack);
            }
        }

        @Override
        public long commitIndex() {
            return state.commitIndex;
        }

        @Override
        public void completed(IncomingSnapshot snapshot) {
            checkpointer.pause(() -> host.install(snapshot));
        }
    }

    /** Returns whether a completed snapshot should still be installed, and discards it otherwise. */
    public boolean acceptSnapshot(IncomingSnapshot snapshot) {
        long commitIndex = state.commitIndex;
        boolean needed = !closed && !state.degraded && state.role == null && snapshot.index() > commitIndex;
        Optional<String> veto = needed ? rollbacks.truncationVeto(snapshot, commitIndex) : Optional.empty();
        veto.ifPresent(host::truncationVetoed);
        boolean accepted = needed && veto.isEmpty();
        if (!accepted && !closed) {
            snapshots.discard();
            checkpointer.resume();
        }
        return accepted;
    }

    /** Stops the lanes, replaces the state on disk with the snapshot, and closes the files [C1]. */
    public void install(IncomingSnapshot snapshot) {
        stop();
        try {
            SnapshotGaps.fill(snapshot, store, state(), state.commitIndex);
            store.install(snapshot);
        } finally {
            store.close();
        }
    }

    /** Permanently stops voting, acknowledging and leading after a failure [D1]. May be called repeatedly. */
    public void degrade(long now) {
        repairer.stop();
        election.degrade(now);
    }

    /** Stops the lanes, flushes the log and closes the files. */
    public void close() {
        close(false);
    }

    /** Closes the group because the node stops. A state that is trusted is saved first, unless the disk is full [L2]. */
    public void saveAndClose() {
        close(storage.full().isEmpty() && agreement.division().isEmpty());
    }

    private void close(boolean save) {
        state.stepDown();
        stop();
        try {
            if (!state.degraded) {
                time.close(lanes.nanoTime());
                rollbacks.close();
                if (save) {
                    checkpointer.saveAtClose();
                }
            }
        } finally {
            store.close();
        }
    }

    /** Closes a group that a shortage has interrupted, and frees the space of a partial snapshot [D3]. */
    public void abandon() {
        snapshots.discard();
        close();
    }

    /**
     * Releases what a group holds outside its store, after its lanes were halted for lack of memory [D5]. Unlike
     * {@link #close}, it saves nothing. The caller must discard the responses that it produces.
     */
    public void discard() {
        closed = true;
        snapshots.discard();
        state.stepDown();
    }

    /** Results that the lanes deliver from now on are ignored. */
    private void stop() {
        closed = true;
        votes.cancel();
        applier.stop();
        repairer.stop();
        check.stop();
        lanes.stop();
    }

    // ---- views

    public GridState state() {
        return applier.state();
    }

    /** The reader of this node's own bodies; null if its state may be wrong, and so must not produce results [R6]. */
    public @Nullable ElementReader trustedReader() {
        return closed || state.degraded || agreement.division().isPresent() ? null : reader;
    }

    public long epoch() {
        return state.epoch;
    }

    public @Nullable NodeId leader() {
        return state.leader;
    }

    public @Nullable LeaderRequests leadership() {
        return state.role == null ? null : state.role.requests;
    }

    /** The latest configuration in the log, committed or not. */
    public Configuration configuration() {
        return replication.configuration();
    }

    public ElectionView electionView() {
        return election.core.view();
    }

    public ReplicationView replicationView() {
        return replication.core.view();
    }

    /** The progress of the followers; empty unless this node leads. */
    public List<ReplicationView.Progress> progress() {
        return replication.progress();
    }

    /** The current log time, which also advances while nothing is written [R6]. */
    public long logTime() {
        return time.logTime(lanes.nanoTime());
    }

    public Duration downtimeMax() {
        return time.downtimeMax();
    }

    /** The entry that formed the cluster, rebuilt from the state once it has been applied. */
    public LogEntry formationEntry() {
        Configuration formation = state().formation();
        return formation == null
                ? log.entries(1, 1).getFirst()
                : new LogEntry(1, 1, 0, EntryKind.CONFIGURATION, formation.encode());
    }

    public ChangeLog log() {
        return log;
    }

    public Group store() {
        return store;
    }

    public StateAgreement agreement() {
        return agreement;
    }

    /** See {@link GroupHost#awaitsVoters}. */
    public boolean awaitsVoters() {
        return host.awaitsVoters();
    }

    public MemoryBudget memory() {
        return memory;
    }

    public DiskRoom diskRoom() {
        return storage.room();
    }

    /** Whether the disk is full, or too small for the snapshot that this node needs. */
    public boolean lacksSpace() {
        return storage.full().isPresent() || snapshots.lacksSpace();
    }

    public DiskHealth disk() {
        return storage.health();
    }

    /** The storage's current problem or transfer, or else the progress of catching up; empty if there is none. */
    public String statusNote(long leaderLastIndex, long now) {
        String progress = catchUp.describe(
                leaderLastIndex == 0 ? null : state.leader, log.last().index(), leaderLastIndex, now);
        String note = storageNote();
        return note.isEmpty() ? progress : note;
    }

    String storageNote() {
        return storage.problem().orElseGet(() -> {
            String incoming = snapshots.describe();
            String transfers = incoming.isEmpty() && state.role != null ? state.role.snapshots.describe() : incoming;
            List<NodeId> lagging = replication.laggingVoters();
            return lagging.isEmpty() ? transfers : "writes wait for " + lagging + ", too far behind; " + transfers;
        });
    }
}
