package io.ngrid.node.loop.membership;

import io.ngrid.api.Membership;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.Replace;
import io.ngrid.node.loop.group.MemoryBudget;
import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.node.loop.peer.ConfiguredPeers;
import io.ngrid.node.loop.peer.Connections;
import io.ngrid.node.loop.peer.PeerTracker;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import io.ngrid.spi.VoterSet;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.LearnerNotice;
import io.ngrid.spi.replication.ReplicationView;
import io.ngrid.spi.transport.Refusal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes changes of the voters and of W while this node leads [M3]: on an operator's request, to promote learners
 * automatically [M2], and to replace a lost disk [M4]. The replication core completes the changes. Event loop only.
 */
public final class MembershipController {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipController.class);
    static final int MAX_VOTERS = 7;

    /** A learner that lags by no more than this has caught up. */
    private static final long MAX_PROMOTION_LAG_BYTES = 1 << 20;

    private static final long CHECK_INTERVAL_NANOS = 100_000_000L;

    /** Maximum time that an operator waits for a change to complete. */
    private static final long CHANGE_TIMEOUT_NANOS = 30_000_000_000L;

    private record PendingChange(
            Configuration target, String successMessage, long deadlineNanos, CompletableFuture<String> result) {}

    private final NodeId self;
    private final Membership policy;
    private final InitialVoters initial;
    private final Connections connections;
    private final PeerTracker seen;
    private final BiPredicate<Member, LearnerNotice.Kind> reports;
    private final long startedNanos;

    /** When each member last connected or disconnected. */
    private final Map<Member, Long> connectionChangeNanos = new HashMap<>();

    /**
     * Learners that this node promoted as initial voters. A script may still request their promotion, and expects
     * success.
     */
    private List<Member> promoted = List.of();

    private @Nullable PendingChange pending;

    /** Whether the pending change has appeared in the log. */
    private boolean proposed;

    private long checkedNanos;

    /** @param reports whether this is the latest notice of a connected learner */
    public MembershipController(
            NGridConfig config,
            ConfiguredPeers peers,
            Connections connections,
            PeerTracker seen,
            BiPredicate<Member, LearnerNotice.Kind> reports,
            long nowNanos) {
        this.reports = reports;
        this.seen = seen;
        this.connections = connections;
        this.initial = new InitialVoters(config, peers);
        this.self = config.nodeId();
        this.policy = config.membership();
        this.startedNanos = nowNanos;
        this.checkedNanos = nowNanos;
    }

    /** Called when a member connects or disconnects. */
    public void onConnectionChange(Member member, long now) {
        connectionChangeNanos.put(member, now);
    }

    /** Called for a node that is not a voter and has been absent for long. */
    public void forget(NodeId node) {
        connectionChangeNanos.keySet().removeIf(member -> member.node().equals(node));
    }

    public void onHeartbeat(Member from, Heartbeat heartbeat) {
        initial.onHeartbeat(from, heartbeat);
    }

    /**
     * @param restored whether this node has founded the cluster from a restored backup, and waits for its voters [M10]
     * @param ambiguous whether a listed address may stand for several nodes [M1]
     */
    public void tick(ReplicatedGroup group, boolean restored, BooleanSupplier ambiguous, long now) {
        checkPending(group, now);
        if (now - checkedNanos < CHECK_INTERVAL_NANOS || !canPropose(group)) {
            return;
        }
        checkedNanos = now;
        Configuration current = group.configuration();
        if (promoteInitialVoters(group, current, restored, ambiguous.getAsBoolean())
                || restored) { // any other voter would end the wait
            return;
        }
        List<Member> learners = connections.members().stream()
                .filter(member -> !current.isVoter(member) && !current.removed().contains(member))
                .sorted(Comparator.comparing(Member::node))
                .toList();
        if (group.state().isProvisional()
                && current.level() >= FeatureLevel.CONFIRMED_CLUSTERS
                && learners.stream().anyMatch(learner -> reports.test(learner, LearnerNotice.Kind.JOINING))) {
            group.proposeConfiguration(current); // [M2] a cluster with a learner must never be dropped
            return;
        }
        for (Member learner : learners) {
            Member lost = current.voter(learner.node());
            boolean shouldPromote = lost != null
                    ? policy.replace() == Replace.AUTO
                            && absentNanos(lost, now) >= policy.replaceAfter().toNanos()
                    : policy.promote().contains(learner.node())
                            && current.voters().size() < MAX_VOTERS;
            VoterSet next = with(current, learner);
            if (shouldPromote && promotionObstacle(group, learner).isEmpty() && hasQuorum(next)) {
                LOG.info(
                        "state={} node={} storage={}",
                        lost == null ? "promoting" : "replacing",
                        learner.node(),
                        learner);
                group.proposeConfiguration(current.changedTo(next, null));
                return;
            }
        }
    }

    private boolean promoteInitialVoters(
            ReplicatedGroup group, Configuration current, boolean restored, boolean ambiguous) {
        VoterSet voters = initial.choose(current, restored, ambiguous);
        if (voters == null) {
            return false;
        }
        List<Member> learners = voters.members().stream()
                .filter(member -> !current.isVoter(member))
                .toList();
        if (!learners.stream()
                .allMatch(learner -> promotionObstacle(group, learner).isEmpty())) {
            return false;
        }
        LOG.info(
                "state=promoting node={} voters={} replication.quorum={}",
                self,
                names(voters),
                voters.quorums().replication());
        promoted = learners;
        group.proposeConfiguration(current.changedTo(voters, null));
        return true;
    }

    private long absentNanos(Member voter, long now) {
        return now - connectionChangeNanos.getOrDefault(voter, startedNanos);
    }

    private static boolean canPropose(ReplicatedGroup group) {
        return UpgradeCoordinator.mayPropose(group) && group.configuration().level() >= FeatureLevel.OLDEST_SERVED;
    }

    /** The current voters plus the given member, which replaces any voter with the same node ID. */
    private static VoterSet with(Configuration current, Member added) {
        List<Member> voters = new ArrayList<>(current.voters());
        voters.removeIf(voter -> voter.node().equals(added.node()));
        voters.add(added);
        return new VoterSet(voters, current.replicationQuorum());
    }

    /** Whether enough of these voters are connected to elect a leader and accept writes. */
    private boolean hasQuorum(VoterSet next) {
        long connected = next.members().stream()
                .filter(voter -> voter.node().equals(self) || connections.isConnected(voter))
                .count();
        return connected >= Math.max(next.quorums().election(), next.quorums().replication());
    }

    /** The reason why a learner cannot be promoted yet, if any. */
    private Optional<String> promotionObstacle(ReplicatedGroup group, Member learner) {
        return memoryObstacle(group, learner)
                .map(shortfall -> learner.node() + " has too little memory to vote: " + shortfall)
                .or(() -> replicationObstacle(group, learner));
    }

    /** [M12] As a voter, it would lower the budget below the memory that queues take. */
    private Optional<String> memoryObstacle(ReplicatedGroup group, Member learner) {
        if (reports.test(learner, LearnerNotice.Kind.TOO_SMALL)) {
            return Optional.of("the data exceeds its limits, which ngrid:findings shows. Restart it with a larger heap"
                    + " (-Xmx) or queues.memory.max, or remove data");
        }
        Heartbeat heartbeat = seen.lastHeartbeat(learner.node());
        return heartbeat == null || heartbeat.queuesMemoryMax() == 0 || group.awaitsVoters()
                ? Optional.empty()
                : MemoryBudget.queuesShortfall(
                        heartbeat.queuesMemoryMax(), group.memory().size(group.state()), 100);
    }

    private static Optional<String> replicationObstacle(ReplicatedGroup group, Member learner) {
        for (ReplicationView.Progress progress : group.progress()) {
            if (progress.member().equals(learner) && progress.connected()) {
                long matchIndex = Math.max(progress.matchIndex(), group.log().firstIndex() - 1);
                // The voters may lack the uncommitted entries too.
                long bytes = Math.max(
                        0,
                        group.log().bytesAfter(matchIndex)
                                - group.log().bytesAfter(group.replicationView().commitIndex()));
                boolean hasCaughtUp =
                        progress.matchIndex() >= group.replicationView().noOpIndex()
                                && bytes <= MAX_PROMOTION_LAG_BYTES;
                return hasCaughtUp
                        ? Optional.empty()
                        : Optional.of(
                                learner.node() + " has not caught up yet: " + (bytes >> 10) + " KiB of the log remain");
            }
        }
        return Optional.of(learner.node() + " is not connected");
    }

    // ---- operator requests

    /** Promotes a learner to voter, replacing a lost storage with the same node ID if there is one. */
    public void promote(NodeId node, ReplicatedGroup group, long now, CompletableFuture<String> result) {
        Member learner = connections.member(node);
        Configuration current = group.configuration();
        if (pending == null
                && learner != null
                && promoted.contains(learner)
                && current.voters().contains(learner)) {
            proposed = true;
            pending =
                    new PendingChange(current.settled(), node + " is a voter now", now + CHANGE_TIMEOUT_NANOS, result);
            return;
        }
        requireReady(group);
        if (current.voter(node) != null && (learner == null || current.isVoter(learner))) {
            throw new IllegalStateException(node + " is a voter already");
        }
        if (learner == null ? current.hasRemoved(node) : current.removed().contains(learner)) {
            throw new IllegalStateException(Refusal.removed(node.value()));
        }
        if (learner == null) {
            throw new IllegalStateException(
                    node + " is not connected: start it with the address of a member in its peers");
        }
        if (current.voter(node) == null && current.voters().size() >= MAX_VOTERS) {
            throw new IllegalStateException("the cluster has " + MAX_VOTERS + " voters, which is the maximum");
        }
        promotionObstacle(group, learner).ifPresent(obstacle -> {
            throw new IllegalStateException(obstacle);
        });
        propose(group, with(current, learner), null, node + " is a voter now", now, result);
    }

    public void remove(NodeId node, ReplicatedGroup group, long now, CompletableFuture<String> result) {
        Configuration current = requireReady(group);
        Member voter = current.voter(node);
        Member member = voter != null ? voter : seen.lastSeen(node);
        if (member == null && current.hasRemoved(node)) { // a retry after a lost response
            result.complete(node + " is removed");
            return;
        }
        if (member == null) {
            throw new IllegalStateException(
                    node + " is neither a voter nor a learner that the leader has seen; voters: "
                            + names(current.current()) + ". A node that still lists it forgets it after forget.after");
        }
        List<Member> remaining = new ArrayList<>(current.voters());
        remaining.remove(member);
        if (remaining.isEmpty()) {
            throw new IllegalStateException(node + " is the only voter");
        }
        if (current.replicationQuorum() > remaining.size()) {
            throw new IllegalStateException("replication.quorum = " + current.replicationQuorum()
                    + " needs as many voters: set it to " + remaining.size() + " or less first, with ngrid:quorum-set");
        }
        VoterSet next = new VoterSet(remaining, current.replicationQuorum());
        Member removed = current.removed().contains(member) ? null : member; // already listed if this is a retry
        propose(group, next, removed, node + " is removed", now, result);
    }

    public void setReplicationQuorum(int value, ReplicatedGroup group, long now, CompletableFuture<String> result) {
        Configuration current = requireReady(group);
        if (value < 0 || value > current.voters().size()) {
            throw new IllegalStateException("replication.quorum = " + value + " is not allowed: majority, or 1 to "
                    + current.voters().size() + ", the number of voters");
        }
        VoterSet next = new VoterSet(current.voters(), value);
        int disks = next.quorums().replication();
        String successMessage =
                "each write is on " + disks + (disks == 1 ? " disk" : " disks") + " now before it is acknowledged";
        propose(group, next, null, successMessage, now, result);
    }

    private Configuration requireReady(ReplicatedGroup group) {
        Configuration current = group.configuration();
        if (pending != null || !canPropose(group)) {
            throw new IllegalStateException("another change is in progress, or the leader is not ready: try again");
        }
        return current;
    }

    private void propose(
            ReplicatedGroup group,
            VoterSet next,
            @Nullable Member removed,
            String successMessage,
            long now,
            CompletableFuture<String> result) {
        if (!hasQuorum(next)) {
            throw new IllegalStateException("the cluster could not accept writes with the voters " + names(next)
                    + ", since too few of them are connected");
        }
        Configuration change = group.configuration().changedTo(next, removed);
        if (change.equals(group.configuration())) {
            result.complete(successMessage);
            return;
        }
        LOG.info(
                "state=changing_members node={} voters={} replication.quorum={}",
                self,
                names(next),
                next.replicationQuorum());
        proposed = false;
        pending = new PendingChange(change.settled(), successMessage, now + CHANGE_TIMEOUT_NANOS, result);
        group.proposeConfiguration(change);
    }

    private void checkPending(ReplicatedGroup group, long now) {
        PendingChange change = pending;
        if (change == null) {
            return;
        }
        Configuration latest = group.configuration();
        proposed |= latest.isJoint();
        if (change.target().equals(group.state().configuration())) {
            pending = null;
            change.result()
                    .complete(change.successMessage() + "; voters: "
                            + names(change.target().current()));
        } else if (group.leadership() == null) {
            failPending(new IllegalStateException(
                    "the leader changed; ngrid:node-list shows whether the change completed"));
        } else if (proposed && canPropose(group) && !latest.equals(change.target())) {
            failPending(new IllegalStateException(
                    "the change was reverted: too few of the new voters could replicate the log"));
        } else if (now - change.deadlineNanos() >= 0) {
            failPending(new IllegalStateException("the change is still in progress: it is waiting for a voter"));
        }
    }

    /** Fails the pending operator request, if any. */
    public void failPending(RuntimeException reason) {
        PendingChange change = pending;
        pending = null;
        if (change != null) {
            change.result().completeExceptionally(reason);
        }
    }

    private static String names(VoterSet voters) {
        return voters.members().stream().map(voter -> voter.node().value()).collect(Collectors.joining(", "));
    }
}
