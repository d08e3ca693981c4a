package io.ngrid.itests.amqp;

import io.ngrid.testkit.Timeouts;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.camel.CamelContext;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.impl.DefaultCamelContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jms.JmsException;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;

/**
 * What one run of a {@link Scenario} works with. Spring and Camel have their default settings. To show that a message does not arrive, a
 * scenario sends {@link #END} after it.
 */
final class Application implements AutoCloseable {
    static final String END = "end";

    /** @param deadLetters the queue in which the broker puts the dead letters of a queue */
    record Broker(ConnectionFactory factory, UnaryOperator<String> deadLetters) {}

    interface Action {
        void run() throws Exception;
    }

    /** Unique for the scenario. Use it for queues and topics, or as a part of their names. */
    final String name;

    final JmsTemplate queues;
    final JmsTemplate topics;

    private final Broker broker;
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    Application(Broker broker, String name) {
        this.broker = broker;
        this.name = name;
        queues = template();
        topics = template();
        topics.setPubSubDomain(true);
    }

    private JmsTemplate template() {
        JmsTemplate template = new JmsTemplate(factory());
        template.setReceiveTimeout(Timeouts.HANG.toMillis());
        return template;
    }

    ConnectionFactory factory() {
        return broker.factory();
    }

    void send(String queue, String... texts) {
        for (String text : texts) {
            queues.convertAndSend(queue, text);
        }
    }

    void send(String queue, String text, Map<String, ?> properties) {
        queues.convertAndSend(queue, text, message -> {
            for (Map.Entry<String, ?> property : properties.entrySet()) {
                message.setObjectProperty(property.getKey(), property.getValue());
            }
            return message;
        });
    }

    /** The correlation ID identifies the scenario's dead letters in a shared queue. */
    void sendTraceable(String queue, String text) {
        queues.convertAndSend(queue, text, message -> {
            message.setJMSCorrelationID(name);
            return message;
        });
    }

    String deadLetterQueue(String queue) {
        return broker.deadLetters().apply(queue);
    }

    Message deadLetter(String queue) {
        return queues.receiveSelected(deadLetterQueue(queue), "JMSCorrelationID = '" + name + "'");
    }

    /** Returns the first dead letter, or {@link #END} if there is none now. */
    String deadLetterOrEnd(String queue) throws JMSException {
        sendTraceable(deadLetterQueue(queue), END);
        return text(deadLetter(queue));
    }

    Session session(int mode) throws JMSException {
        Connection connection = factory().createConnection();
        resources.push(connection);
        connection.start();
        return connection.createSession(mode == Session.SESSION_TRANSACTED, mode);
    }

    /** Starts a listener container, and waits until it has a consumer. */
    DefaultMessageListenerContainer listen(
            String destination,
            Consumer<DefaultMessageListenerContainer> settings,
            SessionAwareMessageListener<Message> listener)
            throws InterruptedException {
        CountDownLatch consuming = new CountDownLatch(1);
        DefaultMessageListenerContainer container = new DefaultMessageListenerContainer() {
            @Override
            protected Message receiveMessage(MessageConsumer consumer) throws JMSException {
                consuming.countDown();
                return super.receiveMessage(consumer);
            }
        };
        container.setConnectionFactory(factory());
        container.setDestinationName(destination);
        container.setMessageListener(listener);
        container.setErrorHandler(expected -> {});
        settings.accept(container);
        container.afterPropertiesSet();
        resources.push(container::shutdown);
        container.start();
        if (!consuming.await(Timeouts.HANG.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new AssertionError("no consumer on " + destination);
        }
        return container;
    }

    /** Starts routes whose component {@code activemq} uses the broker. */
    ProducerTemplate camel(LambdaRouteBuilder routes) throws Exception {
        CamelContext camel = new DefaultCamelContext();
        resources.push(camel);
        camel.addComponent("activemq", JmsComponent.jmsComponent(factory()));
        RouteBuilder.addRoutes(camel, routes);
        camel.start();
        return camel.createProducerTemplate();
    }

    void note(Object event) {
        events.add(String.valueOf(event));
    }

    /** Waits for the next events. */
    List<String> events(int count) throws InterruptedException {
        List<String> taken = new ArrayList<>();
        while (taken.size() < count) {
            taken.add(Objects.requireNonNull(
                    events.poll(Timeouts.HANG.toMillis(), TimeUnit.MILLISECONDS), "no event after " + taken));
        }
        return taken;
    }

    /** Waits for the event {@link #END}, and returns those before it. */
    List<String> eventsUntilEnd() throws InterruptedException {
        List<String> taken = new ArrayList<>();
        for (String event = events(1).get(0);
                !event.equals(END);
                event = events(1).get(0)) {
            taken.add(event);
        }
        return taken;
    }

    int pendingEvents() {
        return events.size();
    }

    static String text(Message message) throws JMSException {
        return ((TextMessage) message).getText();
    }

    static String outcome(Action action) throws Exception {
        try {
            action.run();
            return "accepted";
        } catch (JMSException | JmsException e) {
            System.out.println("refused: " + NestedExceptionUtils.getMostSpecificCause(e));
            return "refused";
        }
    }

    @Override
    public void close() throws Exception {
        while (!resources.isEmpty()) {
            resources.pop().close();
        }
    }
}
