package io.ngrid.amqp.link;

import java.util.function.BooleanSupplier;

/**
 * A connection's share of the memory for messages. Use it only on the connection's loop. What is still counted when the
 * connection and its handlers have ended is released.
 *
 * <p>Handlers give no credit and fetch no messages while there is no room. If a client sends far beyond that with the
 * credit that it has, the connection stops reading.
 */
public interface Budget {
    /** Counts bytes that a handler keeps in memory. */
    void add(long bytes);

    /** Stops counting bytes. */
    void release(long bytes);

    /** Returns whether handlers may ask for more messages. Connections that hold little come first. */
    boolean hasRoom();

    /** Returns whether the connection holds so little that it may send one message at a time even without room. */
    boolean holdsLittle();

    /** Runs a task once on the loop, when a condition on memory holds. It is dropped if the connection ends before. */
    void await(BooleanSupplier condition, Runnable task);

    /** See {@link SendBuffer#allowsCredit}. */
    boolean allowsCredit(String destination);

    /** Creates a hold for counted bytes. While they wait, they do not count against the connection's share. */
    SendBuffer.Hold newHold();
}
