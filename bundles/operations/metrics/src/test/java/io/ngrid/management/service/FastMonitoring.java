package io.ngrid.management.service;

import io.ngrid.management.findings.FileChecks;
import io.ngrid.management.findings.Thresholds;
import io.ngrid.management.status.Gateways;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.NodeAdmin;
import java.time.Clock;
import java.util.List;

/** The real monitoring, with thresholds of seconds instead of minutes. It samples only when asked for findings. */
public final class FastMonitoring {
    private FastMonitoring() {}

    public static Monitoring of(NodeAdmin view) {
        return new NodeMonitoring(
                view,
                List::of,
                new FileChecks(null),
                new Gateways(),
                Clock.systemUTC(),
                new Thresholds(1_500, 2_000, 900_000));
    }
}
