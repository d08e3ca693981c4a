package io.ngrid.node.loop.status;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The offer and take rates of each queue, averaged over the last ten seconds. Event loop only. */
final class QueueRates {
    private static final long SECOND = 1_000_000_000L;
    private static final long WINDOW = 10 * SECOND;

    /**
     * Rates in elements per second.
     *
     * @param offered elements offered
     * @param taken elements polled or acknowledged
     */
    record Rate(double offered, double taken) {
        static final Rate NONE = new Rate(0, 0);
    }

    private record Sample(long nanos, long offered, long taken) {}

    /** Samples per queue, oldest first, at least one second apart. */
    private final Map<String, ArrayDeque<Sample>> samples = new HashMap<>();

    /** Records a queue's cumulative counters and returns its current rates. */
    Rate update(String queue, long offered, long taken, long nowNanos) {
        ArrayDeque<Sample> history = samples.computeIfAbsent(queue, name -> new ArrayDeque<>());
        Sample now = new Sample(nowNanos, offered, taken);
        Sample last = history.peekLast();
        if (last != null && (offered < last.offered || taken < last.taken)) {
            history.clear(); // the queue was deleted and recreated
            last = null;
        }
        if (last == null || nowNanos - last.nanos >= SECOND) {
            history.add(now);
        }
        while (history.size() > 1 && nowNanos - history.getFirst().nanos > WINDOW) {
            history.remove();
        }
        return rate(history.getFirst(), now);
    }

    /** Discards the samples of all other queues. */
    void retain(Set<String> queues) {
        samples.keySet().retainAll(queues);
    }

    private static Rate rate(Sample first, Sample now) {
        double seconds = (now.nanos - first.nanos) / (double) SECOND;
        return seconds <= 0
                ? Rate.NONE
                : new Rate((now.offered - first.offered) / seconds, (now.taken - first.taken) / seconds);
    }
}
