package io.ngrid.node.command;

/**
 * One handing out of one element [Q2]. The creation number tells a queue from one that had its name before, the receipt tells this
 * handing out from all others of the same element.
 *
 * @param queue name of the queue that handed it out
 * @param created the queue's creation index
 * @param sequence the element's sequence
 * @param receipt the receipt of the receive that took it
 */
public record DeliveryRef(String queue, long created, long sequence, long receipt) {
    void encode(ByteWriter out) {
        out.string(queue);
        out.varint(created);
        out.varint(sequence);
        out.varint(receipt);
    }
}
