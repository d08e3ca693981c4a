package io.ngrid.jms.backlog;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.qpid.jms.provider.amqp.AmqpProvider;
import org.apache.qpid.proton.amqp.Symbol;
import org.jspecify.annotations.Nullable;

/**
 * A queue that is read over AMQP. Artemis makes a dead letter of a message that it fails to convert, or discards it. So this class never
 * requests its compressed messages, and reports other such failures, which no selector can prevent.
 */
final class AmqpSource implements Source {
    private static final String UNCOMPRESSED =
            ArtemisSource.COMPRESSED + " IS NULL OR " + ArtemisSource.COMPRESSED + " = FALSE";
    private static final String DEAD_LETTERS = "messagesKilled";

    private final AmqpProvider provider;
    private final Connection connection;
    private final Session session;
    private final Queue queue;
    private final MessageConsumer consumer;
    private final AmqpLink link;
    private final boolean activeMq;
    private final boolean artemis;
    private final OptionalLong deadLettersAtStart;

    AmqpSource(AmqpProvider provider, Connection connection, Session session, String name) throws JMSException {
        this.provider = provider;
        this.connection = connection;
        this.session = session;
        queue = session.createQueue(name);
        Map<Symbol, Object> properties = provider.getProtonConnection().getRemoteProperties();
        String product = properties == null ? "" : String.valueOf(properties.get(Symbol.valueOf("product")));
        activeMq = product.equals("ActiveMQ");
        artemis = product.contains("artemis");
        // The consumer comes first, so that the queue exists for the checks. It has no credit yet.
        consumer = session.createConsumer(queue, artemis ? UNCOMPRESSED : null);
        link = AmqpLink.takeOverLatest(provider);
        // The selector alone would let later messages overtake a compressed one.
        if (artemis
                && Counts.matchingInArtemis(connection, name, ArtemisSource.COMPRESSED + " = TRUE")
                                .orElse(0)
                        > 0) {
            throw new DoubtfulMessageException(null, AmqpMessages.IS_COMPRESSED);
        }
        deadLettersAtStart = artemis ? Counts.ofArtemis(connection, name, DEAD_LETTERS) : OptionalLong.empty();
        if (artemis && deadLettersAtStart.isEmpty()) {
            throw new DoubtfulMessageException(
                    null,
                    "may be one that Artemis fails to convert, and this command cannot check that: BROKER_USER lacks the permission manage");
        }
        if (artemis && Counts.artemisMayDiscard(connection, name)) {
            throw new DoubtfulMessageException(
                    null,
                    "may be an object or stream that Artemis fails to convert, and then discards, because the queue has no dead-letter address with a queue");
        }
    }

    @Override
    public @Nullable Received receive(Session ngrid) throws JMSException {
        byte[] encoded = link.receive(IDLE);
        return encoded == null ? null : new Received(AmqpMessages.decode(link.consumer(), encoded, activeMq), false);
    }

    @Override
    public void commit() throws JMSException {
        link.acceptInTransaction();
        session.commit();
        link.requireOpen(); // a broker ignores outcomes on a link that it has closed
    }

    @Override
    public OptionalLong count() throws JMSException {
        String name = queue.getQueueName();
        if (activeMq) {
            return Counts.ofActiveMq(connection, name);
        } else if (deadLettersAtStart.isEmpty()) {
            return OptionalLong.empty();
        }
        OptionalLong deadLetters = Counts.ofArtemis(connection, name, DEAD_LETTERS);
        if (deadLetters.orElse(0) > deadLettersAtStart.getAsLong()) {
            throw new JMSException(
                    "Artemis has failed to convert a message, and has sent it to the dead-letter address, if there is one. "
                            + "Restart Artemis, which may still deliver a remnant of it, and return the dead letter to "
                            + name);
        }
        return deadLetters.isPresent() ? Counts.ofArtemis(connection, name, "messageCount") : OptionalLong.empty();
    }

    @Override
    public boolean showsMessages() throws JMSException {
        consumer.close();
        try (QueueBrowser browser = session.createBrowser(queue, artemis ? UNCOMPRESSED : null)) {
            browser.getEnumeration(); // opens the link
            return AmqpLink.takeOverLatest(provider).hasMessage();
        }
    }

    @Override
    public void close() throws JMSException {
        consumer.close();
    }
}
