package io.ngrid.spi.admin;

/**
 * The current figures of a queue.
 *
 * @param source the queue whose dead letters it holds; empty for other queues
 * @param capacity -1 if unlimited
 * @param oldestMillis the age of the oldest element; 0 if there is none
 * @param consumers the number of bundles and remote consumers, on all nodes, that consume from it
 * @param handlingP99Micros the highest 99th percentile of handling time among them
 * @param topic the topic that it subscribes to, or empty
 * @param filter the publications that enter it; empty if it has no filter
 * @param dropped the elements that were purged, or dropped for newer ones
 * @param remainingMillis the remaining lease of a temporary queue; -1 for other queues
 * @param blocked the part of {@code delayed} that waits for an earlier element with its ordering key
 * @param displayName see {@link io.ngrid.spi.view.NodeStatus.QueueView#displayName}
 * @param limitedBy the key of the setting that holds ready elements back, {@code release} for the holds of keys, or an empty string
 * @param limit the value of that setting, or an empty string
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
        long handlingP99Micros,
        String topic,
        String filter,
        long dropped,
        long remainingMillis,
        long blocked,
        String displayName,
        String limitedBy,
        String limit) {
    /** The number of ready, delayed and in-flight elements. */
    public long size() {
        return ready + delayed + inFlight;
    }

    /** Whether it is a temporary queue. */
    public boolean temporary() {
        return remainingMillis >= 0;
    }
}
