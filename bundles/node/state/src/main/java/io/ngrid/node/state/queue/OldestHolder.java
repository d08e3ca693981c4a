package io.ngrid.node.state.queue;

import io.ngrid.node.collect.SequenceTree;

/** Finds the holder of a queue's oldest in-flight element, cheaply enough for monitoring that polls every second. */
public final class OldestHolder {
    private OldestHolder() {}

    /** The ID of the node that holds the in-flight element with the lowest sequence; empty if there is none. */
    public static String of(ReadOnlyQueue queue) {
        SequenceTree.Node<DeliveryRecord> lease =
                DeliveryState.of(queue).records().leases().ceiling(0);
        String node = lease == null ? null : lease.value.node();
        return node == null ? "" : node;
    }
}
