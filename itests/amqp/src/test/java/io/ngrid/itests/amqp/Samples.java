package io.ngrid.itests.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageEOFException;
import jakarta.jms.MessageProducer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import java.io.Serializable;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Messages of every type, and what a consumer sees of them. {@link ActiveMq5} also compiles this file for {@code javax.jms}. */
public final class Samples {
    static final String UNICODE = "a\0\u00e9\u4e16\uffff\ud83d\ude00\udbff\udfff";
    private static final int LARGE = 300_000;
    private static final Object[] VALUES = {
        true, (byte) -1, (short) -2, -3, Long.MIN_VALUE, 1.5f, Double.NaN, "", "\u00e9\u4e16"
    };

    interface Content {
        Message create(Session session) throws JMSException;
    }

    /** The command does not have this class, so it cannot deserialize it. */
    record Order(String id, int[] quantities, TimeUnit unit, List<String> notes) implements Serializable {
        @Override
        public String toString() {
            return id + Arrays.toString(quantities) + unit + notes;
        }
    }

    private Samples() {}

    static Map<String, Content> all() {
        byte[] noise = new byte[LARGE];
        new Random(1).nextBytes(noise);
        String everyCharacter = IntStream.rangeClosed(0, 0x20000)
                .filter(point -> Character.getType(point) != Character.SURROGATE)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        Map<String, Content> all = new LinkedHashMap<>();
        all.put("plain", Session::createMessage);
        all.put("text-null", Session::createTextMessage);
        all.put("text-empty", session -> session.createTextMessage(""));
        all.put("text-unicode", session -> session.createTextMessage(UNICODE));
        all.put("text-large", session -> session.createTextMessage(everyCharacter));
        all.put("text-repetitive", session -> session.createTextMessage("x".repeat(LARGE)));
        all.put("bytes-empty", Session::createBytesMessage);
        all.put("bytes-small", bytes(new byte[] {0, -1, 2}));
        all.put("bytes-large", bytes(noise));
        all.put("bytes-repetitive", bytes(new byte[LARGE]));
        all.put("map-empty", map("key"));
        all.put("map-values", map("key", VALUES));
        all.put("map-special", map("key", null, '\u4e16', new byte[0], new byte[] {-1}));
        all.put("map-unicode", map(UNICODE, UNICODE));
        all.put("map-large", map("key", noise, "x".repeat(LARGE)));
        all.put("stream-empty", stream());
        all.put("stream-values", stream(VALUES));
        all.put("stream-special", stream(null, '\u4e16', new byte[0], new byte[] {-1}, 1));
        all.put("stream-unicode", stream(UNICODE));
        all.put("stream-large", stream(noise, everyCharacter, 1));
        all.put("object-null", Session::createObjectMessage);
        all.put("object-decimal", session -> session.createObjectMessage(new BigDecimal("12.50")));
        all.put(
                "object-custom",
                session ->
                        session.createObjectMessage(new Order(UNICODE, new int[] {1, 2}, TimeUnit.DAYS, List.of("a"))));
        all.put("object-large", session -> session.createObjectMessage(noise));
        all.put("object-repetitive", session -> session.createObjectMessage("x".repeat(LARGE)));
        all.put("headers", headers("text"));
        all.put("headers-unicode", headers(UNICODE));
        return all;
    }

    private static Content bytes(byte[] body) {
        return session -> {
            BytesMessage message = session.createBytesMessage();
            message.writeBytes(body);
            return message;
        };
    }

    private static Content map(String key, Object... values) {
        return session -> {
            MapMessage message = session.createMapMessage();
            for (int i = 0; i < values.length; i++) {
                message.setObject(key + i, values[i]);
            }
            return message;
        };
    }

    private static Content stream(Object... values) {
        return session -> {
            StreamMessage message = session.createStreamMessage();
            for (Object value : values) {
                message.writeObject(value);
            }
            return message;
        };
    }

    private static Content headers(String text) {
        return session -> {
            Message message = session.createTextMessage("body");
            for (int i = 0; i < VALUES.length; i++) {
                message.setObjectProperty("caf\u00e9" + i, VALUES[i]);
            }
            message.setStringProperty("subject", text);
            message.setStringProperty("nothing", null);
            message.setStringProperty("JMSXGroupID", text);
            message.setIntProperty("JMSXGroupSeq", 3);
            message.setJMSCorrelationID(text);
            message.setJMSType(text);
            message.setJMSReplyTo(text.equals(UNICODE) ? session.createTopic("news") : session.createQueue("replies"));
            return message;
        };
    }

    public static void sendAll(ConnectionFactory factory, String queue) throws JMSException {
        send(factory, queue, List.copyOf(all().values()));
    }

    static void send(ConnectionFactory factory, String queue, String... names) throws JMSException {
        send(factory, queue, Stream.of(names).map(all()::get).toList());
    }

    static void send(ConnectionFactory factory, String queue, List<Content> contents) throws JMSException {
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            MessageProducer producer = session.createProducer(session.createQueue(queue));
            for (Content content : contents) {
                producer.send(content.create(session), DeliveryMode.PERSISTENT, 7, TimeUnit.DAYS.toMillis(100));
            }
            session.commit();
        }
    }

    /** Describes each message of a queue, and leaves it there. */
    public static List<String> describe(ConnectionFactory factory, String queue) throws JMSException {
        try (Connection connection = factory.createConnection()) {
            connection.start();
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            List<String> descriptions = new ArrayList<>();
            for (Enumeration<?> all =
                            session.createBrowser(session.createQueue(queue)).getEnumeration();
                    all.hasMoreElements(); ) {
                descriptions.add(describe((Message) all.nextElement()));
            }
            return descriptions;
        }
    }

    private static String describe(Message message) throws JMSException {
        Map<String, String> properties = new TreeMap<>();
        for (String name : names(message.getPropertyNames())) {
            if (!name.matches("JMSX.*|_AMQ_LARGE_.*")) {
                properties.put(name, value(message.getObjectProperty(name)));
            }
        }
        String group = message.getStringProperty("JMSXGroupID");
        Destination replyTo = message.getJMSReplyTo();
        return Arrays.asList(
                        body(message),
                        properties,
                        message.getJMSMessageID(),
                        message.getJMSTimestamp(),
                        message.getJMSExpiration(),
                        message.getJMSPriority(),
                        message.getJMSCorrelationID(),
                        message.getJMSType(),
                        group == null ? null : group + message.getIntProperty("JMSXGroupSeq"),
                        replyTo instanceof Queue queue ? queue.getQueueName() : null,
                        replyTo instanceof Topic topic ? topic.getTopicName() : null)
                .toString();
    }

    private static String body(Message message) throws JMSException {
        if (message instanceof TextMessage text) {
            return "text " + value(text.getText());
        } else if (message instanceof ObjectMessage object) {
            return "object " + value(object.getObject());
        } else if (message instanceof BytesMessage bytes) {
            byte[] body = new byte[(int) bytes.getBodyLength()];
            bytes.readBytes(body);
            return "bytes " + value(body);
        } else if (message instanceof MapMessage map) {
            Map<String, String> entries = new TreeMap<>();
            for (String name : names(map.getMapNames())) {
                entries.put(name, value(map.getObject(name)));
            }
            return "map " + entries;
        } else if (message instanceof StreamMessage stream) {
            List<String> values = new ArrayList<>();
            try {
                while (true) {
                    values.add(value(stream.readObject()));
                }
            } catch (MessageEOFException end) {
                return "stream " + values;
            }
        }
        return "plain";
    }

    private static List<String> names(Enumeration<?> names) {
        return Collections.list(names).stream().map(String::valueOf).toList();
    }

    private static String value(Object value) {
        if (value == null) {
            return "null";
        }
        String text = value instanceof byte[] bytes ? Arrays.toString(bytes) : value.toString();
        return value.getClass().getSimpleName() + ":"
                + (text.length() < 100 ? text : UUID.nameUUIDFromBytes(text.getBytes(UTF_8)));
    }
}
