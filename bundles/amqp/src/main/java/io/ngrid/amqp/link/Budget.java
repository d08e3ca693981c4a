package io.ngrid.amqp.link;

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

    /** Runs a task once on the loop, when there is room. It is dropped if the connection ends before. */
    void whenRoom(Runnable task);
}
