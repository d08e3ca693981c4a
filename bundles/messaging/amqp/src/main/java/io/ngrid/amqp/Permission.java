package io.ngrid.amqp;

/**
 * An action that a role may perform on the objects that match its patterns. AMQP and JMS have only {@link #SEND}, {@link #CONSUME} and
 * {@link #CREATE}. The library {@code ngrid-client} has all.
 *
 * @since 1.5
 */
public enum Permission {
    /** Send to a queue, or publish to a topic. */
    SEND,
    /** Consume from or browse a queue, or subscribe to a topic. */
    CONSUME,
    /** Create a queue or topic by using it, or a map that the role may also read. */
    CREATE,
    /**
     * Purge, move, delete or cancel the elements of a queue, or pause it.
     *
     * @since 1.13
     */
    MANAGE,
    /**
     * Read a map.
     *
     * @since 1.13
     */
    READ,
    /**
     * Change and read a map.
     *
     * @since 1.13
     */
    WRITE,
    /**
     * Hold a lock, or run a singleton.
     *
     * @since 1.13
     */
    LOCK
}
