package io.ngrid.itests.processes;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.Authenticator;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.NGridNode;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.qpid.jms.JmsConnectionFactory;

/** The messages and durable subscriptions that a JMS client creates through the AMQP server of the running release, and their probe. */
final class JmsFixture {
    private static final String USER = "fixture";
    private static final String END = "end";

    private final Session session;
    private final String prefix;
    private final Queue queue;
    private final Topic topic;

    @FunctionalInterface
    private interface Work {
        void with(JmsFixture client) throws JMSException;
    }

    private JmsFixture(Session session, String prefix) throws JMSException {
        this.session = session;
        this.prefix = prefix;
        this.queue = session.createQueue(prefix + "-jms");
        this.topic = session.createTopic(prefix + "-jms-events");
    }

    static void write(NGridNode node, String prefix) {
        connect(node, prefix, client -> {
            client.sendEachType();
            client.sendTimed();
            client.subscribeAndPublish();
        });
    }

    /** Consumes the messages, and describes them as the client sees them. */
    static List<String> probe(NGridNode node, String prefix) {
        List<String> lines = new ArrayList<>();
        connect(node, prefix, client -> client.receiveAll(lines));
        return lines;
    }

    private static void connect(NGridNode node, String prefix, Work work) {
        AmqpConfig config = AmqpConfig.builder()
                .port(0)
                .authenticator(Authenticator.of(USER, USER, "admin"))
                .build();
        try (AmqpServer server = AmqpServers.start(node, config);
                Connection connection =
                        new JmsConnectionFactory("amqp://127.0.0.1:" + server.port()).createConnection(USER, USER)) {
            connection.setClientID(prefix + " client/Süd");
            connection.start();
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            work.with(new JmsFixture(session, prefix));
            session.commit();
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }

    private void sendEachType() throws JMSException {
        Message text = session.createTextMessage("Größe");
        text.setJMSCorrelationID("request-7");
        text.setJMSType("order");
        text.setJMSReplyTo(topic);
        text.setStringProperty("JMSXGroupID", "customer-1");
        for (Object value : List.of(true, (byte) 1, (short) 2, 3, Long.MIN_VALUE, 0.5f, 0.1, "Süd")) {
            text.setObjectProperty("a" + value.getClass().getSimpleName(), value);
        }
        send(queue, text, Message.DEFAULT_PRIORITY);
        BytesMessage bytes = session.createBytesMessage();
        bytes.writeBytes(new byte[] {0, -1, 127});
        send(queue, bytes, 9);
        MapMessage map = session.createMapMessage();
        map.setLong("amount", 7);
        map.setBytes("bytes", new byte[] {1});
        send(queue, map, 1);
        StreamMessage stream = session.createStreamMessage();
        stream.writeString("first");
        stream.writeDouble(2.5);
        send(queue, stream, Message.DEFAULT_PRIORITY);
        send(queue, session.createObjectMessage("serialized"), Message.DEFAULT_PRIORITY);
        send(queue, session.createMessage(), Message.DEFAULT_PRIORITY);
    }

    /** The probe does not receive these, because a client compares their absolute times with its clock. */
    private void sendTimed() throws JMSException {
        MessageProducer producer = session.createProducer(session.createQueue(prefix + "-jms-timed"));
        producer.setTimeToLive(DeliveryFixture.ELEMENT_TTL.toMillis());
        producer.send(session.createTextMessage("expiring"));
        producer.setDeliveryDelay(DeliveryFixture.DELAY.toMillis());
        producer.send(session.createTextMessage("delayed"));
    }

    private void subscribeAndPublish() throws JMSException {
        for (MessageConsumer consumer : subscribe().values()) {
            consumer.close();
        }
        session.createDurableConsumer(topic, "unsubscribed").close();
        session.unsubscribe("unsubscribed");
        send(topic, event("selected", "south"), Message.DEFAULT_PRIORITY);
        send(topic, event("not selected", "north"), 8);
    }

    /** The same calls resume the subscriptions, so they find them only if a release derives the same queue names and filters. */
    private Map<String, MessageConsumer> subscribe() throws JMSException {
        Map<String, MessageConsumer> consumers = new LinkedHashMap<>();
        consumers.put("durable", session.createDurableConsumer(topic, "durable"));
        consumers.put(
                "selector", session.createDurableConsumer(topic, "with selector", MessagingFixture.SELECTOR, false));
        consumers.put("shared", session.createSharedDurableConsumer(topic, "shared", "region LIKE 's%'"));
        return consumers;
    }

    /** A last message of the lowest priority marks the end, so that no receive has to time out. */
    private void receiveAll(List<String> lines) throws JMSException {
        Map<String, MessageConsumer> consumers = subscribe();
        consumers.put("queue", session.createConsumer(queue));
        for (Destination destination : List.of(queue, topic)) {
            Message end = event(END, "south");
            end.setJMSType(END);
            send(destination, end, 0);
        }
        session.commit();
        for (Map.Entry<String, MessageConsumer> consumer : consumers.entrySet()) {
            for (int position = 0; ; position++) {
                Message message = Objects.requireNonNull(
                        consumer.getValue().receive(Timeouts.HANG.toMillis()), consumer.getKey());
                if (END.equals(message.getJMSType())) {
                    break;
                }
                lines.add("jms " + prefix + " " + consumer.getKey() + " " + position + " " + describe(message));
            }
        }
    }

    private static String describe(Message message) throws JMSException {
        Map<String, String> properties = new TreeMap<>();
        for (var names = message.getPropertyNames(); names.hasMoreElements(); ) {
            String name = (String) names.nextElement();
            properties.put(name, ClusterDump.text(message.getObjectProperty(name)));
        }
        Object body = message instanceof StreamMessage stream
                ? List.of(stream.readObject(), stream.readObject())
                : message.getBody(Object.class);
        return ClusterDump.text(body) + " id=" + message.getJMSMessageID() + " timestamp=" + message.getJMSTimestamp()
                + " destination=" + message.getJMSDestination() + " priority=" + message.getJMSPriority()
                + " correlation=" + message.getJMSCorrelationID() + " type=" + message.getJMSType() + " reply="
                + message.getJMSReplyTo() + " redelivered=" + message.getJMSRedelivered() + " " + properties;
    }

    private Message event(String text, String region) throws JMSException {
        Message message = session.createTextMessage(text);
        message.setStringProperty("region", region);
        message.setIntProperty("amount", 11);
        return message;
    }

    private void send(Destination destination, Message message, int priority) throws JMSException {
        session.createProducer(destination)
                .send(message, DeliveryMode.PERSISTENT, priority, Message.DEFAULT_TIME_TO_LIVE);
    }
}
