package io.ngrid.management.service;

import io.ngrid.spi.admin.ClusterOperations;
import io.ngrid.spi.admin.Json;
import io.ngrid.spi.admin.Management;
import io.ngrid.spi.admin.MapOperations;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.Audit;
import io.ngrid.spi.view.NodeView;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@link Management} on a running node. */
public final class ManagementService implements Management, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ManagementService.class);
    private static final long FILE_CHECK_SECONDS = 30;

    private final NodeView view;
    private final NodeMonitoring monitoring;
    private final Json json = new JacksonJson();
    private final ScheduledExecutorService sampler;

    /** Starts the service outside Karaf. */
    public ManagementService(NodeView view, Supplier<List<String>> refusedFiles) {
        this(view, refusedFiles, null);
    }

    /**
     * Starts the service.
     *
     * @param refusedFiles the configuration files that other bundles have rejected; must not block
     * @param etc Karaf's configuration directory, if there is one
     */
    ManagementService(NodeView view, Supplier<List<String>> refusedFiles, @Nullable Path etc) {
        this.view = view;
        DuplicateKeys duplicates = new DuplicateKeys(etc);
        monitoring = new NodeMonitoring(view, refusedFiles, duplicates, Clock.systemUTC());
        String name = "ngrid-" + view.status().node() + "-sampler";
        sampler = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        });
        repeat(monitoring::sample, QueueHistory.INTERVAL_SECONDS);
        repeat(duplicates::refresh, FILE_CHECK_SECONDS);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // failures are logged, and close() cancels the task
    private void repeat(Runnable task, long seconds) {
        sampler.scheduleWithFixedDelay(
                () -> {
                    try {
                        task.run();
                    } catch (RuntimeException e) {
                        LOG.warn("cannot sample the node's status; retrying", e);
                    }
                },
                0,
                seconds,
                TimeUnit.SECONDS);
    }

    @Override
    public Monitoring monitoring() {
        return monitoring;
    }

    @Override
    public ClusterOperations cluster(Actor actor) {
        return new ClusterService(view, new Audit(view::audit, actor));
    }

    @Override
    public QueueOperations queues(Actor actor) {
        return new QueueService(view, new Audit(view::audit, actor));
    }

    @Override
    public MapOperations maps(Actor actor) {
        return new MapService(view, new Audit(view::audit, actor));
    }

    @Override
    public Json json() {
        return json;
    }

    /** Stops sampling, and waits for the thread so that it does not outlive the bundle. */
    @Override
    public void close() {
        sampler.shutdownNow();
        try {
            if (!sampler.awaitTermination(5, TimeUnit.SECONDS)) {
                LOG.warn("the sampler thread has not stopped; it may be blocked reading a configuration file");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
