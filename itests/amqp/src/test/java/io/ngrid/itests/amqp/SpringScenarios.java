package io.ngrid.itests.amqp;

import static io.ngrid.itests.amqp.Application.END;
import static io.ngrid.itests.amqp.Application.outcome;
import static io.ngrid.itests.amqp.Application.text;
import static io.ngrid.itests.amqp.Scenario.differs;
import static io.ngrid.itests.amqp.Scenario.same;
import static org.awaitility.Awaitility.await;

import io.ngrid.testkit.Timeouts;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.transaction.support.TransactionTemplate;

/** Applications that use Spring's template and listener containers, and whose handlers succeed. */
final class SpringScenarios {
    static final List<Scenario> ALL = List.of(
            same("text, bytes, map and object", "[text, [1, 2], {count=3}, 4]", SpringScenarios::bodies),
            same("headers and properties", "[id, type, replies, 7, 1.5, true, 7]", SpringScenarios::headers),
            same("browsing", "[a, b, a]", SpringScenarios::browsing),
            same("automatic acknowledgement", "[a, b]", app -> listening(app, Session.AUTO_ACKNOWLEDGE)),
            same("client acknowledgement", "[a, b]", app -> listening(app, Session.CLIENT_ACKNOWLEDGE)),
            same("transacted listener", "[a, b]", app -> listening(app, Session.SESSION_TRANSACTED)),
            same("request and reply", "re: question", SpringScenarios::requestAndReply),
            same("topic with two listeners", "[news, news]", SpringScenarios::fanOut),
            same("durable subscription", "[while away]", SpringScenarios::durable),
            same("client ID in use", "refused", SpringScenarios::clientIdInUse),
            same("order in groups", "{a=[0, 2, 4, 6], b=[1, 3, 5, 7]}", SpringScenarios::orderInGroups),
            same("selector", "5", app -> selecting(app, "n BETWEEN 2 AND 9 AND JMSPriority = 4", 1, 10, 5)),
            same("selector with LIKE", "eu-1", app -> selecting(app, "n LIKE 'eu%'", "us-1", "eu-1")),
            same("selector that compares a string with a number", "2", app -> selecting(app, "n > 1", "5", 2)),
            same("selector on a missing property", "2", app -> selecting(app, "n <> 1", null, 2)),
            same("negated selector on a missing property", "2", app -> selecting(app, "NOT (n = 1)", null, 2)),
            same("selector with NOT IN on a missing property", "b", app -> selecting(app, "n NOT IN ('a')", null, "b")),
            same("selector for unequal types", "5", app -> selecting(app, "n <> 1", "5", 2)),
            differs("priorities", "backlog", "[low, high]", "[high, low]", SpringScenarios::priorities),
            differs("groups", "next consumer", END, "second", SpringScenarios::groupOwner),
            differs("expired messages", "default", "expired", END, app -> expiry(app, app.name, 500)),
            same("expired messages with the policy", "expired", app -> expiry(app, "policy." + app.name, 500)),
            same("expired on arrival with the policy", "expired", app -> expiry(app, "policy." + app.name, 1)),
            same("reply that is selected by the request's ID", "re", SpringScenarios::selectedReply),
            same("cached sessions and a transaction manager", "committed", SpringScenarios::transactionManager),
            same("many properties and a long one", "[199, 100000]", SpringScenarios::manyProperties),
            same("no text, and an empty one", "[null, ]", SpringScenarios::emptyTexts),
            differs("size", "message", "accepted", "refused", app -> outcome(() -> app.send(app.name, mebibytes(9)))),
            differs("size", "transaction", "accepted", "refused", SpringScenarios::largeTransaction),
            differs("login", "no user", "accepted", "refused", SpringScenarios::anonymous),
            differs(
                    "nested maps and lists",
                    "in a map message",
                    "accepted",
                    "refused",
                    app -> outcome(() -> app.queues.convertAndSend(app.name, Map.of("items", List.of("a"))))),
            differs(
                    "nested maps and lists",
                    "in a property",
                    "accepted",
                    "refused",
                    app -> outcome(() -> app.send(app.name, "a", Map.of("items", List.of("a"))))),
            differs("`ObjectMessage`", "untrusted class", "[refused]", "[]", SpringScenarios::untrusted));

    private SpringScenarios() {}

    static Consumer<DefaultMessageListenerContainer> mode(int mode) {
        return container -> {
            container.setSessionTransacted(mode == Session.SESSION_TRANSACTED);
            container.setSessionAcknowledgeMode(mode);
        };
    }

    private static Object bodies(Application app) {
        List<Object> received = new ArrayList<>();
        for (Object body : List.of("text", new byte[] {1, 2}, Map.of("count", 3), 4L)) {
            app.queues.convertAndSend(app.name, body);
            Object copy = app.queues.receiveAndConvert(app.name);
            received.add(copy instanceof byte[] bytes ? Arrays.toString(bytes) : copy);
        }
        return received;
    }

    private static Object headers(Application app) throws JMSException {
        app.queues.send(app.name, session -> {
            Message message = session.createMessage();
            message.setJMSCorrelationID("id");
            message.setJMSType("type");
            message.setJMSReplyTo(session.createQueue("replies"));
            message.setIntProperty("int", 7);
            message.setDoubleProperty("double", 1.5);
            message.setBooleanProperty("flag", true);
            return message;
        });
        Message message = app.queues.receive(app.name);
        return List.of(
                message.getJMSCorrelationID(),
                message.getJMSType(),
                ((Queue) message.getJMSReplyTo()).getQueueName(),
                message.getIntProperty("int"),
                message.getObjectProperty("double"),
                message.getBooleanProperty("flag"),
                message.getStringProperty("int"));
    }

    private static Object browsing(Application app) throws JMSException {
        app.send(app.name, "a", "b");
        List<String> seen = new ArrayList<>();
        app.queues.browse(app.name, (session, browser) -> {
            for (Enumeration<?> messages = browser.getEnumeration(); messages.hasMoreElements(); ) {
                seen.add(text((Message) messages.nextElement()));
            }
            return seen;
        });
        seen.add(text(app.queues.receive(app.name)));
        return seen;
    }

    private static Object listening(Application app, int mode) throws Exception {
        app.listen(app.name, mode(mode), (message, session) -> app.note(text(message)));
        app.send(app.name, "a", "b", END);
        return app.eventsUntilEnd();
    }

    private static Object requestAndReply(Application app) throws Exception {
        app.listen(
                app.name,
                container -> {},
                (request, session) -> session.createProducer(request.getJMSReplyTo())
                        .send(session.createTextMessage("re: " + text(request))));
        return text(app.queues.sendAndReceive(app.name, session -> session.createTextMessage("question")));
    }

    private static Object selectedReply(Application app) throws Exception {
        String replies = app.name + ".replies";
        app.listen(
                app.name,
                container -> {},
                (request, session) -> app.queues.convertAndSend(replies, "re", reply -> {
                    reply.setJMSCorrelationID(request.getJMSMessageID());
                    return reply;
                }));
        app.send(replies, "for another requester");
        Session session = app.session(Session.AUTO_ACKNOWLEDGE);
        Message request = session.createMessage();
        session.createProducer(session.createQueue(app.name)).send(request);
        return text(app.queues.receiveSelected(replies, "JMSCorrelationID = '" + request.getJMSMessageID() + "'"));
    }

    private static Object transactionManager(Application app) {
        CachingConnectionFactory cached = new CachingConnectionFactory(app.factory());
        try {
            app.queues.setConnectionFactory(cached);
            TransactionTemplate transactions = new TransactionTemplate(new JmsTransactionManager(cached));
            transactions.executeWithoutResult(transaction -> {
                app.send(app.name, "rolled back");
                transaction.setRollbackOnly();
            });
            transactions.executeWithoutResult(transaction -> app.send(app.name, "committed"));
            return app.queues.receiveAndConvert(app.name);
        } finally {
            cached.destroy();
        }
    }

    private static Object manyProperties(Application app) throws JMSException {
        Map<String, Object> properties = new HashMap<>(Map.of("trace", "x".repeat(100_000)));
        for (int i = 0; i < 200; i++) {
            properties.put("p" + i, i);
        }
        app.send(app.name, "a", properties);
        Message message = app.queues.receive(app.name);
        return List.of(
                message.getIntProperty("p199"),
                message.getStringProperty("trace").length());
    }

    private static Object emptyTexts(Application app) throws JMSException {
        app.queues.send(app.name, Session::createTextMessage);
        app.send(app.name, "");
        return Arrays.asList(text(app.queues.receive(app.name)), text(app.queues.receive(app.name)));
    }

    private static Object fanOut(Application app) throws Exception {
        app.topics.convertAndSend(app.name, "too early");
        for (int i = 0; i < 2; i++) {
            app.listen(
                    app.name,
                    container -> container.setPubSubDomain(true),
                    (message, session) -> app.note(text(message)));
        }
        app.topics.convertAndSend(app.name, "news");
        return app.events(2);
    }

    private static Object durable(Application app) throws Exception {
        Consumer<DefaultMessageListenerContainer> durable = container -> {
            container.setPubSubDomain(true);
            container.setClientId(app.name);
            container.setDurableSubscriptionName("audit");
        };
        app.listen(app.name, durable, (message, session) -> {}).shutdown();
        app.topics.convertAndSend(app.name, "while away");
        app.listen(app.name, durable, (message, session) -> app.note(text(message)));
        return app.events(1);
    }

    private static Object clientIdInUse(Application app) throws Exception {
        try (Connection first = app.factory().createConnection();
                Connection second = app.factory().createConnection()) {
            first.setClientID(app.name);
            return outcome(() -> second.setClientID(app.name));
        }
    }

    private static Object orderInGroups(Application app) throws Exception {
        app.listen(
                app.name,
                container -> container.setConcurrency("3-3"),
                (message, session) -> app.note(message.getStringProperty("JMSXGroupID") + text(message)));
        for (int i = 0; i < 8; i++) {
            app.send(app.name, "" + i, Map.of("JMSXGroupID", i % 2 == 0 ? "a" : "b"));
        }
        return app.events(8).stream()
                .collect(Collectors.groupingBy(
                        event -> event.substring(0, 1),
                        Collectors.mapping(event -> event.substring(1), Collectors.toList())));
    }

    /** Sends a message for each value of the property {@code n}, and returns the first that matches. */
    private static Object selecting(Application app, String selector, Object... values) throws JMSException {
        for (Object value : values) {
            app.send(app.name, String.valueOf(value), value == null ? Map.of() : Map.of("n", value));
        }
        return text(app.queues.receiveSelected(app.name, selector));
    }

    private static Object priorities(Application app) throws Exception {
        app.queues.setExplicitQosEnabled(true);
        app.queues.setPriority(1);
        app.send(app.name, "low");
        app.queues.setPriority(9);
        app.send(app.name, "high");
        app.listen(app.name, container -> {}, (message, session) -> app.note(text(message)));
        return app.events(2);
    }

    /** The first consumer stays open. The selectors ensure that only the other one can take the group's second message. */
    private static Object groupOwner(Application app) throws JMSException {
        Session session = app.session(Session.SESSION_TRANSACTED);
        MessageConsumer owner = session.createConsumer(session.createQueue(app.name), "n = 1");
        app.send(app.name, "first", Map.of("JMSXGroupID", "group", "n", 1));
        text(owner.receive(Timeouts.HANG.toMillis()));
        session.commit();
        app.send(app.name, "second", Map.of("JMSXGroupID", "group", "n", 2));
        app.send(app.name, END, Map.of("n", 2));
        return text(app.queues.receiveSelected(app.name, "n = 2"));
    }

    private static Object expiry(Application app, String queue, long timeToLiveMillis) throws JMSException {
        app.queues.setExplicitQosEnabled(true);
        app.queues.setTimeToLive(timeToLiveMillis);
        app.sendTraceable(queue, "expired");
        long expiration = System.currentTimeMillis() + timeToLiveMillis;
        await().until(() -> System.currentTimeMillis() > expiration);
        app.queues.setExplicitQosEnabled(false);
        app.send(queue, END);
        return text(app.queues.receive(queue)).equals(END) ? app.deadLetterOrEnd(queue) : "delivered";
    }

    private static String mebibytes(int count) {
        return "x".repeat(count << 20);
    }

    private static Object largeTransaction(Application app) throws Exception {
        Session session = app.session(Session.SESSION_TRANSACTED);
        return outcome(() -> {
            for (int i = 0; i < 9; i++) {
                session.createProducer(session.createQueue(app.name)).send(session.createTextMessage(mebibytes(1)));
            }
            session.commit();
        });
    }

    private static Object anonymous(Application app) throws Exception {
        return outcome(() -> {
            try (Connection connection = app.factory().createConnection(null, null)) {
                connection.start();
            }
        });
    }

    private record Order(int number) implements Serializable {}

    private static Object untrusted(Application app) throws Exception {
        app.queues.convertAndSend(app.name, new Order(1));
        app.queues.convertAndSend(app.name, 1L);
        app.listen(app.name, container -> {}, (message, session) -> {
            try {
                app.note(((ObjectMessage) message).getObject() instanceof Order ? "accepted" : END);
            } catch (JMSException e) {
                app.note("refused");
            }
        });
        return app.eventsUntilEnd();
    }
}
