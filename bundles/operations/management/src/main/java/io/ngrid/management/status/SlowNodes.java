package io.ngrid.management.status;

import io.ngrid.spi.admin.NodeSummary;
import io.ngrid.spi.view.Latency;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Judges the latencies of a node, by themselves and in comparison with those of the other nodes. */
public final class SlowNodes {
    private static final long SLOW_MICROS = 100_000;
    private static final long OUTLIER_MICROS = 20_000;
    private static final int OUTLIER_FACTOR = 10;
    private static final long VERY_SLOW_MICROS = 500_000;
    private static final int MIN_SAMPLES = 10;

    private SlowNodes() {}

    public static boolean hasSlowDisk(NodeSummary node, List<NodeSummary> all) {
        return isSlow(node.fsyncs(), all.stream().map(NodeSummary::fsyncs), Latency::p90Micros);
    }

    /** Judged by the median, because a busy machine delays one acknowledgement in ten without harm. */
    public static boolean acknowledgesSlowly(NodeSummary node, List<NodeSummary> all) {
        Latency acks = node.acks();
        return isSlow(acks, all.stream().map(NodeSummary::acks), Latency::p50Micros)
                || (acks.samples() >= MIN_SAMPLES && acks.p90Micros() >= VERY_SLOW_MICROS);
    }

    /**
     * The leader delays entries to followers that the quorum does not need, so a small difference between nodes is normal.
     * A few samples prove nothing unless they are very slow, because the first ones after a start are often outliers.
     */
    private static boolean isSlow(Latency latency, Stream<Latency> all, ToLongFunction<Latency> percentile) {
        long own = percentile.applyAsLong(latency);
        if (latency.samples() < MIN_SAMPLES) {
            return latency.p50Micros() >= VERY_SLOW_MICROS;
        }
        return own >= SLOW_MICROS
                || (own >= OUTLIER_MICROS
                        && all.anyMatch(
                                other -> other.samples() > 0 && percentile.applyAsLong(other) * OUTLIER_FACTOR <= own));
    }
}
