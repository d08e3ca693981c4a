package io.ngrid.itests.amqp;

import static io.ngrid.itests.amqp.Application.END;
import static io.ngrid.itests.amqp.Application.text;
import static io.ngrid.itests.amqp.Scenario.differs;
import static io.ngrid.itests.amqp.Scenario.same;
import static io.ngrid.itests.amqp.SpringScenarios.mode;
import static jakarta.jms.Session.AUTO_ACKNOWLEDGE;
import static jakarta.jms.Session.CLIENT_ACKNOWLEDGE;
import static jakarta.jms.Session.SESSION_TRANSACTED;

import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.util.List;

/** Spring applications whose listeners throw. The queues {@code quick.*} have a short backoff, because the default takes five minutes. */
final class FailureScenarios {
    static final List<Scenario> ALL = List.of(
            same("failure with automatic acknowledgement", "[a 1]", app -> failingTwice(app, AUTO_ACKNOWLEDGE)),
            same(
                    "failure with client acknowledgement",
                    "[a 1, a 2 again, a 3 again]",
                    app -> failingTwice(app, CLIENT_ACKNOWLEDGE)),
            same(
                    "failure in a transaction",
                    "[a 1, a 2 again, a 3 again]",
                    app -> failingTwice(app, SESSION_TRANSACTED)),
            same("failure of a plain listener", "[a 1, a 2 again]", FailureScenarios::plainListener),
            same("failure of a topic's listener", "[a 1, a 2 again]", FailureScenarios::subscriber),
            same("dead letter of a virtual topic", "a", FailureScenarios::virtualTopic),
            same("sends of a failed transaction", "sent by a 2 again", FailureScenarios::discardedSends),
            differs("redelivery", "transacted", "7", "20", app -> deliveries(app, "quick.", SESSION_TRANSACTED)),
            differs("redelivery", "recovered", "7", "20", app -> deliveries(app, "quick.", CLIENT_ACKNOWLEDGE)),
            same("redelivery with the policy", "7", app -> deliveries(app, "policy.", SESSION_TRANSACTED)),
            differs("order after failures", "default", "after a", "before a", app -> order(app, app.name)),
            same("order after failures with the policy", "after a", app -> order(app, "policy." + app.name)),
            differs(
                    "dead letters",
                    "queue and cause",
                    "[ActiveMQ.DLQ, true]",
                    "[QUEUE.dlq, false]",
                    FailureScenarios::deadLetter),
            differs("dead letters", "non-persistent", END, "a", FailureScenarios::nonPersistent));

    private FailureScenarios() {}

    private static int count(Message message) throws JMSException {
        return message.getIntProperty("JMSXDeliveryCount");
    }

    private static String describe(Message message) throws JMSException {
        return text(message) + " " + count(message) + (message.getJMSRedelivered() ? " again" : "");
    }

    private static void failIf(boolean condition) {
        if (condition) {
            throw new IllegalStateException("planned failure");
        }
    }

    private static Object failingTwice(Application app, int mode) throws Exception {
        app.send(app.name, "a", END);
        app.listen(app.name, mode(mode), (message, session) -> {
            app.note(text(message).equals(END) ? END : describe(message));
            failIf(!text(message).equals(END) && count(message) <= 2);
        });
        return app.eventsUntilEnd();
    }

    private static Object plainListener(Application app) throws Exception {
        app.send(app.name, "a");
        Session session = app.session(AUTO_ACKNOWLEDGE);
        session.createConsumer(session.createQueue(app.name)).setMessageListener(message -> {
            try {
                app.note(describe(message));
                failIf(count(message) == 1);
            } catch (JMSException e) {
                app.note(e);
            }
        });
        return app.events(2);
    }

    private static Object discardedSends(Application app) throws Exception {
        String results = app.name + ".results";
        app.send(app.name, "a");
        app.listen(app.name, mode(SESSION_TRANSACTED), (message, session) -> {
            session.createProducer(session.createQueue(results))
                    .send(session.createTextMessage("sent by " + describe(message)));
            failIf(count(message) == 1);
        });
        return text(app.queues.receive(results));
    }

    private static Message poison(Application app, String queue, int mode) throws Exception {
        app.sendTraceable(queue, "a");
        app.listen(queue, mode(mode), (message, session) -> {
            app.note(text(message));
            failIf(true);
        });
        return app.deadLetter(queue);
    }

    private static Object deliveries(Application app, String prefix, int mode) throws Exception {
        text(poison(app, prefix + app.name, mode));
        return app.pendingEvents();
    }

    private static Object deadLetter(Application app) throws Exception {
        String queue = "quick." + app.name;
        Message dead = poison(app, queue, SESSION_TRANSACTED);
        return List.of(
                app.deadLetterQueue(queue).replace(queue, "QUEUE"), dead.propertyExists("dlqDeliveryFailureCause"));
    }

    /** Reports whether the second message is handled before or after the first has become a dead letter. */
    private static Object order(Application app, String queue) throws Exception {
        app.sendTraceable(queue, "a");
        app.send(queue, "b");
        app.listen(queue, mode(SESSION_TRANSACTED), (message, session) -> {
            failIf(text(message).equals("a"));
            session.commit(); // waits until the broker has processed everything before it
            app.note(END);
        });
        app.eventsUntilEnd();
        return app.deadLetterOrEnd(queue).equals(END) ? "before a" : "after a";
    }

    private static Object subscriber(Application app) throws Exception {
        app.listen(
                app.name,
                mode(SESSION_TRANSACTED).andThen(container -> container.setPubSubDomain(true)),
                (message, session) -> {
                    app.note(describe(message));
                    failIf(count(message) == 1);
                });
        app.topics.convertAndSend(app.name, "a");
        return app.events(2);
    }

    private static Object virtualTopic(Application app) throws Exception {
        String topic = "VirtualTopic." + app.name;
        String queue = "Consumer.quick." + topic;
        app.listen(queue, mode(SESSION_TRANSACTED), (message, session) -> failIf(true));
        app.topics.convertAndSend(topic, "a", message -> {
            message.setJMSCorrelationID(app.name);
            return message;
        });
        return text(app.deadLetter(queue));
    }

    /** The second message is persistent, and fails after the first. */
    private static Object nonPersistent(Application app) throws Exception {
        String queue = "quick." + app.name;
        app.queues.setExplicitQosEnabled(true);
        app.queues.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        app.sendTraceable(queue, "a");
        app.queues.setExplicitQosEnabled(false);
        app.listen(queue, mode(SESSION_TRANSACTED), (message, session) -> {
            app.note(text(message));
            failIf(true);
        });
        app.events(1);
        app.sendTraceable(queue, END);
        return text(app.deadLetter(queue));
    }
}
