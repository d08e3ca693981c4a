package io.ngrid.transport.wire;

import io.ngrid.api.NodeId;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.transport.Refusal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * REFUSED, the last frame sent to a rejected peer.
 *
 * @param kind the kind of refusal
 * @param node the rejecting node
 * @param cluster its cluster, or null
 * @param voters node IDs of the voters of its cluster
 * @param reason a human-readable reason
 */
public record Refused(
        Refusal.Kind kind, NodeId node, @Nullable ClusterId cluster, List<NodeId> voters, String reason)
        implements Frame {}
