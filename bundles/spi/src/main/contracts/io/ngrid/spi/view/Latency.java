package io.ngrid.spi.view;

/**
 * The distribution of a duration over the last minute. All values are 0 without samples.
 *
 * @param samples the number of samples in that time
 */
public record Latency(long samples, long p50Micros, long p90Micros, long p99Micros, long maxMicros) {
    /** No samples. */
    public static final Latency NONE = new Latency(0, 0, 0, 0, 0);
}
