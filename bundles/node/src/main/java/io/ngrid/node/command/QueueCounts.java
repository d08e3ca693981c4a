package io.ngrid.node.command;

/**
 * Where the elements of a queue are, and what became of the others [Q20]. {@code offered = ready + inFlight + waiting + dead + acked +
 * polled + expired + dropped}.
 *
 * @param offered offered so far
 * @param ready can be handed out
 * @param inFlight handed out, and neither acknowledged nor given back
 * @param waiting handed out to nobody before a time is over
 * @param dead its dead letters that are still there
 * @param acked acknowledged so far
 * @param polled polled so far, as dead letters too
 * @param expired expired so far
 * @param dropped cleared, or dropped for newer ones, so far
 * @param redelivered how often an element was handed out that had been handed out before
 */
public record QueueCounts(
        long offered,
        long ready,
        long inFlight,
        long waiting,
        long dead,
        long acked,
        long polled,
        long expired,
        long dropped,
        long redelivered) {
    void write(ByteWriter out) {
        for (long number :
                new long[] {offered, ready, inFlight, waiting, dead, acked, polled, expired, dropped, redelivered}) {
            out.varint(number);
        }
    }

    static QueueCounts read(ByteReader in) {
        return new QueueCounts(
                in.varint(),
                in.varint(),
                in.varint(),
                in.varint(),
                in.varint(),
                in.varint(),
                in.varint(),
                in.varint(),
                in.varint(),
                in.varint());
    }
}
