package io.ngrid.itests.amqp;

import static io.ngrid.itests.amqp.Application.END;
import static io.ngrid.itests.amqp.Application.outcome;
import static io.ngrid.itests.amqp.Application.text;
import static io.ngrid.itests.amqp.Scenario.differs;
import static io.ngrid.itests.amqp.Scenario.same;

import io.ngrid.testkit.Timeouts;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import java.util.List;
import java.util.Map;
import org.apache.activemq.ActiveMQSession;

/** Applications that rely on names and properties with a meaning in ActiveMQ. */
final class ConventionScenarios {
    static final List<Scenario> ALL = List.of(
            same("virtual topic", "[a, b, a, b]", ConventionScenarios::virtualTopic),
            same("virtual topic with a selector", "[us, eu]", ConventionScenarios::virtualTopicSelector),
            same("scheduled delay", "[now, soon]", ConventionScenarios::delay),
            same("scheduled delay on a topic", "[now, soon]", ConventionScenarios::delayOnTopic),
            differs(
                    "virtual topics",
                    "destination",
                    "queue Consumer.billing.VirtualTopic.NAME",
                    "topic VirtualTopic.NAME",
                    ConventionScenarios::destination),
            same("end of a group", "[a, b, -1]", ConventionScenarios::endOfGroup),
            refused(
                    "`INDIVIDUAL_ACKNOWLEDGE`",
                    "session",
                    app -> outcome(() -> app.session(ActiveMQSession.INDIVIDUAL_ACKNOWLEDGE))),
            same("dots and hyphens in property names", "[1, 2]", ConventionScenarios::propertyNames),
            same("slash in a name", "a", app -> roundTrip(app, app.name + "/eu", app.name + "/eu")),
            same("prefix on both sides", "a", app -> roundTrip(app, "queue://" + app.name, "queue://" + app.name)),
            refused("repeating schedules", "cron", app -> schedule(app, Map.of("AMQ_SCHEDULED_CRON", "0 0 1 1 *"))),
            refused(
                    "repeating schedules",
                    "period",
                    app -> schedule(app, Map.of("AMQ_SCHEDULED_PERIOD", 1000L, "AMQ_SCHEDULED_REPEAT", 1))),
            refused("wildcards, composite destinations", "wildcard", app -> consume(app, app.name + ".>", null)),
            refused(
                    "wildcards, composite destinations",
                    "composite",
                    app -> outcome(() -> app.send(app.name + ".a," + app.name + ".b", "a"))),
            refused(
                    "destination options",
                    "exclusive",
                    app -> consume(app, app.name + "?consumer.exclusive=true", null)),
            refused("XPath selectors", "consumer", app -> consume(app, app.name, "XPATH '/order'")),
            differs("advisories", "new consumer", "advisory", END, ConventionScenarios::advisory));

    private ConventionScenarios() {}

    private static Scenario refused(String row, String name, Scenario.Steps steps) {
        return differs(row, name, "accepted", "refused", steps);
    }

    private static Object consume(Application app, String queue, String selector) throws Exception {
        Session session = app.session(Session.AUTO_ACKNOWLEDGE);
        return outcome(() ->
                session.createConsumer(session.createQueue(queue), selector).close());
    }

    private static Object schedule(Application app, Map<String, ?> properties) throws Exception {
        return outcome(() -> app.send(app.name, "a", properties));
    }

    private static Object roundTrip(Application app, String to, String from) throws JMSException {
        app.send(to, "a");
        return text(app.queues.receive(from));
    }

    /** Each queue gets every message, also while it has no consumer. */
    private static Object virtualTopic(Application app) throws Exception {
        String topic = "VirtualTopic." + app.name;
        List<String> queues = List.of("Consumer.billing." + topic, "Consumer.shipping." + topic);
        for (String queue : queues) {
            consume(app, queue, null);
        }
        app.topics.convertAndSend(topic, "a");
        app.topics.convertAndSend(topic, "b");
        for (String queue : queues) {
            app.note(text(app.queues.receive(queue)));
            app.note(text(app.queues.receive(queue)));
        }
        return app.events(4);
    }

    /** The queue also keeps what its first consumer does not select. */
    private static Object virtualTopicSelector(Application app) throws Exception {
        String topic = "VirtualTopic." + app.name;
        String queue = "Consumer.billing." + topic;
        consume(app, queue, "JMSType = 'us'");
        for (String region : List.of("eu", "us")) {
            app.topics.convertAndSend(topic, region, message -> {
                message.setJMSType(region);
                return message;
            });
        }
        return List.of(text(app.queues.receiveSelected(queue, "JMSType = 'us'")), text(app.queues.receive(queue)));
    }

    private static Object delay(Application app) throws JMSException {
        app.send(app.name, "tomorrow", Map.of("AMQ_SCHEDULED_DELAY", 86_400_000L));
        app.send(app.name, "now");
        String first = text(app.queues.receive(app.name));
        app.send(app.name, "soon", Map.of("AMQ_SCHEDULED_DELAY", 1000L));
        return List.of(first, text(app.queues.receive(app.name)));
    }

    private static Object delayOnTopic(Application app) throws Exception {
        app.listen(
                app.name, container -> container.setPubSubDomain(true), (message, session) -> app.note(text(message)));
        publishDelayed(app, "tomorrow", 86_400_000);
        app.topics.convertAndSend(app.name, "now");
        publishDelayed(app, "soon", 1000);
        return app.events(2);
    }

    private static void publishDelayed(Application app, String text, long delayMillis) {
        app.topics.convertAndSend(app.name, text, message -> {
            message.setLongProperty("AMQ_SCHEDULED_DELAY", delayMillis);
            return message;
        });
    }

    private static Object destination(Application app) throws Exception {
        String topic = "VirtualTopic." + app.name;
        consume(app, "Consumer.billing." + topic, null);
        app.topics.convertAndSend(topic, "a");
        Destination destination =
                app.queues.receive("Consumer.billing." + topic).getJMSDestination();
        return (destination instanceof Queue queue
                        ? "queue " + queue.getQueueName()
                        : "topic " + ((Topic) destination).getTopicName())
                .replace(app.name, "NAME");
    }

    private static Object endOfGroup(Application app) throws JMSException {
        app.send(app.name, "a", Map.of("JMSXGroupID", "group"));
        app.send(app.name, "b", Map.of("JMSXGroupID", "group", "JMSXGroupSeq", -1));
        Message first = app.queues.receive(app.name);
        Message last = app.queues.receive(app.name);
        return List.of(text(first), text(last), last.getIntProperty("JMSXGroupSeq"));
    }

    private static Object propertyNames(Application app) throws JMSException {
        app.send(app.name, "a", Map.of("order.id", 1, "trace-id", 2));
        Message message = app.queues.receive(app.name);
        return List.of(message.getObjectProperty("order.id"), message.getObjectProperty("trace-id"));
    }

    private static Object advisory(Application app) throws Exception {
        String topic = "ActiveMQ.Advisory.Consumer.Queue." + app.name;
        Session session = app.session(Session.AUTO_ACKNOWLEDGE);
        MessageConsumer advisories = session.createConsumer(session.createTopic(topic));
        consume(app, app.name, null);
        app.topics.convertAndSend(topic, END);
        return advisories.receive(Timeouts.HANG.toMillis()) instanceof TextMessage text ? text.getText() : "advisory";
    }
}
