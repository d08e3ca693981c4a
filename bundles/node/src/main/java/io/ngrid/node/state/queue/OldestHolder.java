package io.ngrid.node.state.queue;

import io.ngrid.node.collect.SequenceTree;
import io.ngrid.node.state.queue.DeliveryRecord.Status;
import java.util.Iterator;

/** Finds out who has the oldest element in flight, for people who look at a queue every second. */
public final class OldestHolder {
    /** So many elements with a record are looked at: those before may wait, or have been given back. */
    static final int LOOKED_AT = 1_000;

    private OldestHolder() {}

    /**
     * The node whose caller has the element in flight with the lowest sequence.
     *
     * @param queue the queue
     * @return its ID; empty if there is none among the first elements that were ever handed out or delayed
     */
    public static String of(QueueState queue) {
        if (queue.deliveries().held().inFlight() == 0) {
            return "";
        }
        Iterator<SequenceTree.Node<DeliveryRecord>> records =
                queue.deliveries().records().from(0);
        for (int i = 0; i < LOOKED_AT && records.hasNext(); i++) {
            DeliveryRecord record = records.next().value;
            if (record.place() == Status.IN_FLIGHT) {
                return record.node() == null ? "" : record.node();
            }
        }
        return "";
    }
}
