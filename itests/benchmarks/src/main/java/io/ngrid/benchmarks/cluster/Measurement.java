package io.ngrid.benchmarks.cluster;

import io.ngrid.benchmarks.LoadGenerator.Outcome;
import java.util.Arrays;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/**
 * The result of one round.
 *
 * @param perSecond calls per second
 * @param micros50 median latency in microseconds
 * @param micros99 99th percentile latency in microseconds
 * @param micros999 99.9th percentile latency in microseconds
 */
record Measurement(double perSecond, double micros50, double micros99, double micros999) {
    static Measurement of(Outcome outcome) {
        Histogram latencies = outcome.latencies();
        return new Measurement(
                outcome.perSecond(),
                latencies.getValueAtPercentile(50) / 1e3,
                latencies.getValueAtPercentile(99) / 1e3,
                latencies.getValueAtPercentile(99.9) / 1e3);
    }

    /** Parses the output of {@link #toString}. */
    static Measurement parse(String text) {
        double[] all =
                Arrays.stream(text.split(",")).mapToDouble(Double::parseDouble).toArray();
        return new Measurement(all[0], all[1], all[2], all[3]);
    }

    /** Comma-separated values. */
    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%.1f,%.1f,%.1f,%.1f", perSecond, micros50, micros99, micros999);
    }
}
