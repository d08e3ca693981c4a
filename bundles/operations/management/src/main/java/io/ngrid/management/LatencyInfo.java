package io.ngrid.management;

/**
 * The distribution of a duration over the last minute. All values are 0 without samples.
 *
 * @param samples the number of samples
 * @param p50Micros the median
 * @param p90Micros the 90th percentile
 * @param p99Micros the 99th percentile
 * @param maxMicros the maximum
 */
public record LatencyInfo(long samples, long p50Micros, long p90Micros, long p99Micros, long maxMicros) {}
