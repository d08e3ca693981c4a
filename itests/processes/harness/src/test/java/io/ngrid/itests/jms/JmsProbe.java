package io.ngrid.itests.jms;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import java.io.File;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** An application of {@code jakarta.jms}. Its methods are shell commands, and return what they have observed. */
@Component(
        service = JmsProbe.class,
        immediate = true,
        property = {
            "osgi.command.scope=probe",
            "osgi.command.function=send",
            "osgi.command.function=request",
            "osgi.command.function=reuse",
            "osgi.command.function=identify",
            "osgi.command.function=abandon",
            "osgi.command.function=contexts",
            "osgi.command.function=poison",
            "osgi.command.function=fail",
            "osgi.command.function=objects",
            "osgi.command.function=listen",
            "osgi.command.function=heard"
        })
public final class JmsProbe {
    private static final long WAIT_MILLIS = 120_000;

    /** Static, so that it outlives a replacement of the factory. */
    private static final BlockingQueue<String> HEARD = new LinkedBlockingQueue<>();

    private final ConnectionFactory factory;

    @Activate
    public JmsProbe(@Reference(target = "(osgi.jndi.service.name=jms/ngrid-jakarta)") ConnectionFactory factory) {
        this.factory = factory;
    }

    public String send(String queue, String text) {
        return send(queue, text, null, null);
    }

    /** Not persistent, so a refusal shows that the send has waited for its answer. */
    public String send(String queue, String text, String user, String password) {
        try (JMSContext jms = factory.createContext(user, password)) {
            jms.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT).send(jms.createQueue(queue), text);
            return "sent";
        } catch (JMSRuntimeException e) {
            return e.toString();
        }
    }

    public String request(String queue, String text) {
        try (JMSContext jms = factory.createContext()) {
            TemporaryQueue replies = jms.createTemporaryQueue();
            jms.createProducer().setJMSReplyTo(replies).send(jms.createQueue(queue), text);
            return jms.createConsumer(replies).receiveBody(String.class, WAIT_MILLIS);
        }
    }

    /** The generated client ID identifies the real connection. */
    public String reuse() throws JMSException {
        String first;
        try (Connection connection = factory.createConnection()) {
            connection.setExceptionListener(e -> {});
            connection.start();
            first = connection.getClientID();
        }
        try (Connection second = factory.createConnection();
                Connection third = factory.createConnection()) {
            Session session = second.createSession();
            Queue queue = session.createQueue("reuse");
            session.createProducer(queue).send(session.createMessage());
            MessageConsumer consumer = session.createConsumer(queue);
            third.start();
            boolean stopped = consumer.receiveNoWait() == null;
            second.start();
            return "reused=" + first.equals(second.getClientID()) + " shared=" + first.equals(third.getClientID())
                    + " listener=" + second.getExceptionListener() + " stopped=" + stopped + " started="
                    + (consumer.receive(WAIT_MILLIS) != null);
        }
    }

    /** Takes a client ID on a pooled connection twice in a row, and returns the results. */
    public String identify(String clientId) {
        List<String> results = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            try (Connection connection = factory.createConnection()) {
                connection.setClientID(clientId);
                Session session = connection.createSession();
                session.createDurableConsumer(session.createTopic("news"), "all");
                results.add(connection.getClientID());
            } catch (JMSException e) {
                results.add(e.toString());
            }
        }
        return results.toString();
    }

    /** Closes a session without acknowledging its message, and receives in the next session. */
    public String abandon() throws JMSException {
        send("abandoned", "kept");
        try (Connection connection = factory.createConnection()) {
            connection.start();
            List<String> received = new ArrayList<>();
            for (int i = 0; i < 2; i++) {
                try (Session session = connection.createSession(Session.CLIENT_ACKNOWLEDGE)) {
                    Message message = session.createConsumer(session.createQueue("abandoned"))
                            .receive(WAIT_MILLIS);
                    received.add(message.getBody(String.class) + " " + message.getJMSRedelivered());
                }
            }
            return received.toString();
        }
    }

    /** The second context outlives the first, and receives what that has not acknowledged. */
    public String contexts() {
        send("contexts", "one");
        send("contexts", "two");
        JMSContext first = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE);
        first.setClientID("shared");
        try (JMSContext second = first.createContext(JMSContext.AUTO_ACKNOWLEDGE)) {
            Queue queue = first.createQueue("contexts");
            String received = first.createConsumer(queue).receiveBody(String.class, WAIT_MILLIS);
            first.acknowledge();
            first.close();
            return "id=" + second.getClientID() + " received=" + received + " next="
                    + second.createConsumer(queue).receiveBody(String.class, WAIT_MILLIS);
        }
    }

    /** Recovers a message three times, and returns its delivery counts. */
    public String poison() throws JMSException {
        send("poison", "bad");
        try (JMSContext jms = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
            var consumer = jms.createConsumer(jms.createQueue("poison"));
            List<Integer> counts = new ArrayList<>();
            while (counts.size() < 3) {
                counts.add(consumer.receive(WAIT_MILLIS).getIntProperty("JMSXDeliveryCount"));
                jms.recover();
            }
            return counts.toString();
        }
    }

    /** Returns the first delivery counts that a listener sees which always throws. */
    public String fail() throws InterruptedException {
        send("failing", "bad");
        BlockingQueue<Integer> counts = new ArrayBlockingQueue<>(3);
        try (JMSContext jms = factory.createContext()) {
            jms.createConsumer(jms.createQueue("failing")).setMessageListener(message -> {
                try {
                    var _ = counts.offer(message.getIntProperty("JMSXDeliveryCount"));
                } catch (JMSException e) {
                    throw new IllegalStateException(e);
                }
                throw new IllegalStateException("the listener fails");
            });
            List<Integer> seen = new ArrayList<>();
            while (seen.size() < 3) {
                seen.add(counts.poll(WAIT_MILLIS, TimeUnit.MILLISECONDS));
            }
            return seen.toString();
        }
    }

    /** Sends an object of a package that is not allowed, and one of this bundle. Reads the queue, and then its dead letters. */
    public String objects() throws JMSException {
        try (JMSContext jms = factory.createContext()) {
            Queue queue = jms.createQueue("objects");
            jms.createProducer().send(queue, new File("book")).send(queue, new Parcel("book"));
            List<Object> received = new ArrayList<>();
            for (Queue source : List.of(queue, jms.createQueue("objects.dlq"))) {
                try (var consumer = jms.createConsumer(source)) {
                    received.add(consumer.receive(WAIT_MILLIS).getBody(Serializable.class));
                } catch (JMSException e) {
                    received.add(e.getMessage());
                }
            }
            return received.toString();
        }
    }

    /** Opens a connection that this bundle never closes. */
    public String listen(String clientId, String queue) throws JMSException {
        Connection connection = factory.createConnection();
        connection.setExceptionListener(e -> HEARD.add(e.getMessage()));
        connection.setClientID(clientId);
        Session session = connection.createSession();
        session.createConsumer(session.createQueue(queue)).setMessageListener(JmsProbe::hear);
        connection.start();
        return "listening";
    }

    private static void hear(Message message) {
        try {
            HEARD.add(message.getBody(String.class));
        } catch (JMSException e) {
            HEARD.add(e.toString());
        }
    }

    /** The next message or exception of the connections of {@link #listen}. */
    public String heard() throws InterruptedException {
        return String.valueOf(HEARD.poll(WAIT_MILLIS, TimeUnit.MILLISECONDS));
    }
}
