package io.ngrid.runtime.worker;

import io.ngrid.runtime.LeaseTimer;
import io.ngrid.runtime.WorkerDelivery;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.Printable;
import io.ngrid.api.StaleDeliveryException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Extends the lease of every delivery that the consumer holds, unless its listener is hung. The extensions of one
 * {@link #renew} are issued consecutively, so they reach the cluster in one batch.
 */
final class LeaseKeeper<E> {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseKeeper.class);

    private final String queue;
    private final ConsumerSettings settings;
    private final Set<HeldDelivery<E>> held = ConcurrentHashMap.newKeySet();
    private final Map<HeldDelivery<E>, CompletableFuture<?>> releasing = new ConcurrentHashMap<>();
    private final Set<HeldDelivery<E>> unreleased = ConcurrentHashMap.newKeySet();

    /** The deliveries whose release has no definite result yet, whether it is in flight or has failed. */
    private final Set<HeldDelivery<E>> unconfirmed = ConcurrentHashMap.newKeySet();

    LeaseKeeper(String queue, ConsumerSettings settings) {
        this.queue = queue;
        this.settings = settings;
    }

    void add(Collection<HeldDelivery<E>> received) {
        held.addAll(received);
    }

    /** Allocates nothing, because it also runs after an error. */
    void removeAll(List<HeldDelivery<E>> settled) {
        for (int i = 0; i < settled.size(); i++) {
            held.remove(settled.get(i));
        }
    }

    List<HeldDelivery<E>> all() {
        return List.copyOf(held);
    }

    /**
     * Releases the deliveries that no listener has started, and returns their number. Each tick repeats the releases
     * that the cluster has not answered, because an expired lease would count as an attempt.
     */
    int release(List<HeldDelivery<E>> candidates) {
        // Drop all of them first, so that no worker starts a later element after an earlier one has been released.
        try {
            List<HeldDelivery<E>> dropped =
                    candidates.stream().filter(HeldDelivery::dropWaiting).toList();
            dropped.forEach(held::remove);
            dropped.forEach(this::sendRelease);
            return dropped.size();
        } catch (Error e) {
            abandon(candidates);
            throw e;
        }
    }

    void releaseBatches(List<HeldBatch<E>> batches) {
        try {
            release(HeldBatch.elementsOf(batches));
        } catch (Error e) {
            for (int i = 0; i < batches.size(); i++) {
                abandon(batches.get(i).elements());
            }
            throw e;
        }
    }

    /**
     * Leaves the release to the next tick, after an error has interrupted the handover of deliveries. Their leases would
     * otherwise be extended forever. Allocates nothing.
     */
    void abandon(List<HeldDelivery<E>> candidates) {
        for (int i = 0; i < candidates.size(); i++) {
            candidates.get(i).dropWaiting();
        }
    }

    private void sendRelease(HeldDelivery<E> entry) {
        unconfirmed.add(entry);
        CompletableFuture<?> started = entry.delivery() instanceof WorkerDelivery own ? own.startRelease() : null;
        CompletableFuture<?> release =
                started != null ? started : entry.delivery().releaseAsync();
        releasing.put(entry, release);
        var _ = release.whenComplete((done, error) -> {
            releasing.remove(entry);
            Throwable cause = error == null ? null : cause(error);
            if (cause instanceof NotExecutedException || cause instanceof OutcomeUnknownException) {
                unreleased.add(entry);
            } else {
                unconfirmed.remove(entry);
            }
        });
    }

    /** Whether a release may not have taken effect, so that a receive could return the successors of its element. */
    boolean hasUnconfirmedReleases() {
        return !unconfirmed.isEmpty();
    }

    /**
     * Repeats the failed releases and waits for one unconfirmed release, by which time the others normally have a result
     * too. Uses a blocking call, because the application's callbacks can hold up a future. Throws if the cluster does
     * not answer.
     */
    void confirmRelease() {
        repeatFailedReleases();
        unconfirmed.stream().findAny().ifPresent(this::confirm);
    }

    private void confirm(HeldDelivery<E> entry) {
        try {
            entry.delivery().release(); // a no-op if the earlier call has taken effect
        } catch (NotExecutedException | OutcomeUnknownException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.debug(
                    "queue={} {}: cannot release the element; its lease will expire", queue, entry, Printable.trace(e));
        }
        unconfirmed.remove(entry);
        unreleased.remove(entry);
    }

    /** Completes when all releases currently in flight have completed. */
    CompletableFuture<Void> releases() {
        return CompletableFuture.allOf(releasing.values().toArray(CompletableFuture[]::new));
    }

    /** Releases the abandoned deliveries, and repeats the failed releases. */
    void tick() {
        for (HeldDelivery<E> entry : held) {
            if (entry.isDropped()) {
                unreleased.add(entry);
                held.remove(entry);
            }
        }
        repeatFailedReleases();
    }

    private void repeatFailedReleases() {
        for (HeldDelivery<E> entry : List.copyOf(unreleased)) {
            if (unreleased.remove(entry)) {
                sendRelease(entry);
            }
        }
    }

    /** Sends the renewals that are due, and returns the time until the next call is needed. */
    long renew(long nowNanos) {
        long interval = settings.lease().toNanos() / LeaseTimer.RENEWALS_PER_LEASE;
        List<HeldDelivery<E>> kept = held.stream()
                .filter(entry -> !entry.isDropped()
                        && entry.processingNanos(nowNanos)
                                <= settings.handlingMax().toNanos())
                .toList();
        boolean due = kept.stream().anyMatch(entry -> entry.timer().isDue(nowNanos));
        long wait = interval;
        for (HeldDelivery<E> entry : kept) {
            if (due && entry.timer().isDue(nowNanos + interval / 2)) { // early, to share the batch
                try {
                    var _ = entry.timer().renew(nowNanos, () -> extend(entry, nowNanos));
                } catch (RuntimeException e) { // an application's wrapper must not prevent the other renewals
                    LOG.debug("queue={} {}: cannot extend the lease; retrying", queue, entry, Printable.trace(e));
                }
            }
            wait = Math.min(wait, entry.timer().renewalDue() - nowNanos);
        }
        return wait;
    }

    private CompletableFuture<?> extend(HeldDelivery<E> entry, long sentNanos) {
        Duration lease = settings.lease();
        CompletableFuture<?> started =
                entry.delivery() instanceof WorkerDelivery own ? own.startRenewal(lease, lease) : null;
        CompletableFuture<?> extension =
                started != null ? started : entry.delivery().extendAsync(lease);
        return extension.whenComplete((valid, error) -> {
            boolean stale =
                    error == null ? Boolean.FALSE.equals(valid) : cause(error) instanceof StaleDeliveryException;
            if (!stale && error == null) {
                entry.extendedTo(sentNanos + lease.toNanos());
            } else if (stale && held.remove(entry)) {
                boolean wasWaiting = entry.dropWaiting();
                if (!entry.hasExpired(System.nanoTime())) {
                    LOG.debug("queue={} {}: the element is settled or removed", queue, entry);
                } else if (wasWaiting) {
                    LOG.info("queue={} {}: the lease expired before a worker was available", queue, entry);
                } else if (entry.isProcessing()) {
                    LOG.warn(
                            "queue={} {}: the lease expired during processing; the element will be redelivered",
                            queue,
                            entry);
                }
            }
        });
    }

    private static @Nullable Throwable cause(Throwable error) {
        return error instanceof CompletionException ? error.getCause() : error;
    }
}
