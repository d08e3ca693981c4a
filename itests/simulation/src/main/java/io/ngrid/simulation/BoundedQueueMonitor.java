package io.ngrid.simulation;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks a queue with element expiry and a byte limit against the results of its operations. Elements are only offered
 * and polled, so the queue is always a suffix of the offered elements. The head is known only within a range, because
 * an element may expire late by up to 0.1% of its TTL [Q11].
 */
final class BoundedQueueMonitor {
    static final String QUEUE = "goods";

    private static final long RESOLUTION_NANOS = 10_000_000;

    private record Element(long offered, int size) {}

    private final InvariantMonitor monitor;
    private final List<Element> elements = new ArrayList<>();

    /** Sequence numbers consumed by the dead letters of timed-out polls [S3]. */
    private final TreeSet<Long> skipped = new TreeSet<>();

    private @Nullable QueueSettings settings;
    private long time;

    /** Elements before this position are certainly gone. */
    private int minHead;

    /** Elements from this position on are certainly present. */
    private int maxHead;

    BoundedQueueMonitor(InvariantMonitor monitor) {
        this.monitor = monitor;
    }

    /** Expires elements, as the state machine does before it applies an entry. */
    void beforeApply(long now) {
        time = now;
        while (minHead < elements.size()
                && monitor.deliveries.mustHaveExpired(expiry(minHead) + ttl() / 1_000 + 2 * RESOLUTION_NANOS)) {
            minHead++;
        }
        maxHead = Math.max(maxHead, minHead);
        while (maxHead < elements.size() && monitor.deliveries.mayHaveExpired(expiry(maxHead))) {
            maxHead++;
        }
    }

    private long expiry(int element) {
        return elements.get(element).offered + ttl();
    }

    private long ttl() {
        Duration ttl = deliveries().elementTtl();
        return ttl == null ? Long.MAX_VALUE / 2 : ttl.toNanos();
    }

    private DeliverySettings deliveries() {
        return settings == null ? DeliverySettings.UNSET : settings.deliveries();
    }

    private long capacity() {
        Long capacity = deliveries().capacityBytes();
        return capacity == null ? Long.MAX_VALUE : capacity;
    }

    void executed(Action action, Result result) {
        if (action instanceof CatalogAction.CreateQueue create
                && settings == null
                && create.settings().name().equals(QUEUE)) {
            settings = create.settings();
        } else if (action instanceof QueueAction.Offer offer
                && offer.queue().equals(QUEUE)
                && result instanceof Result.Flag flag) {
            offered(offer.bodies(), flag.value());
        } else if (action instanceof QueueAction.Poll poll
                && poll.queue().equals(QUEUE)
                && result instanceof Result.Polled polled
                && polled.queue() > 0) { // otherwise the leader served the poll as a read of the empty queue
            polled(polled.sequences());
        } else if (action instanceof DeliveryAction.AddDeadLetters deadLetters
                && deadLetters.queue().equals(QUEUE)
                && result instanceof Result.Flag) {
            deadLetters.bodies().forEach(body -> skipped.add(1L + elements.size() + skipped.size()));
        } else if (action instanceof CompositeAction.Atomically step && result instanceof Result.Step outcome) {
            for (int i = 0; i < step.steps().size(); i++) {
                boolean isFull = outcome.verdict() == Result.Verdict.FULL && outcome.position() == i;
                if (isFull || outcome.verdict() == Result.Verdict.DONE) {
                    executed(step.steps().get(i), new Result.Flag(!isFull));
                }
            }
        }
    }

    private void offered(List<byte[]> bodies, boolean accepted) {
        long addedBytes = bodies.stream().mapToLong(body -> body.length).sum();
        boolean drops = settings != null && settings.fullPolicy() == FullPolicy.DROP_OLDEST;
        if (!accepted) {
            monitor.require(
                    addedBytes > capacity() || !drops && bytesFrom(minHead) + addedBytes > capacity(),
                    "[Q16]",
                    () -> "an offer of " + addedBytes + " bytes is rejected at " + bytesFrom(minHead) + " of "
                            + capacity());
            return;
        }
        monitor.require(
                addedBytes <= capacity() && (drops || bytesFrom(maxHead) + addedBytes <= capacity()),
                "[Q16]",
                () -> "an offer of " + addedBytes + " bytes is accepted at " + bytesFrom(maxHead) + " of "
                        + capacity());
        bodies.forEach(body -> elements.add(new Element(time, body.length)));
        while (drops && bytesFrom(minHead) > capacity()) { // drops the oldest elements, and no more than necessary
            minHead++;
        }
        maxHead = Math.max(minHead, maxHead);
    }

    private long bytesFrom(int first) {
        return elements.subList(first, elements.size()).stream()
                .mapToLong(Element::size)
                .sum();
    }

    private void polled(List<Long> sequences) {
        long first = sequences.isEmpty()
                ? elements.size()
                : sequences.get(0) - 1 - skipped.headSet(sequences.get(0)).size();
        monitor.require(
                first >= minHead && first <= maxHead,
                "[Q11]",
                () -> "at " + time + " the first element is " + first + ", expected " + minHead + " to " + maxHead);
        minHead = (int) first + sequences.size();
        maxHead = Math.max(minHead, maxHead);
    }
}
