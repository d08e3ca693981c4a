package io.ngrid.benchmarks.peers;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Limits the time of measurements. They run on another thread, because reading the reply of a process cannot be interrupted. */
final class Watchdog implements AutoCloseable {
    /** How much longer than planned a measurement and its checks may take. */
    private static final long GRACE_MILLIS = 90_000;

    private final Path directory;
    private final ExecutorService measurements = Executors.newSingleThreadExecutor();

    /** @param directory the logs to which a failure refers */
    Watchdog(Path directory) {
        this.directory = directory;
    }

    <T> T call(String name, long plannedMillis, Callable<T> measurement) throws InterruptedException {
        try {
            return measurements.submit(measurement).get(plannedMillis + GRACE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException(name + " has failed; see " + directory, e);
        }
    }

    @Override
    public void close() {
        measurements.shutdownNow();
    }
}
