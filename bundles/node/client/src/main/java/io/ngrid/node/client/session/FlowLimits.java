package io.ngrid.node.client.session;

import io.ngrid.api.NGridConfig;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.spi.replication.ReplicationOptions;

/**
 * The parameters with which a proxy adapts to the speed of its cluster [R8].
 *
 * @param minWindowBytes the lowest limit on the writes, and on the reads, in flight
 * @param maxWindowNanos the highest latency that those windows aim for
 * @param backlogNanos the time within which the pending calls should complete, or 0 if only their number and size are limited
 */
public record FlowLimits(long minWindowBytes, long maxWindowNanos, long backlogNanos) {
    /** A backlog of a third of the timeout leaves time for an election, and for load from other nodes. */
    public static FlowLimits of(NGridConfig config, SizeLimits limits, boolean limitsBacklog) {
        long timeoutNanos = config.operationTimeout().toNanos();
        return new FlowLimits(
                Math.min(ReplicationOptions.MIN_IN_FLIGHT_BYTES, limits.windowBytes()),
                Math.min(config.electionTimeout().toNanos(), timeoutNanos / 5),
                limitsBacklog ? timeoutNanos / 3 : 0);
    }
}
