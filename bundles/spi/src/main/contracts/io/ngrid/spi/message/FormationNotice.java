package io.ngrid.spi.message;

import io.ngrid.api.NodeId;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.StorageId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * FORMATION: nodes without a cluster exchange the membership that they would form, and members of a cluster distribute
 * its formation entry [M1].
 *
 * @param to the receiver's storage ID as the sender knows it. A receiver with another ID drops the notice, because a
 *     message meant for a lost storage must not reach its replacement
 * @param list the sorted node IDs of the sender's peer list, including its own; empty while an address is unresolved
 * @param replicationQuorum the sender's configured W, 0 for a majority
 * @param entry the formation entry, if the sender has one
 * @param level the feature level of the sender's cluster; 0 if it has none, or a provisional one, which may be dropped
 */
public record FormationNotice(
        StorageId to,
        List<NodeId> list,
        int replicationQuorum,
        @Nullable LogEntry entry,
        int level) implements Message {
    /**
     * A notice from a node that admits no learners.
     *
     * @param to the storage ID of the receiver
     * @param list node IDs of the sender's list
     * @param replicationQuorum W as configured
     * @param entry the formation entry, or null
     */
    public FormationNotice(StorageId to, List<NodeId> list, int replicationQuorum, @Nullable LogEntry entry) {
        this(to, list, replicationQuorum, entry, 0);
    }
}
