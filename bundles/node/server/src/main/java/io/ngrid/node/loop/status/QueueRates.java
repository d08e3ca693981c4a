package io.ngrid.node.loop.status;

import io.ngrid.node.collect.OrderedMap;
import java.util.ArrayList;
import java.util.List;

/** The offer and take rates of queues, averaged over the last ten seconds. Idle queues cost nothing [Q35]. Immutable. */
final class QueueRates {
    private static final long SECOND = 1_000_000_000L;
    private static final long WINDOW = 10 * SECOND;

    /**
     * Rates in elements per second.
     *
     * @param offered elements offered
     * @param taken elements polled or acknowledged
     */
    record Rate(double offered, double taken) {}

    /**
     * The elements that entered and left a queue.
     *
     * @param created the queue's creation index, which distinguishes it from a deleted queue with the same name
     */
    record Traffic(long created, long offered, long taken) {}

    private record Interval(long startNanos, OrderedMap<String, Traffic> traffic) {}

    /** Oldest first. All but the last are at least one second long. */
    private final List<Interval> intervals;

    private final long endNanos;

    private QueueRates(List<Interval> intervals, long endNanos) {
        this.intervals = intervals;
        this.endNanos = endNanos;
    }

    static QueueRates since(long nanos) {
        return new QueueRates(List.of(new Interval(nanos, OrderedMap.empty())), nanos);
    }

    /** Extends the measurement to a later time. */
    QueueRates until(long nowNanos) {
        List<Interval> next = new ArrayList<>(intervals);
        if (endNanos - next.getLast().startNanos >= SECOND) {
            next.add(new Interval(endNanos, OrderedMap.empty()));
        }
        while (next.size() > 1 && nowNanos - next.getFirst().startNanos > WINDOW) {
            next.removeFirst();
        }
        return new QueueRates(next, nowNanos);
    }

    /** Adds traffic that occurred during the latest extension. */
    QueueRates plus(String queue, Traffic more) {
        List<Interval> next = new ArrayList<>(intervals);
        Interval last = next.removeLast();
        Traffic earlier = last.traffic.get(queue);
        Traffic sum = earlier == null || earlier.created != more.created
                ? more
                : new Traffic(more.created, earlier.offered + more.offered, earlier.taken + more.taken);
        next.add(new Interval(last.startNanos, last.traffic.put(queue, sum)));
        return new QueueRates(next, endNanos);
    }

    Rate of(String queue, long created) {
        long offered = 0;
        long taken = 0;
        for (Interval interval : intervals) {
            Traffic traffic = interval.traffic.get(queue);
            if (traffic != null && traffic.created == created) {
                offered += traffic.offered;
                taken += traffic.taken;
            }
        }
        double seconds = (endNanos - intervals.getFirst().startNanos) / (double) SECOND;
        return seconds <= 0 ? new Rate(0, 0) : new Rate(offered / seconds, taken / seconds);
    }
}
