package io.ngrid.spi.view;

import java.util.List;

/**
 * The distribution of a duration on this node since it started.
 *
 * @param subject the peer for {@link Kind#PEER_ACK}, the queue for {@link Kind#HANDLING}, otherwise empty
 * @param counts the samples in each bucket of {@link #BOUNDS_MICROS}, not cumulative, followed by those above the last bound
 */
public record LatencyHistogram(Kind kind, String subject, List<Long> counts, long sumMicros) {
    /** The inclusive upper bounds of the buckets. */
    public static final List<Long> BOUNDS_MICROS = List.of(
            250L,
            500L,
            1_000L,
            2_500L,
            5_000L,
            10_000L,
            25_000L,
            50_000L,
            100_000L,
            250_000L,
            500_000L,
            1_000_000L,
            2_500_000L,
            10_000_000L,
            60_000_000L);
    /** What is measured. */
    public enum Kind {
        WRITE,
        READ,
        FSYNC,
        PEER_ACK,
        HANDLING
    }
}
