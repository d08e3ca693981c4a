package io.ngrid.management.jmx;

import io.ngrid.api.NodeId;
import io.ngrid.spi.view.DiskHealth;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeStatus;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.MBeanNotificationInfo;
import javax.management.Notification;
import org.jspecify.annotations.Nullable;

/** Emits JMX notifications for the differences between successive statuses of a node. */
final class NodeNotifications {
    private static final String PREFIX = "io.ngrid.";

    /** The notification types. Their names are public API. */
    private enum Type {
        STATE("state", "The state of this node has changed"),
        LEADER("leader", "The leader has changed or was lost"),
        QUORUM_LOST("quorum.lost", "Too few voters are reachable to accept writes"),
        QUORUM_BACK("quorum.back", "Enough voters are reachable again"),
        PEER_UP("peer.up", "A peer has connected"),
        PEER_DOWN("peer.down", "A peer has disconnected"),
        MEMBER_JOINED("member.joined", "A node has joined as a learner, or has returned with a new storage"),
        MEMBER_PROMOTED("member.promoted", "A learner has become a voter"),
        MEMBER_REPLACED("member.replaced", "The lost storage of a voter has been replaced"),
        MEMBER_REMOVED("member.removed", "A node has been removed from the cluster"),
        MEMBER_DEGRADED("member.degraded", "The disk or the data of a node is damaged"),
        STORAGE("storage", "The storage note has changed: a full or slow disk, a snapshot, or catching up"),
        DEADLETTER("deadletter", "A queue has new dead letters");

        final String type;
        final String description;

        Type(String name, String description) {
            this.type = PREFIX + name;
            this.description = description;
        }
    }

    /** A node's membership state at one point in time. */
    private record MemberState(MemberRole role, String storageId, DiskHealth disk) {}

    private final String source;
    private final Consumer<Notification> listeners;
    private @Nullable NodeStatus previous;
    private long sequence;

    /** @param source object name of the node's MBean */
    NodeNotifications(String source, Consumer<Notification> listeners) {
        this.listeners = listeners;
        this.source = source;
    }

    static MBeanNotificationInfo[] info() {
        return Stream.of(Type.values())
                .map(type -> new MBeanNotificationInfo(
                        new String[] {type.type}, Notification.class.getName(), type.description))
                .toArray(MBeanNotificationInfo[]::new);
    }

    /** Compares a status with the previous one. Not thread-safe. */
    void update(NodeStatus now) {
        NodeStatus old = previous;
        previous = now;
        if (old == null) {
            return;
        }
        if (now.state() != old.state()) {
            emit(Type.STATE, now.node() + " is " + now.state() + (now.reason().isEmpty() ? "" : ": " + now.reason()));
        }
        if (!Objects.equals(now.leader(), old.leader())) {
            NodeId leader = now.leader();
            emit(Type.LEADER, leader == null ? "no node leads" : leader + " leads epoch " + now.epoch());
        }
        if (now.quorums().isEnough() != old.quorums().isEnough()) {
            emit(
                    now.quorums().isEnough() ? Type.QUORUM_BACK : Type.QUORUM_LOST,
                    now.quorums().heard() + " of " + now.voters().size() + " voters are reachable");
        }
        for (NodeStatus.PeerView peer : now.peers()) {
            boolean wasConnected =
                    old.peers().stream().anyMatch(other -> other.node().equals(peer.node()) && other.connected());
            if (peer.connected() != wasConnected) {
                emit(peer.connected() ? Type.PEER_UP : Type.PEER_DOWN, peer.node() + " at " + peer.address());
            }
        }
        compareMembers(old, now);
        if (!now.disk().note().equals(old.disk().note())) {
            emit(
                    Type.STORAGE,
                    now.disk().note().isEmpty()
                            ? "storage is back to normal"
                            : now.disk().note());
        }
        Map<String, Long> before = old.deadLetterQueues().stream()
                .collect(Collectors.toMap(NodeStatus.QueueView::name, NodeNotifications::arrived));
        for (NodeStatus.QueueView queue : now.deadLetterQueues()) {
            long arrivals = arrived(queue) - before.getOrDefault(queue.name(), 0L);
            if (arrivals > 0) {
                emit(Type.DEADLETTER, arrivals + " new in " + queue.name());
            }
        }
    }

    /** Counts arrivals in a dead letter queue, which since feature level 4 are not offers. */
    private static long arrived(NodeStatus.QueueView queue) {
        long current = queue.size()
                + queue.deliveries().inFlight()
                + queue.deliveries().delayed();
        return Math.max(
                queue.offered(),
                current
                        + queue.polled()
                        + queue.deliveries().acked()
                        + queue.deliveries().deadDropped());
    }

    private void compareMembers(NodeStatus old, NodeStatus now) {
        Map<NodeId, MemberState> before = memberStates(old);
        memberStates(now).forEach((node, current) -> {
            MemberState past = before.getOrDefault(node, new MemberState(MemberRole.UNKNOWN, "", DiskHealth.UNKNOWN));
            if (current.disk() == DiskHealth.DAMAGED && past.disk() != DiskHealth.DAMAGED) {
                emit(Type.MEMBER_DEGRADED, node + " is degraded");
            }
            if (old.role() != MemberRole.UNKNOWN) { // otherwise this node has only just learned the membership
                compareRoles(node, past, current, old.voters().contains(node));
            }
        });
    }

    /**
     * @param wasVoter whether the node ID belonged to a voter, with any storage
     */
    private void compareRoles(NodeId node, MemberState past, MemberState current, boolean wasVoter) {
        boolean isSameStorage = current.storageId().equals(past.storageId());
        if (current.role() == past.role() && isSameStorage) {
            return;
        }
        switch (current.role()) {
            case LEARNER -> {
                if (past.role() != MemberRole.LEARNER || !past.storageId().isEmpty()) {
                    emit(Type.MEMBER_JOINED, node + " is a learner" + (wasVoter ? ", its storage is new" : ""));
                }
            }
            case VOTER -> {
                if (!wasVoter && past.role() != MemberRole.LEAVING) { // otherwise its removal was reverted
                    emit(Type.MEMBER_PROMOTED, node + " is a voter");
                } else if (past.role() == MemberRole.LEARNER) {
                    emit(Type.MEMBER_REPLACED, node + " is a voter with the storage " + current.storageId());
                }
            }
            case REMOVED -> {
                if (past.role() != MemberRole.REMOVED && past.role() != MemberRole.UNKNOWN) {
                    emit(Type.MEMBER_REMOVED, node + " was removed");
                }
            }
            case LEAVING, UNKNOWN -> {}
        }
    }

    private static Map<NodeId, MemberState> memberStates(NodeStatus status) {
        Map<NodeId, MemberState> memberStates = new TreeMap<>();
        memberStates.put(
                status.node(),
                new MemberState(status.role(), status.storageId(), status.disk().health()));
        status.peers()
                .forEach(peer ->
                        memberStates.put(peer.node(), new MemberState(peer.role(), peer.storageId(), peer.disk())));
        return memberStates;
    }

    private void emit(Type type, String message) {
        listeners.accept(new Notification(type.type, source, ++sequence, message));
    }
}
