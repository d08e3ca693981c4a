package io.ngrid.spi.view;

/**
 * The consumers of one queue in one bundle, or behind one gateway, on one node.
 *
 * @param bundle the bundle's symbolic name and ID, which is empty in plain Java; or a description of the gateway's clients
 * @param idleMillis the time since it last took an element or asked for one; -1 if unknown
 * @param handling the time from the call of a listener, or else from the receive, until the delivery is settled
 * @param remote the number of consumers behind the gateway; 0 for a bundle
 * @param held the deliveries that it has not settled
 * @param longestSequence the element that it has been handling for the longest time; -1 if there is none
 * @param longestMillis the time for which it has been handling that element, without time in a prefetch buffer
 */
public record ConsumerReport(
        String queue,
        String node,
        String bundle,
        long idleMillis,
        Latency handling,
        int remote,
        int held,
        long longestSequence,
        long longestMillis) {

    /** The number of consumers that it stands for. A bundle counts as one. */
    public int count() {
        return Math.max(1, remote);
    }

    /** Returns a copy with other unsettled deliveries. */
    public ConsumerReport withHeld(int count, long sequence, long millis) {
        return new ConsumerReport(queue, node, bundle, idleMillis, handling, remote, count, sequence, millis);
    }

    /** Returns a copy with another description. */
    public ConsumerReport withBundle(String description) {
        return new ConsumerReport(
                queue, node, description, idleMillis, handling, remote, held, longestSequence, longestMillis);
    }
}
