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

/** Tells JMX clients what has changed on a node, from one status to the next. */
final class NodeNotifications {
    private static final String PREFIX = "io.ngrid.";

    /** What clients can hear of; the names are promises. */
    private enum Type {
        STATE("state", "This node does something else, or has failed"),
        LEADER("leader", "Another node leads, or none"),
        QUORUM_LOST("quorum.lost", "Too few voters are heard to take writes"),
        QUORUM_BACK("quorum.back", "Enough voters are heard again"),
        PEER_UP("peer.up", "A connection to another node is open"),
        PEER_DOWN("peer.down", "The connection to another node has ended"),
        MEMBER_JOINED("member.joined", "A node has joined as a learner, or came back with another storage"),
        MEMBER_PROMOTED("member.promoted", "A learner has become a voter"),
        MEMBER_REPLACED("member.replaced", "A voter has another storage in the place of a lost one"),
        MEMBER_REMOVED("member.removed", "A node was taken out of the cluster"),
        MEMBER_DEGRADED("member.degraded", "The disk or the data of a node is damaged"),
        STORAGE("storage", "The storage note has changed: a full or slow disk, a snapshot, or catching up"),
        DEADLETTER("deadletter", "Consumers could not handle elements");

        final String type;
        final String description;

        Type(String name, String description) {
            this.type = PREFIX + name;
            this.description = description;
        }
    }

    /** What a node was to the cluster at one time. */
    private record Standing(MemberRole role, String storageId, DiskHealth disk) {}

    private final String source;
    private final Consumer<Notification> listeners;
    private @Nullable NodeStatus before;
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

    /** Compares a status with the one before. One thread. */
    void look(NodeStatus now) {
        NodeStatus old = before;
        before = now;
        if (old == null) {
            return;
        }
        if (now.state() != old.state()) {
            tell(Type.STATE, now.node() + " is " + now.state() + (now.reason().isEmpty() ? "" : ": " + now.reason()));
        }
        if (!Objects.equals(now.leader(), old.leader())) {
            NodeId leader = now.leader();
            tell(Type.LEADER, leader == null ? "no node leads" : leader + " leads epoch " + now.epoch());
        }
        if (now.quorums().isEnough() != old.quorums().isEnough()) {
            tell(
                    now.quorums().isEnough() ? Type.QUORUM_BACK : Type.QUORUM_LOST,
                    now.quorums().heard() + " of " + now.voters().size() + " voters are heard");
        }
        for (NodeStatus.PeerView peer : now.peers()) {
            boolean was = old.peers().stream().anyMatch(other -> other.node().equals(peer.node()) && other.connected());
            if (peer.connected() != was) {
                tell(peer.connected() ? Type.PEER_UP : Type.PEER_DOWN, peer.node() + " at " + peer.address());
            }
        }
        compareMembers(old, now);
        if (!now.disk().note().equals(old.disk().note())) {
            tell(
                    Type.STORAGE,
                    now.disk().note().isEmpty()
                            ? "nothing to report any more"
                            : now.disk().note());
        }
        Map<String, Long> before = old.deadLetterQueues().stream()
                .collect(Collectors.toMap(NodeStatus.QueueView::name, NodeNotifications::arrived));
        for (NodeStatus.QueueView queue : now.deadLetterQueues()) {
            long arrivals = arrived(queue) - before.getOrDefault(queue.name(), 0L);
            if (arrivals > 0) {
                tell(Type.DEADLETTER, arrivals + " new in " + queue.name());
            }
        }
    }

    /** From feature level 4 on nothing is offered to such a queue. */
    private static long arrived(NodeStatus.QueueView queue) {
        long present = queue.size()
                + queue.deliveries().inFlight()
                + queue.deliveries().delayed();
        return Math.max(
                queue.offered(), present + queue.polled() + queue.deliveries().acked());
    }

    private void compareMembers(NodeStatus old, NodeStatus now) {
        Map<NodeId, Standing> before = standings(old);
        standings(now).forEach((node, present) -> {
            Standing past = before.getOrDefault(node, new Standing(MemberRole.UNKNOWN, "", DiskHealth.UNKNOWN));
            if (present.disk() == DiskHealth.DAMAGED && past.disk() != DiskHealth.DAMAGED) {
                tell(Type.MEMBER_DEGRADED, node + " is degraded");
            }
            if (old.role() != MemberRole.UNKNOWN) { // else this node has just learned who there is
                compareRoles(node, past, present, old.voters().contains(node));
            }
        });
    }

    /** @param wasVoter whether the node ID was a voter's, with whichever storage */
    private void compareRoles(NodeId node, Standing past, Standing present, boolean wasVoter) {
        boolean isSameStorage = present.storageId().equals(past.storageId());
        if (present.role() == past.role() && isSameStorage) {
            return;
        }
        switch (present.role()) {
            case LEARNER -> {
                if (past.role() != MemberRole.LEARNER || !past.storageId().isEmpty()) {
                    tell(Type.MEMBER_JOINED, node + " is a learner" + (wasVoter ? ", its storage is new" : ""));
                }
            }
            case VOTER -> {
                if (!wasVoter && past.role() != MemberRole.LEAVING) { // else its removal was taken back
                    tell(Type.MEMBER_PROMOTED, node + " is a voter");
                } else if (past.role() == MemberRole.LEARNER) {
                    tell(Type.MEMBER_REPLACED, node + " is a voter with the storage " + present.storageId());
                }
            }
            case REMOVED -> {
                if (past.role() != MemberRole.REMOVED && past.role() != MemberRole.UNKNOWN) {
                    tell(Type.MEMBER_REMOVED, node + " was removed");
                }
            }
            case LEAVING, UNKNOWN -> {}
        }
    }

    private static Map<NodeId, Standing> standings(NodeStatus status) {
        Map<NodeId, Standing> standings = new TreeMap<>();
        standings.put(
                status.node(),
                new Standing(status.role(), status.storageId(), status.disk().health()));
        status.peers()
                .forEach(peer -> standings.put(peer.node(), new Standing(peer.role(), peer.storageId(), peer.disk())));
        return standings;
    }

    private void tell(Type type, String message) {
        listeners.accept(new Notification(type.type, source, ++sequence, message));
    }
}
