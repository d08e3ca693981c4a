package io.ngrid.node.client.session;

import io.ngrid.api.NGridConfig;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.spi.AdaptiveWindow;
import io.ngrid.spi.replication.ReplicationOptions;
import java.time.Duration;

/**
 * The parameters with which a proxy adapts to the speed of its cluster [R8].
 *
 * @param minWindowBytes the lowest limit on the writes, and on the reads, in flight
 * @param maxWindowNanos the highest latency that those windows aim for
 * @param backlogNanos the longest time that calls should wait to be sent, or 0 if only their number and size are limited
 */
public record FlowLimits(long minWindowBytes, long maxWindowNanos, long backlogNanos) {
    /** A client does not know the cluster's election timeout, so it assumes the default. */
    public static FlowLimits ofClient(Duration operationTimeout, SizeLimits limits) {
        return of(operationTimeout, Duration.ofSeconds(1), limits, true);
    }

    /** The backlog is short, because all calls of the node wait for it, and a JMS connection needs about ten in a row. */
    public static FlowLimits of(NGridConfig config, SizeLimits limits, boolean limitsBacklog) {
        return of(config.operationTimeout(), config.electionTimeout(), limits, limitsBacklog);
    }

    private static FlowLimits of(
            Duration operationTimeout, Duration electionTimeout, SizeLimits limits, boolean limitsBacklog) {
        long timeoutNanos = operationTimeout.toNanos();
        return new FlowLimits(
                Math.min(ReplicationOptions.MIN_IN_FLIGHT_BYTES, limits.windowBytes()),
                Math.min(AdaptiveWindow.MAX_TARGET_TIMEOUTS * electionTimeout.toNanos(), timeoutNanos / 3),
                limitsBacklog ? timeoutNanos / 20 : 0);
    }
}
