package io.ngrid.jms.backlog;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.ObjectMessage;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.qpid.jms.message.JmsMessage;
import org.jspecify.annotations.Nullable;

/**
 * A queue that is read with the client of Artemis. Its JMS consumer acknowledges each message on receipt, so that every failed run would
 * use up a delivery attempt of a whole batch. This class therefore uses the core consumer below it, and acknowledges when it commits.
 */
final class ArtemisSource implements Source {
    static final String COMPRESSED = "_AMQ_LARGE_COMPRESSED";
    private static final String SIZE = "_AMQ_LARGE_SIZE";

    private final Session session;
    private final String queue;
    private final Foreign core;
    private final Foreign coreName;
    private final Foreign consumer;
    private final Foreign jmsMessages;
    private final List<Foreign> received = new ArrayList<>();

    ArtemisSource(ClassLoader loader, Session session, String queue) throws JMSException {
        this.session = session;
        this.queue = queue;
        try {
            jmsMessages = new Foreign(loader.loadClass("org.apache.activemq.artemis.jms.client.ActiveMQMessage"));
        } catch (ClassNotFoundException e) {
            throw new JMSException("this version of the broker's client is not supported (" + e + ")");
        }
        core = new Foreign(session).get("getCoreSession");
        coreName = new Foreign(session.createQueue(queue)).get("getSimpleAddress");
        consumer = core.get("createConsumer", coreName);
    }

    static void configure(Foreign factory) throws JMSException {
        // A killed run would use up a delivery attempt of each prefetched message.
        factory.call("setConsumerWindowSize", 0);
        // The address must not make the broker repeat messages within a batch, or delete them on delivery.
        factory.call("setReconnectAttempts", 0);
        factory.call("setPreAcknowledge", false);
        // Each broker of a cluster has its own part of a queue.
        factory.call("setUseTopologyForLoadBalancing", false);
    }

    @Override
    public @Nullable Received receive(Session ngrid) throws JMSException {
        Object next = consumer.call("receive", IDLE.toMillis());
        if (next == null) {
            return null;
        }
        Foreign stored = new Foreign(next);
        received.add(stored);
        Foreign internals = jmsMessages.get("createMessage", stored, core);
        Message message = internals.as(Message.class);
        // A message from an AMQP client gets another JMSMessageID in each delivery.
        String id = message.getObjectProperty("NATIVE_MESSAGE_ID") instanceof String amqp
                ? amqp
                : message.getJMSMessageID();
        Foreign body = stored.get("getBodyBuffer");
        body.call("resetReaderIndex");
        int size = body.value(Integer.class, "readableBytes");
        // If the connection fails within a large message, the client can return the part that it has.
        if (stored.value(Boolean.class, "isLargeMessage")
                && message.propertyExists(SIZE)
                && size < message.getLongProperty(SIZE)) {
            throw new JMSException(
                    "only " + size + " of the " + message.getLongProperty(SIZE) + " bytes of " + id + " have arrived");
        }
        byte[] object = new byte[0];
        if (!(message instanceof ObjectMessage)) {
            internals.call("doBeforeReceive");
        } else if (size > 0) {
            int length = body.value(Integer.class, "readInt");
            if (length < 0 || length > size - Integer.BYTES) {
                throw new DoubtfulMessageException(id, "has an incomplete object");
            }
            object = new byte[length];
            body.call("readBytes", (Object) object);
        }
        JmsMessage copy = JmsMessages.copy(message, id, object, ngrid);
        if (stored.call("getCorrelationID") instanceof byte[] correlation) {
            copy.setJMSCorrelationIDAsBytes(correlation);
        }
        return new Received(copy, message.propertyExists(COMPRESSED));
    }

    @Override
    public void commit() throws JMSException {
        for (Foreign message : received) {
            message.call("individualAcknowledge");
        }
        received.clear();
        session.commit();
    }

    @Override
    public OptionalLong count() throws JMSException {
        Foreign answer = core.get("queueQuery", coreName);
        return answer.value(Boolean.class, "isExists")
                ? OptionalLong.of(answer.value(Long.class, "getMessageCount"))
                : OptionalLong.empty();
    }

    @Override
    public boolean showsMessages() throws JMSException {
        close();
        try (QueueBrowser browser = session.createBrowser(session.createQueue(queue))) {
            return browser.getEnumeration().hasMoreElements();
        }
    }

    @Override
    public void close() throws JMSException {
        consumer.call("close");
    }
}
