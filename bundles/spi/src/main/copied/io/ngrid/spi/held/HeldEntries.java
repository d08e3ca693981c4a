package io.ngrid.spi.held;

import io.ngrid.runtime.EntryLeases;
import io.ngrid.spi.callback.CallbackExecutor;
import io.ngrid.spi.callback.LogLimiter;
import io.ngrid.spi.callback.TaskTimer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the periodic work for all held entries of a node or container. Thread-safe. */
public final class HeldEntries implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HeldEntries.class);
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Provides the node, which a container can replace at any time. */
    public interface Nodes {
        /** The current node, or null if there is none. */
        @Nullable
        EntryLeases current();

        /** Runs a blocking call. An implementation that can lack a node waits for one. */
        default <T> T call(Function<EntryLeases, T> call) {
            return call.apply(Objects.requireNonNull(current()));
        }
    }

    final Nodes nodes;
    final LongSupplier clock;
    final TaskTimer timer;
    /** Sends removals and the writes of lost entries, which block while the node has too many pending calls and must not delay renewals. */
    final TaskTimer writes;

    final CallbackExecutor callbacks;
    private final LogLimiter losses = new LogLimiter(60);

    // Only on the timer.
    private final Set<LossNotice> failedNotices = new LinkedHashSet<>();
    private final Set<EntryHandle<?>> recovering = new LinkedHashSet<>();

    // Guarded by this.
    private final Map<String, MapRenewal> maps = new HashMap<>();
    private boolean ticking;

    private volatile boolean closed;

    /**
     * Creates an instance, which has a thread only while it has entries.
     *
     * @param clock times the leases, in nanoseconds
     * @param callbacks runs application code
     */
    public HeldEntries(String threadName, Nodes nodes, LongSupplier clock, CallbackExecutor callbacks) {
        this.nodes = nodes;
        this.clock = clock;
        this.callbacks = callbacks;
        this.timer = new TaskTimer(threadName);
        this.writes = new TaskTimer(threadName + "-writes");
    }

    /** Returns false if this instance is closed. */
    synchronized boolean add(EntryHandle<?> entry) {
        startTicking();
        maps.computeIfAbsent(entry.map, map -> new MapRenewal(map, this)).add(entry);
        return !closed;
    }

    private synchronized void startTicking() {
        if (!ticking) {
            timer.schedule(TICK_NANOS, this::tick);
            ticking = true;
        }
    }

    void retry(LossNotice notice) {
        timer.schedule(0, () -> {
            startTicking();
            failedNotices.add(notice);
        });
    }

    void recover(EntryHandle<?> entry) {
        timer.schedule(0, () -> {
            startTicking();
            recovering.add(entry);
        });
    }

    boolean isClosed() {
        return closed;
    }

    boolean canServe() {
        EntryLeases node = nodes.current();
        return node != null && node.canServe();
    }

    /** An outage loses all entries at once, so the number of warnings is limited. */
    void logLoss(String map, String message) {
        losses.warn(LOG, "event=entry_lost map=" + map + ": " + message, null);
    }

    private synchronized List<MapRenewal> maps() {
        return List.copyOf(maps.values());
    }

    private void tick() {
        try {
            EntryLeases node = nodes.current();
            boolean serving = node != null && node.canServe();
            long now = System.nanoTime();
            recovering.removeIf(entry -> entry.recover(serving ? node : null, now));
            maps().forEach(MapRenewal::tick);
            failedNotices.removeIf(notice -> notice.retryIfDue(serving, now));
        } catch (RuntimeException e) { // the timer itself repeats a task that runs out of memory
            scheduleNext();
            throw e;
        }
        scheduleNext();
    }

    private synchronized void scheduleNext() {
        maps.values().removeIf(MapRenewal::isEmpty);
        ticking = !maps.isEmpty() || !failedNotices.isEmpty() || !recovering.isEmpty();
        if (ticking) {
            timer.schedule(TICK_NANOS, this::tick);
        }
    }

    /**
     * Renews all entries for their lease and an additional time, which the test node is about to skip.
     *
     * @return whether there are any
     */
    public boolean renewAhead(long nanos) {
        List<MapRenewal> all = maps();
        all.forEach(map -> map.renewAhead(nanos).join());
        return !all.isEmpty();
    }

    /** Removes all entries. It waits for only a second, because their leases expire anyway. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        EntryHandle.closeAll(maps().stream().flatMap(MapRenewal::entries).toList(), 1);
        timer.close();
        writes.close();
    }
}
