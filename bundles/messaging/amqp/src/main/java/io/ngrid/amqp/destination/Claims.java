package io.ngrid.amqp.destination;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.api.NGridException;
import io.ngrid.runtime.LeaseTimer;
import io.ngrid.spi.Digests;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client IDs and subscriptions that the clients of this server use. One heartbeat keeps all of them, so the traffic does not depend
 * on their number, and there is none without claims. Thread-safe.
 */
final class Claims implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Claims.class);

    private final Grid grid;
    private final String server = Digests.shortHex(UUID.randomUUID().toString());
    private final AtomicLong numbers = new AtomicLong();
    private final Map<String, Claim> held = new ConcurrentHashMap<>();
    private final TaskTimer timer = new TaskTimer("ngrid-amqp-heartbeat");
    private final LeaseTimer beats = new LeaseTimer(ClaimTable.LEASE.toNanos(), System.nanoTime());

    Claims(Grid grid) {
        this.grid = grid;
    }

    void start() {
        timer.repeat(LeaseTimer.RETRY_NANOS, this::beatIfDue);
    }

    /**
     * Returns a claim that has not been acquired yet. It must be released in any case.
     *
     * @param onLost runs on any thread if this server's heartbeat has lapsed, and another client has taken the claim meanwhile
     */
    Claim create(String key, String terms, Runnable onLost) {
        String token = server + "/" + numbers.incrementAndGet();
        Claim claim = new Claim(this, grid, key, terms, token, onLost);
        held.put(token, claim);
        return claim;
    }

    /** Returns the key of the claim that the consumers share who read a subscription, or its dead letters, by name. */
    static String ofReaders(String subscription) {
        return "readers " + subscription;
    }

    void forget(String token) {
        held.remove(token);
    }

    boolean isHeld(String token) {
        return held.containsKey(token);
    }

    ClaimTable table(GatewayNode node) {
        return new ClaimTable(node, server, this::isHeld);
    }

    private void beatIfDue() {
        try {
            long now = System.nanoTime();
            GatewayNode node = beats.isDue(now) ? grid.serving() : null;
            if (node != null) {
                var _ = beats.renew(now, () -> beat(node));
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            LOG.debug("The heartbeat of the AMQP server failed, and is repeated", e);
        }
    }

    private CompletableFuture<?> beat(GatewayNode node) {
        if (held.values().stream().noneMatch(Claim::isAcquired)) {
            return CompletableFuture.completedFuture(false);
        }
        ClaimTable table = table(node);
        return table.beat()
                .thenRunAsync(
                        () -> held.values().forEach(claim -> claim.check(table)), checks -> timer.schedule(0, checks));
    }

    @Override
    public void close() {
        timer.close();
        GatewayNode node = grid.serving();
        if (node != null && !held.isEmpty()) {
            try {
                ClaimTable table = table(node);
                if (table.exists()) {
                    var _ = table.resign();
                }
            } catch (NGridException e) {
                LOG.debug("The claims of the AMQP server remain until its heartbeat expires", e);
            }
        }
    }
}
