package io.ngrid.node.backup;

import io.ngrid.node.loop.apply.DiskRoom;
import io.ngrid.spi.Units;
import io.ngrid.spi.view.MemberRole;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks that the disks of the connected voters have room for a restore or an import. */
final class LoadSpace {
    /** About this much data is in both the log and the queue files, until a checkpoint releases the log. */
    private static final long LOG_BYTES = 256L << 20;

    private LoadSpace() {}

    /**
     * Throws an {@link IllegalArgumentException} that names the nodes with too little space.
     *
     * @param room provides the space that the leader keeps free [D3] [Q34]
     */
    static void check(long bytes, DiskRoom room, NodeStatus status, List<NodeReport> reports) {
        long needed = bytes + Math.min(bytes, LOG_BYTES) + room.headroom(bytes) + room.lowBytes();
        Set<String> ignored = status.peers().stream()
                .filter(peer -> !peer.connected() || peer.role() == MemberRole.LEARNER)
                .map(peer -> peer.node().value())
                .collect(Collectors.toSet());
        String lacking = reports.stream()
                .filter(report -> !ignored.contains(report.node()))
                .filter(report -> status.role() != MemberRole.LEARNER
                        || !report.node().equals(status.node().value()))
                .filter(report -> report.diskFreeBytes() >= 0 && report.diskFreeBytes() < needed)
                .map(report -> report.node() + " has " + Units.bytes(report.diskFreeBytes()))
                .sorted()
                .collect(Collectors.joining(", and "));
        if (bytes > 0 && !lacking.isEmpty()) {
            throw new IllegalArgumentException("loading " + Units.bytes(bytes) + " needs " + Units.bytes(needed)
                    + " of free disk space on each node, but " + lacking
                    + "; nothing was changed. Free disk space, or load fewer queues and maps."
                    + " Purged elements free their space at the next checkpoint");
        }
    }
}
