package io.ngrid.jms.backlog;

import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.OptionalLong;
import org.apache.qpid.jms.message.JmsMessage;
import org.jspecify.annotations.Nullable;

/** A queue of the old broker. Closing its session returns all messages since the last commit. */
interface Source extends AutoCloseable {
    /** The time after which a queue that delivers nothing is checked for being empty. */
    Duration IDLE = Duration.ofSeconds(3);

    /** @param damagedByAmqp whether release 1.6.0 may have made an unfaithful copy of it */
    record Received(JmsMessage message, boolean damagedByAmqp) {}

    /**
     * Returns the next message, or null after {@link #IDLE}.
     *
     * @param ngrid the session that creates copies
     * @throws DoubtfulMessageException if a copy might differ from the original
     */
    @Nullable
    Received receive(Session ngrid) throws JMSException;

    /** Deletes the received messages. It must not be called after a failure. */
    void commit() throws JMSException;

    /** Returns the broker's own count of the queue's messages, if it is available. */
    OptionalLong count() throws JMSException;

    /** Stops consuming, and returns whether a browser sees a message. A broker can hide messages from it. */
    boolean showsMessages() throws JMSException;

    @Override
    void close() throws JMSException;
}
