package io.ngrid.spi.election;

import io.ngrid.api.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A point-in-time view of the election core.
 *
 * @param role the node's role
 * @param epoch its epoch
 * @param leader the leader, or null
 * @param reachable the other voters heard from within an election timeout
 * @param elections elections started since startup
 * @param leaderChanges epochs in which it has seen a leader since startup
 * @param reason why the node has no leader, in one sentence; empty if it has one
 */
public record ElectionView(
        Role role,
        long epoch,
        @Nullable NodeId leader,
        List<NodeId> reachable,
        long elections,
        long leaderChanges,
        String reason) {}
