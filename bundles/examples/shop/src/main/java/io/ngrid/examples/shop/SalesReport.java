package io.ngrid.examples.shop;

import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the number of recent shipments every minute, in one container at a time. */
@Component(
        property = "ngrid.singleton=sales-report",
        configurationPid = Customers.PID,
        configurationPolicy = ConfigurationPolicy.REQUIRE)
public final class SalesReport implements ClusterSingleton {

    private static final Logger LOG = LoggerFactory.getLogger(SalesReport.class);

    @Reference(target = "(ngrid.map=shipments)")
    private DistributedMap<String, String> shipments;

    private volatile @Nullable ScheduledExecutorService timer;

    @Override
    public void start(HeldLock lock) {
        ScheduledExecutorService started =
                Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "ngrid-example-report"));
        timer = started;
        var _ = started.scheduleAtFixedRate(this::report, 1, 1, TimeUnit.MINUTES);
    }

    private void report() {
        try {
            LOG.info("{} orders were shipped recently", shipments.size());
        } catch (NGridException e) {
            LOG.warn("this report is omitted: {}", e.getMessage());
        }
    }

    @Override
    public void stop() throws InterruptedException {
        ScheduledExecutorService started = timer;
        if (started != null) {
            started.shutdown();
            started.awaitTermination(1, TimeUnit.DAYS); // NGrid interrupts this after the grace period
        }
    }
}
