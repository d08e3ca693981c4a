package io.ngrid.metrics;

import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.view.LatencyHistogram;
import io.ngrid.spi.view.NodeStatus;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes all metrics in Prometheus's text format. It reads published figures only, so it never waits for the node. */
public final class Exposition {
    public static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

    private Exposition() {}

    /** A scrape without a node succeeds, so that alerts can tell a stopped node from a stopped container. */
    // In plain Java, a framework can choose the client's version. Spring Boot 3.5 has 1.3, which has only this
    // constructor.
    @SuppressWarnings({"deprecation", "InlineMeInliner"})
    public static void write(@Nullable Monitoring monitoring, OutputStream out) throws IOException {
        new PrometheusTextFormatWriter(false).write(out, collect(monitoring));
    }

    /** The metric families, for adapters to other formats. */
    public static MetricSnapshots collect(@Nullable Monitoring monitoring) {
        Families families = new Families();
        families.flag("node_running", "Whether a node runs in this container.", monitoring != null);
        if (monitoring != null) {
            NodeStatus status = monitoring.status();
            NodeMetrics.collect(monitoring, status, families);
            DataMetrics.collect(monitoring, status, families);
            GatewayMetrics.collect(monitoring.gateways(), families);
        }
        OutboxMetrics.collect(families);
        return families.snapshots();
    }

    /** The metric families of a client. It has none of a node's conditions, so that the alerts about nodes do not match it. */
    public static MetricSnapshots collectOfClient(boolean connected, List<LatencyHistogram> handlingTimes) {
        Families families = new Families();
        families.flag("client_connected", "Whether a node serves this client.", connected);
        NodeMetrics.handling(handlingTimes, families);
        OutboxMetrics.collect(families);
        return families.snapshots();
    }
}
