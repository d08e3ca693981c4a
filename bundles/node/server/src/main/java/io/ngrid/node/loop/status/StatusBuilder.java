package io.ngrid.node.loop.status;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.node.client.session.ClientProxy;
import io.ngrid.node.collect.OrderedMap;
import io.ngrid.node.loop.apply.DiskRoom;
import io.ngrid.node.loop.group.MemoryBudget;
import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.leader.LeaderRequests;
import io.ngrid.node.loop.peer.PeerTracker;
import io.ngrid.node.loop.peer.StallMeter;
import io.ngrid.node.state.ChangedNames;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.QueueBudget;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.Quorums;
import io.ngrid.spi.StateHash;
import io.ngrid.spi.admin.KeyWaits;
import io.ngrid.spi.message.ElectionRequest;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.replication.ReplicationView;
import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.transport.LocalIdentity;
import io.ngrid.spi.transport.PeerStatus;
import io.ngrid.spi.view.DiskHealth;
import io.ngrid.spi.view.Impairments;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.QueueResources;
import io.ngrid.spi.view.Stability;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds the node's status and decides when a new one is due: immediately after a change of state or leader, frequently
 * under load, and rarely while idle (H41). Event loop only.
 */
public final class StatusBuilder {
    private static final long BUSY_INTERVAL_NANOS = 150_000_000L;
    /** Below the maximum, so that a heartbeat tick triggers it. */
    private static final long IDLE_INTERVAL_NANOS = 800_000_000L;

    private static final long MAX_INTERVAL_NANOS = 1_000_000_000L;

    /** Readers process all queues and maps of each new status, so the interval grows with their number, up to the idle interval. */
    private static final long INTERVAL_PER_STRUCTURE_NANOS = 100_000L;

    private final NGridConfig config;
    private final PeerTracker peers;
    private final CatalogTracker catalog;
    private final QuorumMonitor quorumMonitor;
    private final MembershipWarning warning;
    private final ElectionCounts elections = new ElectionCounts();
    private final ReplayTracker replay = new ReplayTracker();
    private final StallMeter stalls;
    private final ImpairmentTracker impairmentTracker;
    private final long startedNanos;
    private long builtNanos;
    private long minIntervalNanos;
    private int port;
    private LongSupplier failedHandshakes = () -> 0;
    private @Nullable NodeState lastState;
    private volatile Supplier<Map<String, String>> reachedLimits = Map::of;
    private volatile Supplier<Map<String, KeyWaits>> keyWaits = Map::of;
    private @Nullable NodeId lastLeader;
    private @Nullable GridState lastApplied;
    private LogPosition lastLogEnd = LogPosition.ZERO;

    public StatusBuilder(NGridConfig config, PeerTracker peers, MembershipWarning warning, long nowNanos) {
        this.config = config;
        this.peers = peers;
        this.warning = warning;
        this.catalog = new CatalogTracker(nowNanos);
        this.quorumMonitor =
                new QuorumMonitor(config.nodeId(), config.electionTimeout().toNanos(), nowNanos);
        this.stalls = new StallMeter(config.heartbeat().toNanos());
        this.impairmentTracker = new ImpairmentTracker(config, peers);
        this.startedNanos = nowNanos;
        this.builtNanos = nowNanos;
        this.port = config.port();
    }

    public void listening(int boundPort, LongSupplier failures) {
        port = boundPort;
        failedHandshakes = failures;
    }

    /** Called when this node closes its connections deliberately. */
    public void reconnecting(long now) {
        quorumMonitor.reconnecting(now);
    }

    /** Called for the messages that this node's group sends or receives. */
    public void observe(NodeId sender, Message message, LongSupplier clock) {
        if (message instanceof Heartbeat) {
            stalls.heartbeat(sender, clock.getAsLong());
        } else if (message instanceof ElectionRequest request) {
            elections.requested(request);
        }
    }

    public void disconnected(NodeId peer, long now) {
        stalls.suspend(peer, now);
        stalls.suspend(config.nodeId(), now); // without peers, it sends no heartbeats
    }

    /** Called when a new group replaces the previous one, if any. */
    public void groupOpened() {
        elections.groupReplaced();
        stateReplaced();
    }

    /** Called after each applied batch. */
    public void applied(ChangedNames names) {
        catalog.applied(names);
    }

    /** Called when the state changes other than by applying entries. */
    public void stateReplaced() {
        catalog.stateReplaced();
    }

    /** Returns the queues, topics and maps that the statuses since the previous call have found changed, or null if any may have. */
    public @Nullable Set<String> takeCatalogChanges() {
        return catalog.changes.take();
    }

    /** The latest time at which the next status is due. */
    public long deadlineNanos() {
        return builtNanos + MAX_INTERVAL_NANOS;
    }

    public boolean isDue(
            long now, NodeState state, @Nullable ReplicatedGroup group, @Nullable GridState applied, int pending) {
        long age = now - builtNanos;
        return age >= IDLE_INTERVAL_NANOS
                || state != lastState
                || !Objects.equals(lastLeader, group == null ? null : group.leader())
                || age >= Math.max(BUSY_INTERVAL_NANOS, minIntervalNanos)
                        && (pending > 0
                                || applied != lastApplied
                                || !logEnd(group).equals(lastLogEnd));
    }

    /** Whether a node in this state serves calls, or will once there is a leader. */
    public static boolean isInService(NodeState state) {
        return state != NodeState.DEGRADED && state != NodeState.REFUSED;
    }

    /** Whether a node with this status has a leader and a quorum. */
    public static boolean canServe(NodeStatus status) {
        // A full disk blocks writes, but consumers must still be able to start and drain the queues.
        return (status.state() == NodeState.LEADER || status.state() == NodeState.FOLLOWER)
                && (status.quorums().writesAllowed() || status.quorums().isEnough());
    }

    private static LogPosition logEnd(@Nullable ReplicatedGroup group) {
        return group == null ? LogPosition.ZERO : group.log().last();
    }

    /** Whether the difference between two statuses, apart from their queues and maps, must be reported to listeners. */
    public static boolean isSignificantChange(NodeStatus before, NodeStatus after) {
        return before.state() != after.state()
                || before.epoch() != after.epoch()
                || !Objects.equals(before.leader(), after.leader())
                || !before.reason().equals(after.reason())
                || !before.voters().equals(after.voters());
    }

    public NodeStatus build(
            long now,
            NodeState nodeState,
            String reason,
            LocalIdentity identity,
            @Nullable ReplicatedGroup group,
            List<PeerStatus> links,
            @Nullable ClientProxy proxy,
            @Nullable GridState applied) {
        GridState state = applied == null ? GridState.EMPTY : applied;
        builtNanos = now;
        minIntervalNanos = Math.min(
                IDLE_INTERVAL_NANOS,
                INTERVAL_PER_STRUCTURE_NANOS
                        * (state.queues().size() + state.maps().size()));
        catalog.update(state, now);
        CatalogViews views = new CatalogViews(
                group == null ? state : state.at(group.logTime()),
                catalog.rates(),
                proxy == null ? OrderedMap.empty() : proxy.waiters(),
                group == null ? QueueBudget.UNLIMITED : group.memory().budget(),
                group == null ? DiskRoom.UNKNOWN : group.diskRoom());
        reachedLimits = views::reachedLimits;
        keyWaits = views::keyWaits;
        lastState = nodeState;
        lastApplied = applied;
        lastLogEnd = logEnd(group);
        lastLeader = group == null ? null : group.leader();
        Configuration configuration = group == null ? null : group.configuration();
        ChangeLog log = group == null ? null : group.log();
        LeaderRequests leadership = group == null ? null : group.leadership();
        ChangeLog.FlushStats flushes = log == null ? new ChangeLog.FlushStats(0, 0, 0, 0, 0) : log.flushStats();
        Heartbeat leaderHeartbeat = peers.lastHeartbeat(lastLeader);
        long leaderLastIndex =
                leaderHeartbeat == null ? 0 : leaderHeartbeat.last().index();
        Member self = new Member(config.nodeId(), identity.storage());
        boolean inService = isInService(nodeState);
        Impairments impairments = group == null || !inService
                ? Impairments.NONE
                : impairmentTracker.update(group, proxy == null ? 0 : proxy.renewalDelayNanos(), now);
        QuorumHealth health = group == null ? null : health(self, nodeState, group, impairments, now);
        if (group != null) {
            elections.update(group.electionView(), group.configuration().isVoter(self));
        }
        if (health != null && inService) {
            quorumMonitor.update(health, now);
        }
        boolean writesAllowed = nodeState == NodeState.LEADER
                ? leadership != null && leadership.areWritesAllowed()
                : nodeState == NodeState.FOLLOWER && leaderHeartbeat != null && !leaderHeartbeat.refusesWrites();
        return new NodeStatus(
                config.nodeId(),
                PeerTracker.address(config.host(), port),
                config.cluster(),
                identity.cluster() == null || ClusterId.isRestore(identity.cluster())
                        ? ""
                        : identity.cluster().toString(),
                identity.storage().toString(),
                nodeState,
                reason.isEmpty() && health != null ? health.describe() : reason,
                inService ? lastLeader : null,
                group == null ? 0 : group.epoch(),
                configuration == null
                        ? List.of()
                        : configuration.voters().stream().map(Member::node).toList(),
                role(self, nodeState, configuration, state),
                health == null
                        ? new NodeStatus.QuorumView(config.replicationQuorum(), 0, 0, 0, false, false, 0, "")
                        : quorums(
                                health,
                                writesAllowed,
                                inService && nodeState != NodeState.FORMING
                                        ? warning.text(self, health.configuration(), now)
                                        : ""),
                group == null
                        ? new NodeStatus.LogView(0, 0, 0, 0, 0, 0)
                        : logView(group.log(), group.replicationView(), leaderLastIndex),
                new NodeStatus.AppliedView(
                        state.appliedIndex(),
                        group == null ? 0 : group.store().checkpoints().index(),
                        group == null ? 0 : group.agreement().agreedIndex(),
                        applied == null ? "" : new StateHash(state.appliedIndex(), state.hash()).text(),
                        state.mapsMemory(),
                        config.mapsMemoryMax(),
                        group == null ? QueueResources.NONE : resources(state, group.memory(), views)),
                new NodeStatus.DiskView(
                        group == null ? 0 : group.store().diskBytes(),
                        disk(nodeState, group),
                        group == null ? "" : group.statusNote(leaderLastIndex, now),
                        flushes.forces(),
                        flushes.lastForceNanos() / 1_000,
                        flushes.maxForceNanos() / 1_000,
                        group == null ? 0 : group.diskRoom().copyBytes()),
                new NodeStatus.ActivityView(
                        elections.started(),
                        elections.leaderChanges(),
                        proxy == null ? 0 : proxy.pendingCount(),
                        leadership == null ? 0 : leadership.pending(),
                        (now - startedNanos) / 1_000_000,
                        failedHandshakes.getAsLong(),
                        new Stability(
                                elections.unplanned(),
                                stalls.stalledMillis(now),
                                isReplaying(state, group, leaderHeartbeat),
                                impairments)),
                state.level(),
                peers.views(now, links, group == null ? List.of() : group.progress(), configuration, log),
                group == null ? List.of() : views.queues(),
                views.maps(),
                group == null ? Duration.ZERO : group.downtimeMax(),
                identity.version(),
                group == null ? List.of() : views.topics(),
                group == null ? List.of() : views.temporaryQueues());
    }

    private boolean isReplaying(GridState state, @Nullable ReplicatedGroup group, @Nullable Heartbeat leaderHeartbeat) {
        long epoch = group == null ? 0 : group.epoch();
        long leaderLastIndex = ReplayTracker.UNKNOWN;
        if (group != null && config.nodeId().equals(lastLeader)) {
            leaderLastIndex = group.log().last().index();
        } else if (leaderHeartbeat != null && leaderHeartbeat.epoch() == epoch && leaderHeartbeat.leader() != null) {
            leaderLastIndex = leaderHeartbeat.last().index();
        }
        return replay.isReplaying(state.appliedIndex(), epoch, leaderLastIndex);
    }

    private static QueueResources resources(GridState state, MemoryBudget memory, CatalogViews views) {
        QueueBudget budget = memory.budget();
        return new QueueResources(
                state.queuesMemory().bytes(), budget.bytes(), budget.node(), memory.problem(), views.largestQueues());
    }

    private static NodeStatus.LogView logView(ChangeLog log, ReplicationView replication, long leaderLastIndex) {
        return new NodeStatus.LogView(
                log.firstIndex(),
                log.last().index(),
                log.flushedIndex(),
                replication.commitIndex(),
                replication.releaseIndex(),
                Math.max(0, leaderLastIndex - log.flushedIndex()));
    }

    QuorumHealth health(Member self, NodeState state, ReplicatedGroup group, Impairments impairments, long now) {
        Map<Member, DiskHealth> disks =
                peers.disks(now, config.electionTimeout().toNanos());
        if (state != NodeState.REFUSED) {
            disks.put(self, disk(state, group));
        }
        if (group.agreement().division().isPresent()) { // every voter is degraded, which heartbeats do not show [R6]
            disks.replaceAll((member, disk) -> DiskHealth.DAMAGED);
        }
        return new QuorumHealth(group.configuration(), disks, impairments);
    }

    private static NodeStatus.QuorumView quorums(QuorumHealth health, boolean writesAllowed, String warning) {
        Quorums quorums = health.configuration().quorums();
        return new NodeStatus.QuorumView(
                quorums.replication(),
                quorums.election(),
                quorums.commit(),
                health.available(),
                writesAllowed,
                health.hasQuorum(),
                health.faultTolerance(),
                warning);
    }

    /** A member that could serve is refused only after its removal, which it may learn of from a handshake instead of its log [M5]. */
    private static MemberRole role(
            Member self, NodeState state, @Nullable Configuration configuration, GridState applied) {
        return state == NodeState.REFUSED && configuration != null && applied.level() >= FeatureLevel.OLDEST_SERVED
                ? MemberRole.REMOVED
                : PeerTracker.role(self.node(), self, configuration);
    }

    private static DiskHealth disk(NodeState state, @Nullable ReplicatedGroup group) {
        if (state == NodeState.DEGRADED) {
            return DiskHealth.DAMAGED;
        }
        return group == null ? DiskHealth.UNKNOWN : group.disk();
    }

    /** See {@link io.ngrid.spi.view.NodeView#reachedLimits}. Any thread but the event loop may call it [Q35]. */
    public Map<String, String> reachedLimits() {
        return reachedLimits.get();
    }

    /** See {@link io.ngrid.spi.admin.NodeAdmin#keyWaits}. Any thread but the event loop may call it [Q35]. */
    public Map<String, KeyWaits> keyWaits() {
        return keyWaits.get();
    }
}
