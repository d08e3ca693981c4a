package io.ngrid.itests.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program of docs/activemq.md moves messages that the brokers' own clients sent. It is killed before each of its two kinds of commit. */
@Tag("full")
class MoveBacklogTest {
    private static final int MESSAGES = 450;
    private static final int BATCH = 100;
    private static final byte[] BYTES = {1, 2, 3};
    private static final int PRIORITY = 7;
    private static final Duration TIME_TO_LIVE = Duration.ofDays(1);

    @TempDir
    static Path directory;

    private static Endpoints cluster;

    @BeforeAll
    static void start() {
        cluster = new Endpoints(directory);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void movesFromActiveMq() throws Exception {
        try (OldBroker broker = OldBroker.activeMq(directory.resolve("activemq"), "from.activemq")) {
            move(broker, "from.activemq");
        }
    }

    @Test
    void movesFromArtemis() throws Exception {
        try (OldBroker broker = OldBroker.artemis(directory.resolve("artemis"), "from.artemis")) {
            move(broker, "from.artemis");
        }
    }

    private static void move(OldBroker broker, String queue) throws Exception {
        cluster.node()
                .createQueue(QueueSettings.of(queue, "ngrid.amqp")
                        .with(DeliverySettings.UNSET.withDedupWindow(Duration.ofDays(1))));
        long[] expirations = fill(broker, queue);
        List<String> command = Example.java(Example.ACTIVEMQ, "MoveBacklog", queue);
        int ngridPort = Integer.parseInt(cluster.addresses().get(0).replaceAll(".*:", ""));

        try (CommitCutter cutter = new CommitCutter(broker.amqpPort(), 2)) {
            killAtCommit(cutter, new Program(queue, command, environment(cutter.port(), ngridPort)));
        }
        assertThat(moved(queue)).isEqualTo(2 * BATCH);
        await().until(broker.size(), size -> size == MESSAGES - BATCH);

        try (CommitCutter cutter = new CommitCutter(ngridPort, 2)) {
            killAtCommit(cutter, new Program(queue, command, environment(broker.amqpPort(), cutter.port())));
        }
        await().until(broker.size(), size -> size == MESSAGES - 2 * BATCH);

        try (Program program = new Program(queue, command, environment(broker.amqpPort(), ngridPort))) {
            assertThat(program.awaitSuccess()).contains("moved " + (MESSAGES - 2 * BATCH) + " messages");
        }
        await().until(broker.size(), size -> size == 0);
        assertThat(moved(queue)).isEqualTo(MESSAGES);
        verify(queue, expirations);
    }

    private static void killAtCommit(CommitCutter cutter, Program program) throws Exception {
        try (program) {
            program.awaitWhileRunning().until(cutter.withheld()::isDone);
            cutter.withheld().get(0, TimeUnit.SECONDS);
        }
    }

    private static Map<String, String> environment(int brokerPort, int ngridPort) throws IOException {
        Map<String, String> environment = cluster.environment();
        environment.put("NGRID_NODES", "amqp://127.0.0.1:" + ngridPort);
        environment.put("BROKER_URL", "amqp://127.0.0.1:" + brokerPort);
        environment.put("BROKER_USER", "old");
        environment.put("BROKER_PASSWORD", "old");
        return environment;
    }

    /** Returns the expiration of each message. */
    private static long[] fill(OldBroker broker, String queue) throws JMSException {
        long[] expirations = new long[MESSAGES];
        try (Connection connection = broker.factory().createConnection()) {
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            MessageProducer producer = session.createProducer(session.createQueue(queue));
            for (int number = 0; number < MESSAGES; number++) {
                Message message = message(session, number);
                message.setIntProperty("number", number);
                message.setStringProperty("JMSXGroupID", "group-" + number % 3);
                message.setJMSCorrelationID("correlation-" + number);
                message.setJMSType("order");
                message.setJMSReplyTo(session.createQueue("replies"));
                producer.send(message, DeliveryMode.PERSISTENT, PRIORITY, number % 2 * TIME_TO_LIVE.toMillis());
                expirations[number] = message.getJMSExpiration();
            }
            session.commit();
        }
        return expirations;
    }

    private static Message message(Session session, int number) throws JMSException {
        switch (number % 5) {
            case 0 -> {
                return session.createTextMessage("text " + number);
            }
            case 1 -> {
                BytesMessage bytes = session.createBytesMessage();
                bytes.writeInt(number);
                return bytes;
            }
            case 2 -> {
                MapMessage map = session.createMapMessage();
                map.setInt("number", number);
                map.setBytes("bytes", BYTES);
                return map;
            }
            case 3 -> {
                StreamMessage stream = session.createStreamMessage();
                stream.writeInt(number);
                return stream;
            }
            default -> {
                return session.createObjectMessage(number);
            }
        }
    }

    private static Object body(Message message, int number) throws JMSException {
        return switch (number % 5) {
            case 0 -> Integer.valueOf(((TextMessage) message).getText().substring("text ".length()));
            case 1 -> ((BytesMessage) message).readInt();
            case 2 -> ((MapMessage) message).getObject("number");
            case 3 -> ((StreamMessage) message).readObject();
            default -> ((ObjectMessage) message).getObject();
        };
    }

    private static int moved(String queue) throws JMSException {
        try (Connection connection = connect()) {
            Session session = connection.createSession();
            Enumeration<?> messages =
                    session.createBrowser(session.createQueue(queue)).getEnumeration();
            return Collections.list(messages).size();
        }
    }

    private static void verify(String queue, long[] expirations) throws JMSException {
        Map<String, Integer> last = new HashMap<>();
        try (Connection connection = connect()) {
            Session session = connection.createSession();
            MessageConsumer consumer = session.createConsumer(session.createQueue(queue));
            for (int i = 0; i < MESSAGES; i++) {
                Message message = consumer.receive(Timeouts.HANG.toMillis());
                int number = (Integer) message.getObjectProperty("number");
                assertThat(body(message, number)).isEqualTo(number);
                if (message instanceof MapMessage map) {
                    assertThat(map.getBytes("bytes")).isEqualTo(BYTES);
                }
                assertThat(message.getStringProperty("JMSXGroupID")).isEqualTo("group-" + number % 3);
                assertThat(last.put("group-" + number % 3, number))
                        .as("the predecessor of %d in its group", number)
                        .isEqualTo(number < 3 ? null : Integer.valueOf(number - 3));
                assertThat(message.getJMSCorrelationID()).isEqualTo("correlation-" + number);
                assertThat(((Queue) message.getJMSDestination()).getQueueName()).isEqualTo(queue);
                assertThat(message.getJMSType()).isEqualTo("order");
                assertThat(((Queue) message.getJMSReplyTo()).getQueueName()).isEqualTo("replies");
                assertThat(message.getJMSPriority()).isEqualTo(PRIORITY);
                long slack = expirations[number] == 0 ? 0 : Timeouts.HANG.toMillis();
                assertThat(message.getJMSExpiration()).isBetween(expirations[number], expirations[number] + slack);
            }
        }
    }

    private static Connection connect() throws JMSException {
        Connection connection = new JmsConnectionFactory(
                        Endpoints.USER, Endpoints.PASSWORD, cluster.addresses().get(1))
                .createConnection();
        connection.start();
        return connection;
    }
}
