package io.ngrid.management;

/**
 * The current figures of a queue.
 *
 * @param name its name
 * @param source the queue whose dead letters it holds; empty for other queues
 * @param codec the codec of its elements
 * @param paused whether consumption is paused
 * @param ready the elements that can be taken now
 * @param delayed the elements that are scheduled or blocked
 * @param inFlight the elements leased to consumers
 * @param deadLetters its dead letters
 * @param offeredPerSecond the rate of offers
 * @param takenPerSecond the rate of polls and acknowledgements
 * @param oldestMillis the age of the oldest element; 0 if there is none
 * @param consumers the number of consuming bundles and remote consumers on all nodes
 * @param handlingP99Micros the highest 99th percentile of handling time among them
 * @param blocked the part of {@code delayed} that waits only for an earlier element with its ordering key
 */
public record QueueInfo(
        String name,
        String source,
        String codec,
        boolean paused,
        long ready,
        long delayed,
        long inFlight,
        long deadLetters,
        double offeredPerSecond,
        double takenPerSecond,
        long oldestMillis,
        int consumers,
        long handlingP99Micros,
        long blocked) {}
