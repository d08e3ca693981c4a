package io.ngrid.management;

/**
 * The consumers of one queue in one bundle, or behind one gateway, on one node.
 *
 * @param queue the queue
 * @param node the node
 * @param bundle the bundle's symbolic name and ID, which is empty in plain Java; or a description of the gateway's clients
 * @param idleMillis the time since it last took an element or asked for one; -1 if unknown
 * @param handling the time that it takes to settle a delivery
 * @param remote the number of consumers behind the gateway; 0 for a bundle
 * @param held the deliveries that it has not settled
 * @param longestSequence the element that it has been handling for the longest time; -1 if there is none
 * @param longestMillis the time for which it has been handling that element
 */
public record ConsumerInfo(
        String queue,
        String node,
        String bundle,
        long idleMillis,
        LatencyInfo handling,
        int remote,
        int held,
        long longestSequence,
        long longestMillis) {}
