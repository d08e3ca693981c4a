package io.ngrid.jms.backlog;

import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.OptionalLong;
import java.util.zip.InflaterInputStream;
import org.apache.qpid.jms.provider.amqp.message.AmqpMessageIdHelper;
import org.jspecify.annotations.Nullable;

/** A queue that is read with the client of ActiveMQ 5 or 6. */
final class ActiveMqSource implements Source {
    /** OpenWire's type of a {@code BlobMessage}. */
    private static final byte BLOB = 29;

    private final Connection connection;
    private final Session session;
    private final Queue queue;
    private final MessageConsumer consumer;

    ActiveMqSource(Connection connection, Session session, String name) throws JMSException {
        this.connection = connection;
        this.session = session;
        queue = session.createQueue(name);
        consumer = session.createConsumer(queue);
    }

    static void configure(Foreign factory) throws JMSException {
        // Large messages would fill the memory.
        factory.get("getPrefetchPolicy").call("setQueuePrefetch", 0);
        factory.get("getPrefetchPolicy").call("setQueueBrowserPrefetch", 1);
        // The client would make dead letters of the messages that earlier consumers or runs have returned.
        factory.get("getRedeliveryPolicy").call("setMaximumRedeliveries", -1);
        // It would also discard messages by the clock of this host.
        factory.call("setConsumerExpiryCheckEnabled", false);
        factory.call("setWatchTopicAdvisories", false);
    }

    @Override
    public @Nullable Received receive(Session ngrid) throws JMSException {
        Message message = consumer.receive(IDLE.toMillis());
        if (message == null) {
            return null;
        }
        Foreign internals = new Foreign(message);
        String id = id(message);
        if (internals.value(Byte.class, "getDataStructureType") == BLOB) {
            throw new DoubtfulMessageException(id, "is a BlobMessage, whose content this command cannot copy");
        } else if (message instanceof BytesMessage bytes && message.getBooleanProperty("JMS_AMQP_NATIVE")) {
            // By default, ActiveMQ wraps the messages of AMQP clients, and unwraps them only for such clients.
            byte[] encoded = new byte[Math.toIntExact(bytes.getBodyLength())];
            bytes.readBytes(encoded);
            return new Received(
                    AmqpMessages.decode(QpidMessageAccess.consumer(ngrid, queue.getQueueName()), encoded, false),
                    false);
        }
        boolean compressed = internals.value(Boolean.class, "isCompressed");
        byte[] object = message instanceof ObjectMessage ? content(id, internals, compressed) : new byte[0];
        return new Received(
                JmsMessages.copy(message, id, object, ngrid), compressed && ObjectBodies.hasFalseEnd(object));
    }

    /** Returns the ID that the AMQP form sees, so that both forms have the same keys in the ledger. */
    private static String id(Message message) throws JMSException {
        if (!(new Foreign(message).get("getMessageId").call("getTextView") instanceof String amqp)) {
            return message.getJMSMessageID();
        }
        return amqp.matches("(?s)AMQP_(UUID|ULONG|BINARY|STRING):.*")
                ? "ID:" + amqp
                : AmqpMessageIdHelper.toMessageIdString(amqp);
    }

    private static byte[] content(String id, Foreign message, boolean compressed) throws JMSException {
        if (message.call("getContent") == null) {
            return new byte[0];
        }
        Foreign content = message.get("getContent");
        InputStream stored = new ByteArrayInputStream(
                content.value(byte[].class, "getData"),
                content.value(Integer.class, "getOffset"),
                content.value(Integer.class, "getLength"));
        try (InputStream expanded = compressed ? new InflaterInputStream(stored) : stored) {
            return expanded.readAllBytes();
        } catch (IOException e) {
            throw new DoubtfulMessageException(id, "cannot be decompressed (" + e.getMessage() + ")");
        }
    }

    @Override
    public void commit() throws JMSException {
        session.commit();
    }

    @Override
    public OptionalLong count() throws JMSException {
        return Counts.ofActiveMq(connection, queue.getQueueName());
    }

    @Override
    public boolean showsMessages() throws JMSException {
        consumer.close();
        try (QueueBrowser browser = session.createBrowser(queue)) {
            return browser.getEnumeration().hasMoreElements();
        }
    }

    @Override
    public void close() throws JMSException {
        consumer.close();
    }
}
