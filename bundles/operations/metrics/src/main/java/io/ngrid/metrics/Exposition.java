package io.ngrid.metrics;

import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.view.NodeStatus;
import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** Writes all metrics in Prometheus's text format. It reads published figures only, so it never waits for the node. */
final class Exposition {
    static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

    private Exposition() {}

    /** A scrape without a node succeeds, so that alerts can tell a stopped node from a stopped container. */
    static void write(@Nullable Monitoring monitoring, OutputStream out) throws IOException {
        Families families = new Families();
        families.flag("node_running", "Whether a node runs in this container.", monitoring != null);
        if (monitoring != null) {
            NodeStatus status = monitoring.status();
            NodeMetrics.collect(monitoring, status, families);
            DataMetrics.collect(monitoring, status, families);
            GatewayMetrics.collect(monitoring.gateways(), families);
        }
        PrometheusTextFormatWriter.create().write(out, families.snapshots(), EscapingScheme.UNDERSCORE_ESCAPING);
    }
}
