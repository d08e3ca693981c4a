package io.ngrid.api.consumer;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.StaleDeliveryException;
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
 * Makes the leases longer of all that this consumer has, until a listener counts as hung. The calls of one {@link #tick} follow each
 * other, so they go to the cluster together.
 *
 * @param <E> type of the elements
 */
final class LeaseKeeper<E> {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseKeeper.class);

    private final String queue;
    private final ConsumerSettings settings;
    private final Set<Held<E>> held = ConcurrentHashMap.newKeySet();
    private final Map<Held<E>, CompletableFuture<Void>> releasing = new ConcurrentHashMap<>();

    LeaseKeeper(String queue, ConsumerSettings settings) {
        this.queue = queue;
        this.settings = settings;
    }

    /** Time from one {@link #tick} to the next: a lease survives one that fails. */
    long periodNanos() {
        return settings.lease().toNanos() / 3;
    }

    void add(Collection<Held<E>> received) {
        held.addAll(received);
    }

    void remove(Held<E> settled) {
        held.remove(settled);
    }

    List<Held<E>> all() {
        return List.copyOf(held);
    }

    /** Releases those that no listener has started. If a release fails, the element returns when its lease ends. */
    void release(List<Held<E>> candidates) {
        // All are dropped first, so that no worker starts a later one after an earlier one has gone back.
        List<Held<E>> dropped = candidates.stream().filter(Held::dropWaiting).toList();
        dropped.forEach(held::remove);
        for (Held<E> one : dropped) {
            CompletableFuture<Void> release = one.delivery().releaseAsync();
            releasing.put(one, release);
            var unused = release.whenComplete((done, error) -> releasing.remove(one));
        }
    }

    /** Completes when the releases that are in flight now have ended. */
    CompletableFuture<Void> releases() {
        return CompletableFuture.allOf(releasing.values().toArray(CompletableFuture[]::new));
    }

    void tick(long nowNanos) {
        for (Held<E> one : held) {
            boolean hung = one.workedOnNanos(nowNanos) > settings.handlingMax().toNanos();
            if (!hung && nowNanos - one.leasedNanos() >= periodNanos() / 2) { // newer leases last until the next tick
                extend(one, nowNanos);
            }
        }
    }

    private void extend(Held<E> one, long nowNanos) {
        one.delivery().extendAsync(settings.lease()).whenComplete((done, error) -> {
            if (error == null) {
                one.extended(nowNanos);
            } else if (cause(error) instanceof StaleDeliveryException && held.remove(one)) {
                if (one.dropWaiting()) {
                    LOG.info("queue={} {}: its lease ended before a listener was free", queue, one);
                } else if (one.isWorkedOn()) {
                    LOG.warn(
                            "queue={} {}: its lease has ended while a listener works on it; it is handed out again",
                            queue,
                            one);
                }
            } // other trouble: the next tick tries again
        });
    }

    private static @Nullable Throwable cause(Throwable error) {
        return error instanceof CompletionException ? error.getCause() : error;
    }
}
