package io.ngrid.node.client.session;

import io.ngrid.api.NGridConfig;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.spi.AdaptiveWindow;
import io.ngrid.spi.replication.ReplicationOptions;

/**
 * The parameters with which a proxy adapts to the speed of its cluster [R8].
 *
 * @param minWindowBytes the lowest limit on the writes, and on the reads, in flight
 * @param maxWindowNanos the highest latency that those windows aim for
 * @param backlogNanos the longest time that calls should wait to be sent, or 0 if only their number and size are limited
 */
public record FlowLimits(long minWindowBytes, long maxWindowNanos, long backlogNanos) {
    /** The backlog is short, because all calls of the node wait for it, and a JMS connection needs about ten in a row. */
    public static FlowLimits of(NGridConfig config, SizeLimits limits, boolean limitsBacklog) {
        long timeoutNanos = config.operationTimeout().toNanos();
        return new FlowLimits(
                Math.min(ReplicationOptions.MIN_IN_FLIGHT_BYTES, limits.windowBytes()),
                Math.min(
                        AdaptiveWindow.MAX_TARGET_TIMEOUTS
                                * config.electionTimeout().toNanos(),
                        timeoutNanos / 3),
                limitsBacklog ? timeoutNanos / 20 : 0);
    }
}
