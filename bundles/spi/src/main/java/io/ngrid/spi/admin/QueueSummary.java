package io.ngrid.spi.admin;

/**
 * The current figures of a queue.
 *
 * @param source the queue whose dead letters it holds; empty for other queues
 * @param capacity -1 if unlimited
 * @param oldestMillis the age of the oldest element; 0 if there is none
 * @param consumers the number of bundles, on all nodes, that consume from it
 * @param handlingP99Micros the highest 99th percentile of handling time among them
 */
public record QueueSummary(
        String name,
        String source,
        String codec,
        boolean paused,
        long ready,
        long delayed,
        long inFlight,
        long dead,
        long capacity,
        double offeredPerSecond,
        double takenPerSecond,
        long oldestMillis,
        int consumers,
        long handlingP99Micros) {}
