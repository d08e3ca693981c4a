package io.ngrid.amqp.destination;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridException;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.gateway.Subscription;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes unused data. The server that holds a lock removes the publications that a subscription does not match, but that their publisher could
 * not exclude: its node is older, or did not know the subscription or a value yet. Each server also removes the claims that crashes have left.
 */
final class Sweeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Sweeper.class);
    private static final String LOCK = Catalog.INTERNAL + "sweeper";
    private static final long ROUND_MILLIS = 100;
    private static final long DISCOVERY_MILLIS = 1_000;
    private static final long TIDY_SECONDS = 30;

    /** Each attempt to take the lock is a write. */
    private static final long ATTEMPT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Grid grid;
    private final Selectors selectors;
    private final Claims claims;
    private final TaskTimer timer = new TaskTimer("ngrid-amqp-sweeper");

    // Only on the timer's thread, until that has ended.
    private Map<QueueSettings, Sweep> sweeps = Map.of();
    private @Nullable GatewayNode lockNode;
    private volatile @Nullable HeldLock lock;
    private long nextAttempt = System.nanoTime();

    Sweeper(Grid grid, Selectors selectors, Claims claims) {
        this.grid = grid;
        this.selectors = selectors;
        this.claims = claims;
    }

    void start() {
        repeat(this::discover, DISCOVERY_MILLIS);
        repeat(node -> round(), ROUND_MILLIS);
        repeat(this::tidy, TimeUnit.SECONDS.toMillis(TIDY_SECONDS));
    }

    private void repeat(Consumer<GatewayNode> task, long millis) {
        timer.repeat(
                TimeUnit.MILLISECONDS.toNanos(millis),
                () -> attempt(() -> {
                    GatewayNode node = grid.serving();
                    if (node != null) {
                        task.accept(node);
                    }
                }));
    }

    private static void attempt(Runnable task) {
        try {
            task.run();
        } catch (NGridException | Refusal | OutOfMemoryError e) {
            LOG.debug("A sweep failed, and is repeated", e);
        } catch (RuntimeException e) {
            LOG.warn("event=amqp_sweep_failed: the sweep is repeated", e);
        }
    }

    private void tidy(GatewayNode node) {
        ClaimTable table = claims.table(node);
        if (table.exists()) {
            table.tidy();
        }
    }

    /** Holds the lock only while there is something to sweep, because each renewal is a write. */
    private void discover(GatewayNode node) {
        List<QueueSettings> selective = node.subscriptions().stream()
                .map(Subscription::settings)
                .filter(queue -> !selectors.of(queue).isAll())
                .toList();
        if (selective.isEmpty()) {
            nextAttempt = System.nanoTime();
        }
        HeldLock held = lock;
        if (held != null && (selective.isEmpty() || !held.isHeld() || !node.equals(lockNode))) {
            resign();
        }
        if (lock == null && !selective.isEmpty() && System.nanoTime() - nextAttempt >= 0) {
            nextAttempt = System.nanoTime() + ATTEMPT_NANOS;
            Optional<HeldLock> acquired = node.lock(LOCK).tryAcquire();
            // A closing node waits for this. A sweep that is still in flight does no harm.
            acquired.ifPresent(granted -> granted.onLost(granted::close));
            lock = acquired.orElse(null);
            lockNode = node;
            if (timer.isClosed()) {
                resign();
            }
        }
        if (lock != null) {
            Map<QueueSettings, Sweep> known = sweeps;
            sweeps = new HashMap<>();
            for (QueueSettings queue : selective) {
                Sweep sweep = known.get(queue);
                sweeps.put(queue, sweep != null ? sweep : new Sweep(node, queue, selectors.of(queue)));
            }
        }
    }

    /** Gives each subscription one page in turn, for as long as one of them is behind, but not beyond the next discovery. */
    private void round() {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(DISCOVERY_MILLIS);
        List<Sweep> due = due();
        while (!due.isEmpty() && System.nanoTime() - end < 0) {
            for (Sweep sweep : due) {
                HeldLock held = lock;
                if (held == null || !held.isHeld()) {
                    return;
                }
                attempt(sweep::advance);
            }
            due = due();
        }
    }

    private List<Sweep> due() {
        return sweeps.values().stream().filter(Sweep::isDue).toList();
    }

    private void resign() {
        HeldLock held = lock;
        lock = null;
        lockNode = null;
        sweeps = Map.of();
        if (held != null) {
            held.close();
        }
    }

    @Override
    public void close() {
        timer.close();
        resign();
    }
}
