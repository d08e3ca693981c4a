package io.ngrid.amqp.destination;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.spi.Backoff;
import io.ngrid.spi.gateway.GatewayNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One client's use of a client ID or subscription, as all servers see it. It is exclusive, or shared with the holders that have the same
 * terms. Thread-safe. No method blocks.
 */
final class Claim {
    /** Time for the release of a holder whose socket has just broken. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Outlasts the heartbeat of a dead server, but not the 15 s for which Qpid JMS waits for a connection. */
    private static final long MAX_WAIT_NANOS = ClaimTable.LEASE.plusSeconds(4).toNanos();

    private static final Duration MIN_PAUSE = Duration.ofMillis(20);
    private static final Duration MAX_PAUSE = Duration.ofMillis(400);

    private final Claims claims;
    private final Grid grid;
    private final String key;
    private final String terms;
    private final String token;
    private final Runnable onLost;
    private final AtomicBoolean restoring = new AtomicBoolean();
    private volatile boolean acquired;
    private volatile boolean released;
    private volatile boolean attempted;

    // Guarded by this, which is held while waiting for the cluster.
    private final Map<String, Long> firstHeartbeats = new HashMap<>();
    private OptionalLong waitingSince = OptionalLong.empty();
    private String queue = Holders.NO_QUEUE;

    Claim(Claims claims, Grid grid, String key, String terms, String token, Runnable onLost) {
        this.claims = claims;
        this.grid = grid;
        this.key = key;
        this.terms = terms;
        this.token = token;
        this.onLost = onLost;
    }

    boolean isAcquired() {
        return acquired;
    }

    /**
     * Acquires the claim. A conflicting holder is refused as soon as its server proves to be alive, and replaced once it proves dead.
     *
     * @param prepare run by the first holder while no other can join; it may be repeated, and returns the name of the shared queue
     * @return the name of the shared queue
     */
    CompletableFuture<String> acquire(
            AcquiredResources steps, Function<GatewayNode, String> prepare, Supplier<Refusal> inUse) {
        return acquire(steps, prepare, inUse, new Backoff(MIN_PAUSE, MAX_PAUSE));
    }

    private CompletableFuture<String> acquire(
            AcquiredResources steps, Function<GatewayNode, String> prepare, Supplier<Refusal> inUse, Backoff pauses) {
        return steps.step(node -> attempt(node, prepare, inUse))
                .thenCompose(result -> result.map(CompletableFuture::completedFuture)
                        .orElseGet(() -> grid.after(Duration.ofNanos(pauses.nextNanos()))
                                .thenCompose(due -> acquire(steps, prepare, inUse, pauses))));
    }

    private synchronized Optional<String> attempt(
            GatewayNode node, Function<GatewayNode, String> prepare, Supplier<Refusal> inUse) {
        node.catchUp();
        ClaimTable table = claims.table(node);
        table.create();
        attempted = true;
        while (!released) {
            ClaimTable.Entry entry = table.read(key);
            List<String> others = others(entry);
            if (others.isEmpty()) {
                if (table.write(entry, new Holders(terms, Holders.NO_QUEUE, List.of(token)))) {
                    acquired = true;
                    queue = prepare.apply(node);
                    if (terms.equals(Holders.EXCLUSIVE) || join(table)) {
                        return Optional.of(queue);
                    }
                    throw inUse.get();
                }
            } else if (!isShared(entry) || entry.holders().queue().equals(Holders.NO_QUEUE)) {
                if (isHopeless(entry)) {
                    throw inUse.get();
                }
                return Optional.empty();
            } else if (table.write(entry, entry.holders().withTokens(with(others)))) {
                acquired = true;
                queue = entry.holders().queue();
                return Optional.of(queue);
            }
        }
        throw new CancellationException();
    }

    private boolean isShared(ClaimTable.Entry entry) {
        return !terms.equals(Holders.EXCLUSIVE) && terms.equals(entry.holders().terms());
    }

    private List<String> others(ClaimTable.Entry entry) {
        return entry.holders().tokens().stream()
                .filter(other -> !other.equals(token))
                .toList();
    }

    private List<String> with(List<String> others) {
        return Stream.concat(others.stream(), Stream.of(token)).toList();
    }

    private synchronized boolean isHopeless(ClaimTable.Entry entry) {
        if (isShared(entry)) { // a compatible holder is still preparing the queue, which takes long on a slow cluster
            waitingSince = OptionalLong.empty();
            return false;
        }
        long now = System.nanoTime();
        waitingSince = OptionalLong.of(waitingSince.orElse(now));
        long waited = now - waitingSince.getAsLong();
        entry.heartbeats().forEach(firstHeartbeats::putIfAbsent);
        boolean alive = others(entry).stream().anyMatch(claims::isHeld)
                || !firstHeartbeats.entrySet().containsAll(entry.heartbeats().entrySet());
        return waited > MAX_WAIT_NANOS || (alive && waited > GRACE_NANOS);
    }

    /** Records this holder with its queue. Returns false if others hold the claim in a way that excludes it. */
    private synchronized boolean join(ClaimTable table) {
        while (true) {
            ClaimTable.Entry entry = table.read(key);
            List<String> others = others(entry);
            if (!others.isEmpty()
                    && !(isShared(entry) && entry.holders().queue().equals(queue))) {
                return false;
            }
            if (table.write(entry, new Holders(terms, queue, with(others)))) {
                return true;
            }
        }
    }

    /** Records the claim again if it was removed while the server had no heartbeat, or by a restore. */
    void check(ClaimTable table) {
        if (acquired && !table.local(key).tokens().contains(token) && restoring.compareAndSet(false, true)) {
            var _ = grid.idempotent(this::restore).whenComplete((kept, failure) -> {
                restoring.set(false);
                if (failure == null && !kept) {
                    onLost.run();
                }
            });
        }
    }

    private synchronized boolean restore(GatewayNode node) {
        ClaimTable table = claims.table(node);
        table.create();
        return released || table.read(key).holders().tokens().contains(token) || join(table);
    }

    /**
     * Gives the claim up, after a running attempt has ended.
     *
     * @return whether no other holder uses the queue
     */
    CompletableFuture<Boolean> release() {
        released = true;
        if (!attempted) {
            claims.forget(token);
            return CompletableFuture.completedFuture(false);
        }
        return grid.idempotent(this::leave).whenComplete((last, failure) -> claims.forget(token));
    }

    private synchronized boolean leave(GatewayNode node) {
        ClaimTable table = claims.table(node);
        table.create();
        while (true) {
            ClaimTable.Entry entry = table.read(key);
            List<String> others = others(entry);
            if (!entry.holders().tokens().contains(token)
                    || table.write(entry, entry.holders().withTokens(others))) {
                return others.isEmpty() || !entry.holders().queue().equals(queue);
            }
        }
    }
}
