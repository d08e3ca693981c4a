package io.ngrid.node.loop;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.api.Printable;
import io.ngrid.node.loop.PublishedState.Distrust;
import io.ngrid.node.loop.apply.Applier;
import io.ngrid.node.loop.apply.StateAgreement;
import io.ngrid.node.loop.group.GroupHost;
import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.lanes.GuardedLanes;
import io.ngrid.node.loop.membership.RefillPolicy;
import io.ngrid.node.loop.peer.ConfiguredPeers;
import io.ngrid.node.loop.peer.Connections;
import io.ngrid.node.loop.repair.IntegrityState;
import io.ngrid.node.loop.status.Figures;
import io.ngrid.node.state.ChangedNames;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapChange;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.IncomingSnapshot;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.spi.transport.Transport;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supervises a node's replicated group: forms or recovers it, reopens it after a snapshot or a resource shortage,
 * degrades it after a failure, and drops it when the node must start from scratch. Event loop only.
 *
 * <p>Four objects and the group determine the node's {@link #state}. These are their combinations between two tasks of the event loop.
 * The first row that matches applies, and a dash stands for any value.
 *
 * <pre>
 *   lifecycle  suspension  restore  formation  group   state
 *   ---------  ----------  -------  ---------  ------  -----------------------------------------------------------------
 *   starting   inactive    -        stopped    none    STARTING
 *   closed     inactive    -        -          none    CLOSED
 *   degraded   inactive    -        stopped    either  DEGRADED; a group is degraded too
 *   open       active      -        stopped    none    STARTING, until the suspended step succeeds
 *   removed    inactive    -        running    either  REFUSED
 *   open       inactive    closed   running    none    FORMING, or REFUSED if this node's restore meets other data
 *   open       inactive    closed   running    open    FORMING, until the listed peers are voters
 *   open       inactive    open     running    none    FORMING, or REFUSED if a cluster refuses or excludes this node
 *   open       inactive    open     running    open    ELECTING, FOLLOWER or LEADER, or DEGRADED while the states differ
 * </pre>
 *
 * <p>The {@link MigrationGate} changes the states of the last two rows to STARTING or REFUSED while the applied feature level is too low.
 * While the {@link MemoryGate} is closed, an open node has neither a group nor formation, and is REFUSED.
 *
 * <p>A removed lifecycle is also open, so it can be suspended. Formation keeps running beside an open group, because it answers nodes
 * that join. It also keeps running in the suspension that loads a large snapshot, and {@link #dropCluster} starts it even on a degraded node.
 *
 * <p>Degrading or closing the node ends the suspension. Only {@link #refill} makes a degraded node open again.
 */
final class GroupSupervisor implements GroupHost {
    private static final Logger LOG = LoggerFactory.getLogger(GroupSupervisor.class);

    /** After this many attempts that found free heap and still failed, the published state is dropped to make room. */
    private static final int MAX_ATTEMPTS_WITH_TWO_STATES = 2;

    final NodeLifecycle lifecycle = new NodeLifecycle();
    final FormationDriver formation;
    final RestoreGate restore;
    final Suspension suspension;
    final RefillPolicy refillPolicy;
    final MemoryGate memoryGate;

    private final NGridConfig config;
    private final NodeContext node;
    private final MemoryRecovery memory;
    private final MigrationGate migration;
    private final LongSupplier clock;

    /** Repeats {@link #leaveNow} if that was interrupted; otherwise null. */
    private @Nullable Runnable leaving;

    /** Whether the group could not be opened or created for lack of disk space. */
    private boolean waitsForSpace;

    /** The attempts to reopen the group after a lack of memory, since a state was last published. */
    private int attempts;

    GroupSupervisor(NodeContext node) {
        this.node = node;
        config = node.config;
        clock = node::now;
        memory = new MemoryRecovery(node);
        formation = new FormationDriver(config, node, this::adopt, this::foundRestore, this::discardRestore);
        restore = new RestoreGate(node);
        migration = new MigrationGate(node);
        memoryGate = new MemoryGate(GroupBootstrap.memoryOptions(config));
        suspension = new Suspension(config.nodeId());
        refillPolicy = new RefillPolicy(node.now());
    }

    NodeState state() {
        if (suspension.isActive()) {
            return NodeState.STARTING;
        }
        if (memoryGate.isClosed() && isMember()) {
            return NodeState.REFUSED;
        }
        if (awaitsRestore()) {
            return node.group() != null || restore.refusal().isEmpty() ? NodeState.FORMING : NodeState.REFUSED;
        }
        return migration.state(lifecycle.state(config.nodeId(), formation, node.group()));
    }

    String reason() {
        if (suspension.isActive()) {
            return suspension.reason();
        }
        String tooSmall = memoryGate.reason();
        if (tooSmall != null && isMember()) {
            return tooSmall;
        }
        if (awaitsRestore()) {
            String refusal = restore.refusal();
            if (!refusal.isEmpty() || node.group() != null) {
                return refusal.isEmpty() ? restore.reason() : refusal;
            }
        }
        NodeState elected = lifecycle.state(config.nodeId(), formation, node.group());
        return migration.state(elected) == elected
                ? lifecycle.reason(config.nodeId(), formation, node.group())
                : migration.reason();
    }

    private boolean awaitsRestore() {
        return restore.isClosed() && isMember();
    }

    private boolean isMember() {
        return lifecycle.isOpen() && !lifecycle.isRemoved();
    }

    NodeStatus publishStatus(long now) {
        Transport transport = node.transport();
        NodeStatus status = node.status.build(
                now,
                state(),
                reason(),
                node.identity.get(),
                node.group(),
                transport == null ? List.of() : node.learners.withoutClosed(transport.peers()),
                node.proxy(),
                node.published.state());
        node.published.publish(status, Figures.of(node.group()), node.status.takeCatalogChanges());
        return status;
    }

    /** The leader that local calls are sent to, or null. */
    @Nullable
    NodeId leader() {
        ReplicatedGroup group = node.group();
        return group == null
                        || lifecycle.isDegraded()
                        || lifecycle.isRemoved()
                        || restore.isClosed()
                        || migration.isClosed()
                ? null
                : group.leader();
    }

    /** Whether a lack of disk space hinders this node. */
    boolean lacksSpace() {
        ReplicatedGroup group = node.group();
        return group == null ? waitsForSpace : group.lacksSpace();
    }

    // ---- opening the group

    /** Opens the group, if the node belongs to a cluster, and then the transport. The storage must be open. */
    void start(long now) {
        restore.start();
        if (storage().identity().cluster() != null) {
            recover(now);
        }
        node.openTransport(new PeerDispatcher(node, this));
        lifecycle.opened();
        startFormation();
    }

    private Storage storage() {
        return Objects.requireNonNull(node.storage());
    }

    private void startFormation() {
        if (lifecycle.isOpen()) {
            ReplicatedGroup group = node.group();
            formation.start(group == null ? null : group.formationEntry(), restore.waitingId());
        }
    }

    private void recover(long now) {
        ClusterId waiting = restore.waitingId();
        node.identity.present(waiting == null ? storage().identity().cluster() : waiting);
        if (waiting != null) {
            return;
        }
        try {
            GroupBootstrap bootstrap = GroupBootstrap.recover(storage(), config);
            if (bootstrap.dropsProvisional()) {
                LOG.warn(
                        "node={} drops its provisional one-node cluster {}, which held nothing, because it was given peers",
                        config.nodeId(),
                        storage().identity().cluster());
                storage().dropCluster();
                forgetCluster();
            } else {
                openGroup(bootstrap, now);
            }
        } catch (CorruptionException e) {
            if (!lifecycle.isOpen() && !ConfiguredPeers.hasRemote(config)) { // no peer to refill from [D2]
                throw new ConfigurationException(NodeLifecycle.reason(e, config), e);
            }
            degrade(e);
        }
    }

    private void adopt(LogEntry entry) {
        Configuration configuration = Configuration.decode(entry.payload());
        LOG.info(
                "formed node={} cluster={} voters={} replication.quorum={}",
                config.nodeId(),
                configuration.cluster(),
                configuration.voters(),
                configuration.quorums().replication());
        lifecycle.adopted();
        node.published.trust(Distrust.REMOVED);
        storage().raise(configuration.level());
        Group store = storage().form(entry, configuration.cluster());
        memory.opened(store);
        // A node without a cluster accepts any handshake. Nodes that did not form this cluster may belong to another
        // one [M1].
        Connections connections = node.connections;
        boolean unverified =
                !configuration.isVoter(node.self()) || !configuration.voters().containsAll(connections.members());
        if (unverified) {
            connections.members().forEach(connections::disconnected);
        }
        openGroup(GroupBootstrap.fresh(store, configuration), node.now());
        if (unverified) {
            node.reconnect();
        }
    }

    /** Starts the cluster of a restored backup, which the listed peers then join as learners [M10]. */
    private void foundRestore() {
        LOG.info(
                "state=founding node={} cluster={}: all listed peers are ready for the restored backup",
                config.nodeId(),
                storage().identity().cluster());
        formation.stop();
        restore.found();
        node.connections.members().forEach(node.connections::disconnected);
        reopen();
    }

    private void discardRestore() {
        LOG.info(
                "state=joining node={}: deleting its restored files, because a peer with a higher ID has the same backup",
                config.nodeId());
        dropCluster();
    }

    private void openGroup(GroupBootstrap bootstrap, long now) {
        openMemoryGate();
        Group store = bootstrap.group();
        GuardedLanes lanes = memory.opening(store);
        NodeDependencies dependencies = node.dependencies;
        Member self = node.self();
        node.identity.recovered(bootstrap.provisional());
        ReplicatedGroup group;
        try {
            group = new ReplicatedGroup(
                    self,
                    store,
                    dependencies.election().create(bootstrap.electionOptions(self, config), dependencies.random(), now),
                    dependencies
                            .replication()
                            .create(
                                    bootstrap.replicationOptions(self, config, dependencies.limits()),
                                    store.log(),
                                    now),
                    bootstrap.state(),
                    lanes,
                    config,
                    dependencies.limits(),
                    this,
                    node.link(),
                    dependencies.random()::nextLong,
                    bootstrap.timeOptions(config, dependencies.wallClock()),
                    GroupBootstrap.memoryOptions(config),
                    now);
        } catch (UnfinishedException e) {
            store.close();
            throw e;
        }
        node.setGroup(group);
        waitsForSpace = false;
        node.published.groupOpened(bootstrap.state());
        node.status.groupOpened();
        // Before anything is applied, the level is that of the formation entry.
        advance(bootstrap.state(), bootstrap.applied().level());
        group.start();
        node.connections.members().forEach(member -> group.connected(member, now));
    }

    private void advance(GridState state, int level) {
        if (node.published.advance(state, level)) {
            attempts = 0;
            node.identity.applied(state);
            // A reopened group knows nothing of its predecessor's division, which ends when that state is replaced.
            ReplicatedGroup group = node.group();
            if (group != null && group.agreement().verdict() == StateAgreement.Verdict.AGREES) {
                divisionResolved();
            }
        }
    }

    /** The log must not reach a node that does not support its level. The repeated handshake refuses that node [U1]. */
    void disconnectOlderPeers(int level) {
        node.upgrades.peersBelow(level).forEach(node::disconnect);
    }

    // ---- failures

    @Override
    public void handleFailure(Throwable failure) {
        if (failure instanceof UnfinishedException shortage && lifecycle.isOpen()) {
            suspend(shortage, this::reopen);
        } else if (OutOfMemory.caused(failure)) {
            outOfMemory(failure);
        } else {
            degrade(failure);
        }
    }

    /** Replaces everything that may be half changed [D5]. If this runs out of memory too, the lane repeats it. */
    private void outOfMemory(Throwable failure) {
        memory.halt(failure);
        formation.stop();
        if (lifecycle.isOpen()) {
            suspension.begin(
                    "the JVM is out of memory (" + OutOfMemory.message(failure) + "); check the application's memory"
                            + " use, or raise -Xmx",
                    leaving != null ? leaving : this::reopenIfHeapAvailable,
                    node.now());
        }
        memory.discard(this::degrade);
        if (node.storage() != null) { // otherwise the node is closed
            node.openTransport(new PeerDispatcher(node, this));
        }
    }

    private void reopenIfHeapAvailable() {
        if (attempts >= MAX_ATTEMPTS_WITH_TWO_STATES) {
            node.published.release();
            publishStatus(node.now()); // the previous status refers to the state
        }
        OutOfMemory.requireHeap();
        attempts++;
        reopen();
    }

    /** Closes the group, and retries the step until it succeeds [D3]. */
    private void suspend(UnfinishedException cause, Runnable step) {
        Shortage shortage = Shortage.of(cause);
        waitsForSpace = shortage != null && shortage.isDiskFull();
        suspension.begin(String.valueOf(cause.getMessage()), step, node.now());
        formation.stop();
        boolean large = hasLargeState();
        abandonGroup();
        if (large) {
            dropState();
        }
    }

    private void abandonGroup() {
        ReplicatedGroup interrupted = node.group();
        node.setGroup(null);
        if (interrupted != null) {
            try {
                interrupted.abandon();
            } catch (RuntimeException e) {
                handleFailure(e);
            }
            node.reconnect();
        }
    }

    /** Closes the group of a learner whose memory is too small for the state, and reopens it once that has shrunk [M12]. */
    void checkMemory(long now) {
        ReplicatedGroup group = node.group();
        if (!isMember() || suspension.isActive()) {
            return;
        }
        if (group != null) {
            memoryGate.shortfall(group, node.self()).ifPresent(shortfall -> stopForMemory(shortfall, now));
        } else if (memoryGate.mayOpen(now)) {
            suspension.beginWithoutPause("loading its state", this::reopen, now);
        }
    }

    private void stopForMemory(String shortfall, long now) {
        memoryGate.close(shortfall, now);
        String reason = Objects.requireNonNull(memoryGate.reason());
        LOG.warn("state=too_small node={} reason=\"{}\"", config.nodeId(), reason);
        node.published.distrust(Distrust.TOO_SMALL, reason);
        formation.stop();
        abandonGroup();
        dropState();
        publishStatus(now);
    }

    private void openMemoryGate() {
        memoryGate.open();
        node.published.trust(Distrust.TOO_SMALL);
    }

    private void reopen() {
        if (storage().identity().cluster() != null) {
            recover(node.now());
        } else {
            forgetCluster();
        }
        startFormation();
        node.reconnect(); // the new cores have missed the first messages of each connection
    }

    private void degrade(Throwable failure) {
        if (failure instanceof CorruptionException && !lifecycle.isDegraded()) {
            refillPolicy.request();
        }
        degrade(NodeLifecycle.reason(failure, config), failure);
    }

    /** Stops voting, acknowledging and leading, but keeps running to report the reason [D1], [R6]. */
    private void degrade(String reason, @Nullable Throwable cause) {
        suspension.end();
        if (lifecycle.degrade(reason)) {
            LOG.error(
                    "state=degraded node={} reason={}",
                    config.nodeId(),
                    reason,
                    cause == null ? null : Printable.trace(cause));
            formation.stop();
        } else {
            LOG.debug("another failure of a degraded or closed node: {}", reason, cause);
        }
        ReplicatedGroup group = node.group();
        if (group != null) {
            group.degrade(node.now());
        }
    }

    // ---- leaving the cluster

    /** A removed node serves no calls, not even local reads, and ignores the cluster's messages [M5]. */
    void removed(String reason) {
        if (lifecycle.removed(reason)) {
            LOG.warn("state=removed node={}", config.nodeId());
            node.published.distrust(Distrust.REMOVED, reason);
        }
    }

    /** Moves this node's damaged files aside, so that it receives everything from a cluster that works without it [D2]. */
    void refill(Member leader) {
        LOG.warn(
                "state=refilling node={} leader={}: keeping the old files in a subdirectory until the new copy is verified and votes",
                config.nodeId(),
                leader);
        leave(Storage::moveAside);
        lifecycle.reset();
    }

    /** Deletes a provisional cluster, which has never held data [M1], or a restore that has never served [M10]. */
    void dropCluster() {
        leave(Storage::dropCluster);
    }

    private void leave(Consumer<Storage> removeFiles) {
        suspension.end();
        Runnable step = () -> leaveNow(removeFiles);
        leaving = step;
        try {
            step.run();
        } catch (UnfinishedException e) {
            suspend(e, step);
        }
    }

    private void leaveNow(Consumer<Storage> removeFiles) {
        ReplicatedGroup group = node.group();
        if (group != null) {
            group.close();
            node.setGroup(null);
        }
        removeFiles.accept(storage());
        leaving = null;
        forgetCluster();
        formation.start(null, null);
        node.reconnect();
    }

    private void forgetCluster() {
        openMemoryGate();
        memoryGate.stateReplaced();
        node.identity.opened(storage().identity());
        node.published.reset();
        node.status.stateReplaced();
    }

    // ---- callbacks from the group

    @Override
    public void send(NodeId to, Message message) {
        node.status.observe(config.nodeId(), message, clock);
        node.send(to, message);
    }

    @Override
    public @Nullable Member connected(NodeId peer) {
        return node.connections.member(peer);
    }

    @Override
    public void applied(GridState state, ChangedNames names) {
        node.status.applied(names);
        advance(state, state.level());
    }

    @Override
    public void mapsChanged(GridState state, List<MapChange> changes) {
        node.published.watch.applied(state, changes);
    }

    /** Older versions must refuse the directory before anything of a newer level is on disk [U1]. */
    @Override
    public void configuring(Configuration configuration) {
        storage().raise(configuration.level());
        disconnectOlderPeers(configuration.level()); // the entry is sent before it is reported as configured
    }

    @Override
    public void configured(Configuration configuration) {
        node.identity.configured(configuration, node.self());
        if (node.storage() != null) {
            storage().raise(configuration.level()); // the level may have come with a snapshot
        }
        disconnectOlderPeers(configuration.level());
    }

    /** Installs a snapshot and reopens the group, as if the node had started with the snapshot in its directory. */
    @Override
    public void install(IncomingSnapshot snapshot) {
        ReplicatedGroup group = node.group();
        if (group == null || !group.acceptSnapshot(snapshot)) {
            return;
        }
        LOG.info(
                "state=installing_snapshot node={} index={} applied={}",
                config.nodeId(),
                snapshot.index(),
                group.state().appliedIndex());
        boolean large = hasLargeState();
        node.setGroup(null);
        try {
            group.install(snapshot);
            memoryGate.stateReplaced();
        } catch (UnfinishedException e) { // the old state is intact, and the leader will resend the snapshot
            LOG.warn("state=snapshot_failed node={} reason=\"{}\"", config.nodeId(), e.getMessage());
        }
        node.reconnect();
        if (large) { // the callers of this method refer to the old state, so a later task must load the new one
            suspension.beginWithoutPause("loading a snapshot", this::reopen, node.now());
            dropState();
            publishStatus(node.now());
        } else {
            recover(node.now());
        }
    }

    /** Whether the heap may not hold a second copy of the group's state [Q33]. */
    private boolean hasLargeState() {
        ReplicatedGroup group = node.group();
        return group != null && group.memory().isLarge(group.state());
    }

    /** Drops the references to the state of a closed group. The last status has one too, until the next is published. */
    private void dropState() {
        memory.closed();
        node.published.release();
    }

    /** Applications and the container may refer to a closed node for a long time, while the next node loads another copy of the state. */
    void closed() {
        memory.closed();
        node.published.close();
    }

    @Override
    public boolean awaitsVoters() {
        return restore.isFounder();
    }

    @Override
    public IntegrityState integrity() {
        return node.integrity;
    }

    @Override
    public void transferFailed(String reason) {
        node.transfers.failed(reason);
    }

    @Override
    public void diverged(String reason) {
        if (lifecycle.isOpen()) {
            node.published.distrust(Distrust.DIVERGED, reason);
            degrade(reason, null);
        }
    }

    @Override
    public void divided(String reason) {
        LOG.error("state=divided node={} reason={}", config.nodeId(), reason);
        node.published.distrust(Distrust.DIVIDED, reason);
    }

    @Override
    public void divisionResolved() {
        String reason = node.published.trust(Distrust.DIVIDED);
        if (reason != null) {
            LOG.info("state=agreed node={} was={}", config.nodeId(), reason);
        }
    }

    @Override
    public void rollbackDetected(String reason) {
        refillPolicy.request();
        ReplicatedGroup group = node.group();
        boolean isOnlyVoter = group != null && group.configuration().allVoters().equals(List.of(node.self()));
        degrade(NodeLifecycle.damage(reason, config, !isOnlyVoter, true), null);
    }

    @Override
    public void truncationVetoed(String reason) {
        degrade(reason, null);
    }

    @Override
    public boolean isAwaited(Applier.AppliedCommand command) {
        return node.proxy().awaits(command.entry().payload());
    }

    @Override
    public void complete(Applier.AppliedCommand command) {
        node.proxy().onApplied(command.entry().payload(), command.outcome(), node.now());
    }

    @Override
    public void flushed(ChangeLog.FlushStats stats, long now) {
        node.meters.flushed(stats, now);
    }
}
