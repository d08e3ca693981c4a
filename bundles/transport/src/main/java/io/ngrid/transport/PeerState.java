package io.ngrid.transport;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.spi.transport.PeerStatus;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The state of a known peer. Written by the I/O thread; any thread may read its address, connection and counters. */
final class PeerState {
    private final NodeId id;
    private final TrafficStats traffic = new TrafficStats();
    private final SnapshotConnections bulk = new SnapshotConnections();
    private volatile NodeInfo info;
    private volatile @Nullable Connection open;

    private @Nullable Connection held;
    private @Nullable UUID decidingInstance;
    private long decisionSeen;

    PeerState(NodeInfo info) {
        this.id = info.id();
        this.info = info;
    }

    NodeId id() {
        return id;
    }

    NodeInfo info() {
        return info;
    }

    /** A node may return at another address [M6]. */
    void moved(NodeInfo to) {
        info = to;
    }

    TrafficStats traffic() {
        return traffic;
    }

    SnapshotConnections bulk() {
        return bulk;
    }

    /** The primary connection, which carries everything except snapshots, or null. */
    @Nullable
    Connection open() {
        return open;
    }

    void setOpen(@Nullable Connection connection) {
        open = connection;
    }

    /** All open connections, including those for snapshots. */
    List<Connection> connections() {
        return Stream.of(open, bulk.outbound(), bulk.inbound())
                .filter(Objects::nonNull)
                .toList();
    }

    /** An inbound connection that is held until this node's outbound attempt succeeds or fails. */
    @Nullable
    Connection held() {
        return held;
    }

    void setHeld(@Nullable Connection connection) {
        held = connection;
    }

    /** The highest decision number received from an instance of a peer with a higher ID, or 0. */
    long decisionSeen(UUID instance) {
        return instance.equals(decidingInstance) ? decisionSeen : 0;
    }

    void sawDecision(UUID instance, long decision) {
        decidingInstance = instance;
        decisionSeen = decision;
    }

    PeerStatus status() {
        Connection connection = open;
        return new PeerStatus(
                info,
                connection != null,
                (connection == null ? 0 : connection.outboundBytes()) + bulk.outboundBytes(),
                traffic.bytesIn.sum(),
                traffic.bytesOut.sum(),
                traffic.framesIn.sum(),
                traffic.framesOut.sum(),
                Math.max(0, traffic.connections.sum() - 1),
                traffic.lastReceivedNanos(),
                connection != null && connection.peerCertificates() != null,
                connection == null
                        ? ""
                        : connection.remoteHandshake().identity().version());
    }
}
