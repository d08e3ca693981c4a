package io.ngrid.jms.backlog;

import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TextMessage;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Asks a broker for its own count of a queue's messages. The result is empty if the broker refuses or ignores the request. */
final class Counts {
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** Selects the messages of Artemis's own JMS client, which Artemis has to convert for AMQP. */
    private static final String FROM_CORE_CLIENT = "__AMQ_CID IS NOT NULL";

    private static final Pattern OBJECT_OR_STREAM = Pattern.compile("\"type\\\\?\":[26][,}]");

    private static final Pattern TEXT = Pattern.compile("\\[\"(.+)\"]");
    private static final Pattern CREATES_DEAD_LETTER_QUEUE =
            Pattern.compile("autoCreateDeadLetterResources\\\\?\":true");

    /** A longer listing would burden the broker. */
    private static final int MAX_LISTED = 10_000;

    private Counts() {}

    /** Requires the statistics plugin. The request goes to a topic, so that a broker without the plugin does not store it. */
    static OptionalLong ofActiveMq(Connection connection, String queue) {
        String name = "queue://" + queue;
        try (Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE)) {
            Message reply = ask(
                    session, session.createTopic("ActiveMQ.Statistics.Destination." + name), session.createMessage());
            return reply != null
                            && Forwarded.withJmsType(reply, session) instanceof MapMessage statistics
                            && name.equals(statistics.getString("destinationName"))
                    ? OptionalLong.of(statistics.getLong("size"))
                    : OptionalLong.empty();
        } catch (JMSException refused) {
            return OptionalLong.empty();
        }
    }

    /** Reads an attribute of a queue. All requests to Artemis require the permission {@code manage}. */
    static OptionalLong ofArtemis(Connection connection, String queue, String attribute) {
        return number(askArtemis(connection, queue, "_AMQ_Attribute", attribute, "[]"));
    }

    static OptionalLong matchingInArtemis(Connection connection, String queue, String filter) {
        return number(askArtemis(connection, queue, "_AMQ_OperationName", "countMessages", "[\"" + filter + "\"]"));
    }

    /** Whether a queue may fail to keep its dead letters, and may have a message of a type whose conversion can fail. */
    static boolean artemisMayDiscard(Connection connection, String queue) {
        if (artemisKeepsDeadLetters(connection, queue)) {
            return false;
        }
        if (matchingInArtemis(connection, queue, FROM_CORE_CLIENT).orElse(Long.MAX_VALUE) > MAX_LISTED) {
            return true;
        }
        String listing = askArtemis(
                connection, queue, "_AMQ_OperationName", "listMessagesAsJSON", "[\"" + FROM_CORE_CLIENT + "\"]");
        return listing.isEmpty() || OBJECT_OR_STREAM.matcher(listing).find();
    }

    /** Artemis discards what it sends to a dead-letter address without a queue, unless it creates that queue. */
    private static boolean artemisKeepsDeadLetters(Connection connection, String queue) {
        Matcher letters = TEXT.matcher(askArtemis(connection, queue, "_AMQ_Attribute", "deadLetterAddress", "[]"));
        if (!letters.matches()) {
            return false;
        }
        String address = askArtemis(connection, queue, "_AMQ_Attribute", "address", "[]");
        return CREATES_DEAD_LETTER_QUEUE
                        .matcher(askResource(
                                connection, "broker", "_AMQ_OperationName", "getAddressSettingsAsJSON", address))
                        .find()
                || askResource(connection, "address." + letters.group(1), "_AMQ_Attribute", "queueNames", "[]")
                        .matches("\\[\\[\".+");
    }

    private static OptionalLong number(String reply) {
        return reply.matches("\\[\\d+]")
                ? OptionalLong.of(Long.parseLong(reply.replaceAll("\\D", "")))
                : OptionalLong.empty();
    }

    /** Returns the result as a JSON array, or an empty text if there is none. */
    private static String askArtemis(Connection connection, String queue, String kind, String name, String parameters) {
        return askResource(connection, "queue." + queue.replaceFirst(".*::", ""), kind, name, parameters);
    }

    private static String askResource(
            Connection connection, String resource, String kind, String name, String parameters) {
        try (Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE)) {
            Message request = session.createTextMessage(parameters);
            request.setStringProperty("_AMQ_ResourceName", resource);
            request.setStringProperty(kind, name);
            return ask(session, session.createQueue("activemq.management"), request) instanceof TextMessage reply
                            && reply.getBooleanProperty("_AMQ_OperationSucceeded")
                    ? Objects.requireNonNullElse(reply.getText(), "[]")
                    : "";
        } catch (JMSException refused) {
            return "";
        }
    }

    private static @Nullable Message ask(Session session, Destination address, Message request) throws JMSException {
        TemporaryQueue replies = session.createTemporaryQueue();
        request.setJMSReplyTo(replies);
        MessageConsumer consumer = session.createConsumer(replies);
        session.createProducer(address).send(request);
        return consumer.receive(PATIENCE.toMillis());
    }
}
