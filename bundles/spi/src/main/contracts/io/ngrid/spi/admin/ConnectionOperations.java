package io.ngrid.spi.admin;

import java.util.List;

/**
 * Operations on the connections of clients to the gateways of all nodes. None needs a quorum. Those that ask other nodes wait for up to three seconds.
 *
 * @since 1.5
 */
public interface ConnectionOperations {
    /** A node whose connections a list lacks, wholly or in part. */
    record Missing(String node, String reason) {
        /** A line for people. */
        public String describe() {
            return "connections of " + node + " are missing: " + reason;
        }
    }

    /** The connections of the cluster. */
    record Listing(List<ConnectionSummary> connections, List<Missing> missing) {}

    /** As {@link #list}, for all nodes. */
    Listing listAll(String filter, String destination);

    /**
     * Lists this node's connections in the order of {@link ConnectionSummary#BY_ID}.
     *
     * @param filter text that the ID, client ID, user, address or product must contain, ignoring case; empty for all
     * @param destination a queue or topic that one of the links must use; empty for all
     */
    List<ConnectionSummary> list(String filter, String destination);

    /**
     * Describes a connection. An ID without a node refers to this one.
     *
     * @throws NotFoundException if there is no such connection
     */
    ConnectionDetail detail(String id);

    /**
     * Starts to close a connection, and describes the result.
     *
     * @throws NotFoundException if there is no such connection
     * @throws IllegalArgumentException if the ID has no node, and the cluster has several
     */
    String close(String id);
}
