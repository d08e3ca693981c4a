package io.ngrid.spi.replication;

import io.ngrid.spi.Configuration;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import java.util.List;

/**
 * The initial state and settings of a replication core.
 *
 * @param self this node
 * @param configuration the applied configuration, or the one that formed the cluster if nothing has been applied
 * @param configurations the configuration entries after {@code appliedIndex}
 * @param appliedIndex the checkpoint's index, which is known to be committed; 0 if none
 * @param lastTime log time of the last entry, 0 if none
 * @param flushedIndex the index up to which the log is durable
 * @param maxBatchBytes maximum size of the entries in one request
 * @param maxInFlightBytes maximum unacknowledged bytes per follower [R4]
 * @param maxFetchBytes maximum bytes to fetch before campaigning [E4]; 0 disables fetching
 * @param maxLagBytes how far a connected voter may lag before proposals wait for it [R7]
 * @param lagTimeoutNanos how long proposals wait for a lagging voter that acknowledges less than 1/64 of that limit
 * @param retryNanos the timeout after which an unacknowledged request is resent
 */
public record ReplicationOptions(
        Member self,
        Configuration configuration,
        List<LogEntry> configurations,
        long appliedIndex,
        long lastTime,
        long flushedIndex,
        int maxBatchBytes,
        long maxInFlightBytes,
        long maxFetchBytes,
        long maxLagBytes,
        long lagTimeoutNanos,
        long retryNanos) {
    /** The value of {@code maxLagBytes} with which writes wait for no follower: 1 TiB. */
    public static final long UNLIMITED_LAG_BYTES = 1L << 40;

    /** Default of {@code maxBatchBytes}: 1 MiB. */
    public static final int DEFAULT_MAX_BATCH_BYTES = 1 << 20;

    /** Default of {@code maxInFlightBytes}: 8 MiB. */
    public static final long DEFAULT_MAX_IN_FLIGHT_BYTES = 8 << 20;

    /** The size to which a window can shrink on a slow link: 64 KiB [R8]. */
    public static final long MIN_IN_FLIGHT_BYTES = 64 << 10;

    /**
     * The time that a progress timeout allows for data in transit [E8]. The rate is 1 Mbit/s, which is less than what each of six followers gets
     * from a port of 10 Mbit/s.
     *
     * @param bytes the size of the data
     * @return the time in nanoseconds
     */
    public static long slowTransferNanos(long bytes) {
        return bytes * 8_000;
    }
}
