package io.ngrid.spi.admin;

import java.util.List;

/**
 * Operations on the connections of clients to this node's gateways. None blocks or needs a quorum.
 *
 * @since 1.5
 */
public interface ConnectionOperations {
    /**
     * Lists connections in the order of {@link ConnectionSummary#BY_ID}.
     *
     * @param filter text that the ID, client ID, user, address or product must contain, ignoring case; empty for all
     * @param destination a queue or topic that one of the links must use; empty for all
     */
    List<ConnectionSummary> list(String filter, String destination);

    /**
     * Describes a connection.
     *
     * @throws NotFoundException if this node has no such connection
     */
    ConnectionDetail detail(String id);

    /**
     * Starts to close a connection, and describes the result.
     *
     * @throws NotFoundException if this node has no such connection
     */
    String close(String id);
}
