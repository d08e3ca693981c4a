package io.ngrid.amqp.destination;

import io.ngrid.amqp.message.Messages;
import io.ngrid.amqp.selector.Selector;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementPage;
import io.ngrid.api.ElementState;
import io.ngrid.api.NGridException;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.settings.Settings;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Removes the elements that the selector of one subscription does not match, a page at a time. Not thread-safe. */
final class Sweep {
    private static final int PAGE = 500;
    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Elements that were in flight when the sweep passed, or that a restore has brought back, are found when it starts again. */
    private static final long RESTART_NANOS = TimeUnit.MINUTES.toNanos(30);

    private final GatewayNode node;
    private final QueueSettings settings;
    private final Selector selector;
    private final DistributedQueue<byte[]> queue;
    private long started = System.nanoTime();
    private long due = started;
    private long pause = MIN_PAUSE_NANOS;
    private long cursor;

    /** All lower sequences had been offered when the previous page was read. */
    private long offered;

    Sweep(GatewayNode node, QueueSettings settings, Selector selector) {
        this.node = node;
        this.settings = settings;
        this.selector = selector;
        this.queue = Catalog.open(node, settings);
    }

    boolean isDue() {
        return System.nanoTime() - due >= 0;
    }

    /**
     * Sweeps one page, and blocks. The two states are listed separately, so an element that is offered between the two reads can appear in
     * neither. The cursor therefore passes only sequences that existed before both.
     */
    void advance() {
        due = System.nanoTime() + MAX_PAUSE_NANOS;
        ElementPage<byte[]> delayed = queue.admin().list(ElementState.DELAYED, cursor, PAGE);
        ElementPage<byte[]> ready = queue.admin().list(ElementState.READY, cursor, PAGE);
        boolean removed = remove(unmatched(delayed), unmatched(ready));
        long reach =
                Math.min(delayed.next().orElse(Long.MAX_VALUE), ready.next().orElse(Long.MAX_VALUE));
        cursor = Math.max(cursor, Math.min(reach, offered));
        offered = Math.max(offered, Math.max(end(delayed), end(ready)));
        pause = removed ? MIN_PAUSE_NANOS : Math.min(MAX_PAUSE_NANOS, 2 * pause);
        long now = System.nanoTime();
        due = reach == Long.MAX_VALUE ? now + pause : now;
        if (reach == Long.MAX_VALUE && now - started > RESTART_NANOS) {
            started = now;
            cursor = 0;
            offered = 0;
        }
    }

    private static long end(ElementPage<byte[]> page) {
        List<QueueElement<byte[]>> elements = page.elements();
        return page.next().orElse(elements.isEmpty() ? 0 : elements.getLast().sequence() + 1);
    }

    private List<Long> unmatched(ElementPage<byte[]> page) {
        return page.elements().stream()
                .filter(element ->
                        !selector.matches(Messages.fromElement(settings.name(), settings.codec(), false, element)))
                .map(QueueElement::sequence)
                .toList();
    }

    /** A queue that replaces this one continues its sequences, so the selector has to be checked only after the read. */
    private boolean remove(List<Long> delayed, List<Long> ready) {
        if ((delayed.isEmpty() && ready.isEmpty())
                || !Catalog.require(node, settings.name()).equals(settings)) {
            return false;
        }
        delayed.forEach(queue::cancel);
        Set<Long> rest = new LinkedHashSet<>(ready);
        boolean limited = Settings.limitsDeliveries(settings.deliveries()); // a lease would use a grant
        while (!limited && !rest.isEmpty()) {
            List<Delivery<byte[]>> leased = lease(List.copyOf(rest));
            if (leased.isEmpty()) {
                break;
            }
            node.atomically(leased.stream().map(Delivery::acking).toList());
            leased.forEach(delivery -> rest.remove(delivery.id().sequence()));
        }
        // Otherwise a consumer has taken the rest. Cancelling costs one write for each element.
        if (!rest.isEmpty()
                && (limited || queue.isStrictlyOrdered() || queue.admin().isPaused())) {
            rest.forEach(queue::cancel);
        }
        return true;
    }

    private List<Delivery<byte[]>> lease(List<Long> sequences) {
        try {
            return queue.receiveChosenAsync(sequences, LEASE).join();
        } catch (CompletionException e) {
            throw new NGridException("the elements of " + settings.name() + " could not be leased", e);
        }
    }
}
