package io.ngrid.spi.view;

import java.util.List;

/**
 * The memory and disk space that queues share, as seen by one node [Q33] [Q34].
 *
 * @param memoryBytes the estimated heap of the element state of all queues
 * @param budgetBytes the lowest limit of the connected voters; 0 if the node has not joined a cluster
 * @param budgetNode the node with that limit; empty if there is none
 * @param problem why this node's heap or limit is too small; empty if it is not
 * @param largest the queues that use most of each resource, and are therefore the first to be rejected; largest first
 * @since 1.5
 */
public record QueueResources(
        long memoryBytes, long budgetBytes, String budgetNode, String problem, List<Usage> largest) {
    /** The resources of a node that has not joined a cluster. */
    public static final QueueResources NONE = new QueueResources(0, 0, "", "", List.of());

    /** A resource that queues share. */
    public enum Resource {
        /** The memory budget. */
        MEMORY,
        /** This node's disk. */
        DISK
    }

    /**
     * One queue's use of a resource.
     *
     * @param queue the name of the queue or topic
     * @param resource the resource
     * @param bytes what the queue and its dead letters take
     * @param ratio what all queues take, divided by what they may take. Offers are rejected from 0.9 of the memory and
     *     from 0.8 of the disk at the earliest
     * @param topic whether it is a topic, which uses memory for its deduplication keys
     */
    public record Usage(String queue, Resource resource, long bytes, double ratio, boolean topic) {}
}
