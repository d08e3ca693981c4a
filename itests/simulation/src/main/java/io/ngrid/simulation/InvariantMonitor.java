package io.ngrid.simulation;

import io.ngrid.api.NodeId;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.ElectionRequest;
import io.ngrid.spi.message.ElectionResponse;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.LogEntries;
import io.ngrid.spi.message.LogFetch;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.message.ReplicationRequest;
import io.ngrid.spi.message.SnapshotAck;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Observes all nodes of a run through the individual monitors, and remembers the first violation.
 *
 * <p>It also checks that an epoch has one leader [E1], and that a node without its cluster's log does not vote [M4].
 * Only disk faults may cause failures: a node degrades or stops within a second of one, then acknowledges nothing and
 * never reuses the file [D1].
 */
final class InvariantMonitor {
    final LogMonitor logs;
    final VoteMonitor votes = new VoteMonitor(this);
    final DeliveryMonitor deliveries = new DeliveryMonitor(this);
    final BoundedQueueMonitor boundedQueue = new BoundedQueueMonitor(this);
    final ElementMonitor elements = new ElementMonitor(this);
    final KeyMonitor keys = new KeyMonitor(this);
    final WorkerMonitor workers = new WorkerMonitor(this);
    final MessagingMonitor messaging = new MessagingMonitor(this);
    final FairMonitor fair = new FairMonitor(this);
    final LockMonitor locks = new LockMonitor(this);
    final HeldEntryMonitor heldEntries = new HeldEntryMonitor(this);
    final ScheduleMonitor schedule = new ScheduleMonitor(this);
    final TtlMapMonitor ttlMap = new TtlMapMonitor(this);
    final StateMonitor states = new StateMonitor(this);
    final FeatureLevelMonitor levels = new FeatureLevelMonitor(this);
    final MembershipMonitor members = new MembershipMonitor(this);
    final LogTimeMonitor time = new LogTimeMonitor(this);
    final ShortageMonitor shortages = new ShortageMonitor(this);
    final Set<CoordinationCase> coordinationCases = EnumSet.noneOf(CoordinationCase.class);

    /** The highest position that each node has reached in any snapshot. */
    final Map<Member, Long> snapshotPositions = new HashMap<>();

    /** Whether leaders see every replica as too far behind to supply the bodies of its receives [R9]. */
    boolean hidesReplicas;

    private final Map<Member, ShadowLog> running = new HashMap<>();
    private final Set<Member> degraded = new HashSet<>();
    private @Nullable Violation violation;
    private boolean disabled;
    private Runnable commitListener = () -> {};
    private LongConsumer lossListener = fromIndex -> {};
    private BiConsumer<NodeId, NodeId> transferListener = (leader, successor) -> {};
    private long electionMessages;
    private long messages;

    InvariantMonitor() {
        logs = new LogMonitor(this, states);
    }

    /** Records a violation if the condition is false. Only the first violation is kept. */
    void require(boolean condition, String rule, Supplier<String> message) {
        if (!condition && violation == null && !disabled) {
            violation = new Violation(rule, message.get());
        }
    }

    void fail(String rule, String message) {
        require(false, rule, () -> message);
    }

    /** Stops checking, for scenarios that go beyond the protocol's guarantees. */
    void disable() {
        disabled = true;
    }

    /** Forgets a node's votes and log after its disk was rolled back. */
    void rolledBack(NodeId node) {
        votes.rolledBack(node);
        logs.rolledBack(node);
    }

    void reached(CoordinationCase reached) {
        coordinationCases.add(reached);
    }

    boolean isViolated() {
        return violation != null;
    }

    /** Throws the violation, if there is one. */
    void check() {
        if (violation != null) {
            throw violation;
        }
    }

    void opened(ShadowLog copy) {
        running.put(copy.member, copy);
        degraded.remove(copy.member);
    }

    @Nullable
    ShadowLog running(Member member) {
        return running.get(member);
    }

    void crashed(Member member) {
        running.remove(member);
    }

    /** Records a storage fault. From now on the node must neither vote nor acknowledge [D1]. */
    void degraded(Member member) {
        degraded.add(member);
    }

    void onCommit(Runnable listener) {
        commitListener = listener;
    }

    void committed() {
        commitListener.run();
    }

    /** Sets the listener for committed entries lost to power cuts. It receives the first lost index. */
    void onLoss(LongConsumer listener) {
        lossListener = listener;
    }

    void lost(long fromIndex) {
        lossListener.accept(fromIndex);
    }

    /** Sets the listener for the start of a leadership transfer. It receives the leader and the target. */
    void onTransfer(BiConsumer<NodeId, NodeId> listener) {
        transferListener = listener;
    }

    void transferStarted(NodeId leader, NodeId successor) {
        transferListener.accept(leader, successor);
    }

    /** Checks that an outgoing message claims only what is true and durable. */
    void sent(Member from, NodeId to, Message message) {
        messages++;
        levels.sent(to, message);
        if (message instanceof SnapshotAck ack) {
            snapshotPositions.merge(from, ack.position(), Math::max);
        }
        if (message instanceof ElectionRequest
                || message instanceof ElectionResponse
                || message instanceof LogFetch
                || message instanceof LogEntries) {
            electionMessages++;
        }
        ShadowLog copy = running.get(from);
        if (copy == null) {
            require(
                    !countsTowardsQuorum(message),
                    "[M4]",
                    () -> from + ", without a log of its cluster, sends " + message);
            return;
        }
        boolean isDegraded = degraded.contains(from);
        if (message instanceof Heartbeat heartbeat) {
            if (!isDegraded) { // a degraded node tracks the epoch in memory only [D1]
                votes.announces(from, heartbeat.epoch());
            }
            LogPosition advertised = heartbeat.last(); // a new leader's first heartbeats do not include its no-op yet
            require(
                    advertised.index() <= copy.staged.end()
                            && copy.staged.epoch(advertised.index()) == advertised.epoch(),
                    "[E1]",
                    () -> from + " advertises a log that ends at " + advertised + ", but it ends at " + last(copy));
        } else if (message instanceof ElectionRequest request) {
            require(!isDegraded, "[D1]", () -> from + " stands for election while degraded");
            votes.requestsVote(from, request.epoch(), request.last(), request.preVote());
        } else if (message instanceof ElectionResponse response && response.granted()) {
            require(!isDegraded, "[D1]", () -> from + " votes while degraded");
            if (!response.preVote()) {
                votes.grants(from, to, response.requestEpoch(), last(copy));
            }
        } else if (message instanceof ReplicationRequest request) {
            require(!isDegraded, "[D1]", () -> from + " leads while degraded");
            votes.announces(from, request.epoch());
        } else if (message instanceof ReplicationAck ack && ack.accepted()) {
            require(!isDegraded, "[D1]", () -> from + " acknowledges while degraded");
            votes.announces(from, ack.epoch());
            logs.acknowledges(copy, ack.epoch(), ack.index());
        }
    }

    long messages() {
        return messages;
    }

    long electionMessages() {
        return electionMessages;
    }

    /** Whether a message can count towards a quorum. */
    private static boolean countsTowardsQuorum(Message message) {
        return message instanceof ElectionRequest
                || message instanceof ReplicationRequest
                || message instanceof ElectionResponse response && response.granted()
                || message instanceof ReplicationAck ack && ack.accepted();
    }

    private static LogPosition last(ShadowLog copy) {
        long end = copy.staged.end();
        return new LogPosition(copy.staged.epoch(end), end);
    }
}
