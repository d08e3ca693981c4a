package io.ngrid.node.management;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.Audit;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Records lost nodes, lost quorums and their return. The latest event about a subject determines whether it counts as lost, so a new leader
 * or a restarted node neither repeats a loss nor omits a return. Its clock is the uptime in the status. One thread at a time.
 */
final class OutageEvents {
    /** Longer than an election, and than the exchange of events after a start. */
    static final long LOSS_MILLIS = 5_000;

    /** Without a leader, the nodes record a loss in turn, so that the later ones find the event of the first. */
    static final long TURN_MILLIS = 2_000;

    /** A return must last this long. The time doubles with each further loss, which limits the events of a flapping subject. */
    static final long RETURN_MILLIS = 1_000;

    static final long MAX_RETURN_MILLIS = 300_000;
    static final long FORGET_LOSSES_MILLIS = 2 * MAX_RETURN_MILLIS;

    private static final String CLUSTER = "cluster";

    /** This node's observation of a node or of the quorum. */
    private static final class Subject {
        private final String target;
        private final String lostAction;
        private final String returnAction;
        private boolean available = true;
        private long sinceMillis;
        private long returnMillis;
        private boolean counted;
        private boolean recorded;

        /** If the clock of a loss was ahead, its return precedes it in the list, and must not be repeated. */
        private @Nullable ClusterEvent endedLoss;

        Subject(String target, String lostAction, String returnAction, long now) {
            this.target = target;
            this.lostAction = lostAction;
            this.returnAction = returnAction;
            sinceMillis = now;
        }

        void observe(boolean isAvailable, long now) {
            if (isAvailable != available) {
                available = isAvailable;
                sinceMillis = now;
                counted = false;
                recorded = false;
            }
            if (available && now - sinceMillis >= FORGET_LOSSES_MILLIS) {
                returnMillis = 0;
            } else if (!available && !counted && now - sinceMillis >= LOSS_MILLIS) {
                counted = true;
                returnMillis = Math.clamp(2 * returnMillis, RETURN_MILLIS, MAX_RETURN_MILLIS);
            }
        }

        /** The latest event about this subject, if it is a loss. */
        @Nullable
        ClusterEvent loss(List<EventLog.Entry> events) {
            for (EventLog.Entry entry : events) {
                ClusterEvent event = entry.event();
                if ((event.action().equals(lostAction) || event.action().equals(returnAction))
                        && event.target().equals(target)) {
                    return event.action().equals(lostAction) && !event.equals(endedLoss) ? event : null;
                }
            }
            return null;
        }
    }

    private final EventLog events;
    private final Audit.Sink sink;
    private final Map<NodeId, Subject> nodes = new HashMap<>();
    private final Subject quorum = new Subject(CLUSTER, "quorum-lost", "quorum-restored", 0);

    OutageEvents(EventLog events, Audit.Sink sink) {
        this.events = events;
        this.sink = sink;
    }

    void observe(NodeStatus status) {
        NodeState state = status.state();
        boolean leads = state == NodeState.LEADER;
        boolean serves = leads || state == NodeState.FOLLOWER || state == NodeState.ELECTING;
        if (!serves || status.voters().isEmpty()) {
            return;
        }
        long now = status.activity().uptimeMillis();
        Set<NodeId> members = new HashSet<>(status.voters());
        Set<NodeId> reachable = new HashSet<>(Set.of(status.node()));
        for (NodeStatus.PeerView peer : status.peers()) {
            if (peer.role() == MemberRole.LEARNER && !peer.storageId().isEmpty()) {
                members.add(peer.node());
            }
            if (peer.connected()) {
                reachable.add(peer.node());
            }
        }
        nodes.keySet().retainAll(members);
        for (NodeId node : members) {
            Subject subject =
                    nodes.computeIfAbsent(node, id -> new Subject(id.value(), "node-lost", "node-returned", now));
            subject.observe(reachable.contains(node), now);
            if (leads) {
                recordLoss(subject, now, LOSS_MILLIS, "unreachable");
                recordReturn(subject, now, "reachable");
            }
        }
        observeQuorum(status, reachable, now);
    }

    private void observeQuorum(NodeStatus status, Set<NodeId> reachable, long now) {
        NodeStatus.QuorumView view = status.quorums();
        // A follower can be cut off from other followers while its leader has a quorum.
        quorum.observe(view.isEnough() || view.writesAllowed(), now);
        if (!quorum.available) {
            long turn = reachable.stream()
                    .filter(node -> node.compareTo(status.node()) < 0)
                    .count();
            String missing = status.voters().stream()
                    .filter(voter -> !reachable.contains(voter))
                    .map(NodeId::value)
                    .collect(Collectors.joining(", "));
            recordLoss(
                    quorum,
                    now,
                    LOSS_MILLIS + turn * TURN_MILLIS,
                    (missing.isEmpty() ? "" : missing + " unreachable; ") + status.node() + " has had no quorum");
        } else if (status.state() == NodeState.LEADER) {
            recordReturn(quorum, now, status.node() + " has had a quorum");
        }
    }

    private void recordLoss(Subject subject, long now, long afterMillis, String condition) {
        if (!subject.available && !subject.recorded && now - subject.sinceMillis >= afterMillis) {
            subject.recorded = true;
            if (subject.loss(events.entries()) == null) {
                record(subject, subject.lostAction, condition, now);
            }
        }
    }

    private void recordReturn(Subject subject, long now, String condition) {
        if (subject.available && now - subject.sinceMillis >= Math.max(RETURN_MILLIS, subject.returnMillis)) {
            ClusterEvent loss = subject.loss(events.entries());
            if (loss != null) {
                subject.endedLoss = loss;
                record(subject, subject.returnAction, condition, now);
            }
        }
    }

    private void record(Subject subject, String action, String condition, long now) {
        long seconds = (now - subject.sinceMillis) / 1_000;
        sink.audit(Actor.CLUSTER, action, subject.target, subject.available, condition + " for " + seconds + " s");
    }
}
