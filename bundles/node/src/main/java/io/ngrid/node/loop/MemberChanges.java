package io.ngrid.node.loop;

import io.ngrid.api.Membership;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.Replace;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import io.ngrid.spi.VoterSet;
import io.ngrid.spi.replication.ReplicationView;
import io.ngrid.spi.transport.Refusal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins changes of the voters and of W while this node leads [M3]: for an operator, for learners that are to be voters [M2], and
 * for a node whose disk was lost [M4]. The replication core ends them. Event loop only.
 */
final class MemberChanges {
    private static final Logger LOG = LoggerFactory.getLogger(MemberChanges.class);
    static final int MAX_VOTERS = 7;

    /** A learner that lacks no more than this has caught up. */
    private static final long CLOSE_BYTES = 1 << 20;

    private static final long CHECK_NANOS = 100_000_000L;

    /** So long an operator waits until a change is complete. */
    private static final long PATIENCE_NANOS = 30_000_000_000L;

    private record Asked(Configuration target, String done, long deadlineNanos, CompletableFuture<String> answer) {}

    private final NodeId self;
    private final Membership policy;
    private final InitialVoters initial;
    private final long startedNanos;

    /** When each storage was last connected. */
    private final Map<Member, Long> seen = new HashMap<>();

    /** Learners that this node has made initial voters. A script may still ask for their promotion, and expects success. */
    private List<Member> promoted = List.of();

    private @Nullable Asked asked;

    /** Whether the log has had the change that an operator waits for. */
    private boolean hasBegun;

    private long checkedNanos;

    MemberChanges(NGridConfig config, InitialVoters initial, long nowNanos) {
        this.initial = initial;
        this.self = config.nodeId();
        this.policy = config.membership();
        this.startedNanos = nowNanos;
        this.checkedNanos = nowNanos;
    }

    /** A connection to a node began or ended. */
    void seen(Member member, long now) {
        seen.put(member, now);
    }

    void tick(ReplicatedGroup group, Connections connections, long now) {
        answer(group, now);
        if (now - checkedNanos < CHECK_NANOS || !mayBegin(group)) {
            return;
        }
        checkedNanos = now;
        Configuration present = group.replicationView().configuration();
        if (promoteInitialVoters(group, present)) {
            return;
        }
        List<Member> learners = connections.members().stream()
                .filter(member -> !present.isVoter(member) && !present.removed().contains(member))
                .sorted(Comparator.comparing(Member::node))
                .toList();
        for (Member learner : learners) {
            Member lost = present.voter(learner.node());
            boolean isWanted = lost != null
                    ? policy.replace() == Replace.AUTO
                            && silentNanos(lost, now) >= policy.replaceAfter().toNanos()
                    : policy.promote().contains(learner.node())
                            && present.voters().size() < MAX_VOTERS;
            VoterSet next = with(present, learner);
            if (isWanted && lacks(group, learner).isEmpty() && canWork(next, connections)) {
                LOG.info(
                        "state={} node={} storage={}",
                        lost == null ? "promoting" : "replacing",
                        learner.node(),
                        learner);
                group.configure(present.changedTo(next, null));
                return;
            }
        }
    }

    private boolean promoteInitialVoters(ReplicatedGroup group, Configuration present) {
        VoterSet voters = initial.choose(present);
        if (voters == null) {
            return false;
        }
        List<Member> learners = voters.members().stream()
                .filter(member -> !present.isVoter(member))
                .toList();
        if (!learners.stream().allMatch(learner -> lacks(group, learner).isEmpty())) {
            return false;
        }
        LOG.info(
                "state=promoting node={} voters={} replication.quorum={}",
                self,
                names(voters),
                voters.quorums().replication());
        promoted = learners;
        group.configure(present.changedTo(voters, null));
        return true;
    }

    private long silentNanos(Member voter, long now) {
        return now - seen.getOrDefault(voter, startedNanos);
    }

    private static boolean mayBegin(ReplicatedGroup group) {
        return group.mayConfigure()
                && !group.replicationView().configuration().isJoint()
                && group.replicationView().configuration().level() >= FeatureLevel.MEMBERS;
    }

    /** The voters with one more, in the place of the one that has its ID. */
    private static VoterSet with(Configuration present, Member added) {
        List<Member> voters = new ArrayList<>(present.voters());
        voters.removeIf(voter -> voter.node().equals(added.node()));
        voters.add(added);
        return new VoterSet(voters, present.replicationQuorum());
    }

    /** Whether the cluster can elect and take writes with these voters, as far as they are connected now. */
    private boolean canWork(VoterSet next, Connections connections) {
        long there = next.members().stream()
                .filter(voter -> voter.node().equals(self) || connections.isConnected(voter))
                .count();
        return there >= Math.max(next.quorums().election(), next.quorums().replication());
    }

    /** What a learner lacks to be a voter, as a sentence; empty if nothing. */
    private static String lacks(ReplicatedGroup group, Member learner) {
        for (ReplicationView.Progress progress : group.progress()) {
            if (progress.member().equals(learner) && progress.connected()) {
                long has = Math.max(progress.matchIndex(), group.log().firstIndex() - 1);
                long bytes = group.log().bytesBehind(has);
                boolean hasCaughtUp =
                        progress.matchIndex() >= group.replicationView().noOpIndex() && bytes <= CLOSE_BYTES;
                return hasCaughtUp
                        ? ""
                        : learner.node() + " has not everything yet: " + (bytes >> 10) + " KiB of the log are left";
            }
        }
        return learner.node() + " is not connected";
    }

    // ---- for an operator

    /** Makes a learner a voter, also in the place of a lost storage. */
    void promote(
            NodeId node, ReplicatedGroup group, Connections connections, long now, CompletableFuture<String> answer) {
        Member learner = connections.member(node);
        Configuration latest = group.replicationView().configuration();
        if (asked == null
                && learner != null
                && promoted.contains(learner)
                && latest.voters().contains(learner)) {
            hasBegun = true;
            asked = new Asked(latest.settled(), node + " is a voter now", now + PATIENCE_NANOS, answer);
            return;
        }
        Configuration present = ready(group);
        if (present.voter(node) != null && (learner == null || present.isVoter(learner))) {
            throw new IllegalStateException(node + " is a voter already");
        }
        if (learner == null ? present.hasRemoved(node) : present.removed().contains(learner)) {
            throw new IllegalStateException(Refusal.removed(node.value()));
        }
        if (learner == null) {
            throw new IllegalStateException(
                    node + " is not connected: start it with the address of a member in its peers");
        }
        if (present.voter(node) == null && present.voters().size() >= MAX_VOTERS) {
            throw new IllegalStateException("the cluster has " + MAX_VOTERS + " voters, the most that there may be");
        }
        String lacks = lacks(group, learner);
        if (!lacks.isEmpty()) {
            throw new IllegalStateException(lacks);
        }
        begin(group, connections, present, with(present, learner), null, node + " is a voter now", now, answer);
    }

    /** Takes a node out of the cluster. */
    void remove(
            NodeId node, ReplicatedGroup group, Connections connections, long now, CompletableFuture<String> answer) {
        Configuration present = ready(group);
        Member voter = present.voter(node);
        Member member = voter != null ? voter : connections.member(node);
        if (member == null && present.hasRemoved(node)) { // a retry after a lost answer
            answer.complete(node + " is removed");
            return;
        }
        if (member == null) {
            throw new IllegalStateException(
                    node + " is neither a voter nor connected; voters: " + names(present.present()));
        }
        List<Member> rest = new ArrayList<>(present.voters());
        rest.remove(member);
        if (rest.isEmpty()) {
            throw new IllegalStateException(node + " is the only voter");
        }
        if (present.replicationQuorum() > rest.size()) {
            throw new IllegalStateException("replication.quorum = " + present.replicationQuorum()
                    + " needs as many voters: set it to " + rest.size() + " or less before, with ngrid:quorum-set");
        }
        VoterSet next = new VoterSet(rest, present.replicationQuorum());
        Member removed =
                present.removed().contains(member) ? null : member; // once is enough, if the first answer was lost
        begin(group, connections, present, next, removed, node + " is removed", now, answer);
    }

    /** Sets W. */
    void replicationQuorum(
            int value, ReplicatedGroup group, Connections connections, long now, CompletableFuture<String> answer) {
        Configuration present = ready(group);
        if (value < 0 || value > present.voters().size()) {
            throw new IllegalStateException("replication.quorum = " + value + " is not allowed: majority, or 1 to "
                    + present.voters().size() + ", the number of voters");
        }
        VoterSet next = new VoterSet(present.voters(), value);
        int disks = next.quorums().replication();
        String done =
                "each write is on " + disks + (disks == 1 ? " disk" : " disks") + " now before it is acknowledged";
        begin(group, connections, present, next, null, done, now, answer);
    }

    private Configuration ready(ReplicatedGroup group) {
        Configuration present = group.replicationView().configuration();
        if (present.level() < FeatureLevel.MEMBERS) {
            throw new IllegalStateException("the cluster is at feature level " + present.level()
                    + ": its members can change from level " + FeatureLevel.MEMBERS + " on, see ngrid:upgrade");
        }
        if (asked != null || !mayBegin(group)) {
            throw new IllegalStateException("another change is under way, or the leader is not ready: try again");
        }
        return present;
    }

    private void begin(
            ReplicatedGroup group,
            Connections connections,
            Configuration present,
            VoterSet next,
            @Nullable Member removed,
            String done,
            long now,
            CompletableFuture<String> answer) {
        if (!canWork(next, connections)) {
            throw new IllegalStateException("the cluster could not take writes with the voters " + names(next)
                    + ", since too few of them are connected");
        }
        Configuration change = present.changedTo(next, removed);
        if (change.equals(present)) {
            answer.complete(done);
            return;
        }
        LOG.info(
                "state=changing_members node={} voters={} replication.quorum={}",
                self,
                names(next),
                next.replicationQuorum());
        hasBegun = false;
        asked = new Asked(change.settled(), done, now + PATIENCE_NANOS, answer);
        group.configure(change);
    }

    private void answer(ReplicatedGroup group, long now) {
        Asked waiting = asked;
        if (waiting == null) {
            return;
        }
        Configuration latest = group.replicationView().configuration();
        hasBegun |= latest.isJoint();
        if (waiting.target().equals(group.state().configuration())) {
            asked = null;
            waiting.answer()
                    .complete(waiting.done() + "; voters: "
                            + names(waiting.target().present()));
        } else if (group.leadership() == null) {
            end(new IllegalStateException("the leader changed meanwhile; ngrid:node-list shows whether it is done"));
        } else if (hasBegun && mayBegin(group) && !latest.equals(waiting.target())) {
            end(new IllegalStateException("the change was taken back: too few of the new voters could follow"));
        } else if (now - waiting.deadlineNanos() >= 0) {
            end(new IllegalStateException("the change is under way and not complete yet: it waits for a voter"));
        }
    }

    /** Whoever waits is told why it was in vain. */
    void end(RuntimeException reason) {
        Asked waiting = asked;
        asked = null;
        if (waiting != null) {
            waiting.answer().completeExceptionally(reason);
        }
    }

    private static String names(VoterSet voters) {
        return voters.members().stream().map(voter -> voter.node().value()).collect(Collectors.joining(", "));
    }
}
