package io.ngrid.amqp;

/**
 * An action that a role may perform on the queues and topics whose addresses match its patterns.
 *
 * @since 1.5
 */
public enum Permission {
    /** Send to a queue, or publish to a topic. */
    SEND,
    /** Consume from or browse a queue, or subscribe to a topic. */
    CONSUME,
    /** Create a queue or topic by using it. */
    CREATE
}
