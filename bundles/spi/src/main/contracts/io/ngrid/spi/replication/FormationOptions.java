package io.ngrid.spi.replication;

import io.ngrid.api.PeerAddress;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The initial state and settings of a formation core.
 *
 * @param self this node
 * @param peers the configured addresses; empty for a single-node cluster
 * @param replicationQuorum W as configured, 0 for a majority
 * @param knownLevel the highest {@link io.ngrid.spi.FeatureLevel} that this node supports
 * @param entry the entry that formed this node's cluster, or null if it has none
 * @param restore the ID that this node presents while it holds a restored backup and has no cluster [M10], or null
 * @param retryNanos the interval at which notices are resent
 */
public record FormationOptions(
        Member self,
        List<PeerAddress> peers,
        int replicationQuorum,
        int knownLevel,
        @Nullable LogEntry entry,
        @Nullable ClusterId restore,
        long retryNanos) {}
