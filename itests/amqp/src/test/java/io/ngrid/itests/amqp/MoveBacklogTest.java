package io.ngrid.itests.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.QueueSettings;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSContext;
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
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ngrid-move-backlog} moves messages from real brokers, although it is killed, and reports what it cannot move. */
@Tag("jms")
class MoveBacklogTest {
    private static final int MESSAGES = 450;
    private static final int BATCH = 100;
    private static final byte[] BYTES = {1, 2, 3};
    private static final String RECORDS = "ngrid.backlog";
    private static final int PRIORITY = 7;
    private static final Duration TIME_TO_LIVE = Duration.ofDays(1);

    @TempDir
    static Path directory;

    private static Endpoints cluster;
    private static OldBroker activeMq;
    private static OldBroker artemis;

    @BeforeAll
    static void start() throws Exception {
        cluster = new Endpoints(directory);
        activeMq = OldBroker.activeMq(directory.resolve("activemq"));
        artemis = OldBroker.artemis(directory.resolve("artemis"));
    }

    @AfterAll
    static void stop() throws Exception {
        artemis.close();
        activeMq.close();
        cluster.close();
    }

    @Test
    void movesFromActiveMq() throws Exception {
        moveWithKills(activeMq, "from.activemq");
    }

    @Test
    void movesFromArtemis() throws Exception {
        moveWithKills(artemis, OldBroker.GUARDED + "from.artemis");
    }

    /** A run commits twice in NGrid when it starts, and then before and after each commit in the old broker. */
    private static void moveWithKills(OldBroker broker, String queue) throws Exception {
        List<Message> sent = fill(broker, queue);

        killAtBrokerCommit(2, broker, queue);
        assertCounts(broker, queue, MESSAGES - BATCH, 2 * BATCH);
        killAtNGridCommit(2, broker, queue); // while it holds the record of the first run
        assertCounts(broker, queue, MESSAGES - BATCH, 2 * BATCH);
        killAtNGridCommit(5, broker, queue); // after it has only acknowledged a batch
        assertCounts(broker, queue, MESSAGES - 2 * BATCH, 2 * BATCH);
        killAtNGridCommit(4, broker, queue); // before it can forget a batch
        assertCounts(broker, queue, MESSAGES - 3 * BATCH, 3 * BATCH);

        assertThat(run(0, broker, queue)).contains(queue + ": moved " + (MESSAGES - 3 * BATCH) + " messages");
        assertCounts(broker, queue, 0, MESSAGES);
        verify(queue, sent);
    }

    @Test
    void waitsForARecordThatIsHeld() throws Exception {
        send(activeMq.factory(), "held", text(1), text(1));
        killAtBrokerCommit(1, activeMq, "held");

        try (Connection holder = connect();
                CommitCutter relay = new CommitCutter(ngridPort(), Integer.MAX_VALUE)) {
            Session session = holder.createSession(Session.SESSION_TRANSACTED);
            assertThat(session.createConsumer(session.createQueue(RECORDS), recordsOf("held"))
                            .receive(Timeouts.HANG.toMillis()))
                    .isNotNull();
            try (Program program = start(activeMq.amqpPort(), relay.port(), "held")) {
                program.awaitWhileRunning().until(() -> relay.commits() > 0);
                session.close();
                program.awaitSuccess();
            }
        }
        assertCounts(activeMq, "held", 0, 2);
        assertThat(browse(RECORDS, recordsOf("held"))).isEmpty();
    }

    @Test
    void movesSeveralQueuesWithLargeAndScheduledMessages() throws Exception {
        send(activeMq.factory(), "large", text(900_000), text(7_800_000), text(7_800_000), text(1));
        send(activeMq.factory(), "due", scheduled(1), scheduled(TIME_TO_LIVE.toMillis()));
        await().until(() -> activeMq.sizes().of("due") == 1);

        assertThat(run(0, activeMq, "large=renamed", "due", "misspelt"))
                .containsPattern("large -> renamed: moved 4 messages \\(\\d+/s\\), done\n")
                .contains("due: moved 1 messages", "empty, or has another name", "scheduled");
        assertThat(browse("renamed", null))
                .extracting(message -> message.getBody(String.class).length())
                .containsExactly(900_000, 7_800_000, 7_800_000, 1);
        assertThat(browse("due", null))
                .singleElement()
                .satisfies(due -> assertThat(propertyNames(due)).noneMatch(name -> name.contains("AMQ_")));
    }

    @Test
    void reportsEachQueueThatItCannotMove() throws Exception {
        cluster.node().createQueue(QueueSettings.of("texts", "string"));
        cluster.node().createQueue(QueueSettings.of("full", "ngrid.amqp").withCapacity(2));
        send(artemis.factory(), "full", text(1), text(1));
        run(0, artemis, "full");
        send(artemis.factory(), "full", text(1));
        send(artemis.factory(), "texts", text(1), Session::createMapMessage);
        String huge = send(artemis.factory(), "huge", text(1), text(9_000_000));
        send(artemis.factory(), "fine", text(1));

        assertThat(run(1, artemis, "texts", "huge", "full", OldBroker.MISSING, "fine"))
                .containsSubsequence(
                        "texts: moved 0 messages",
                        "INCOMPLETE",
                        "cannot hold a map",
                        "NGrid has not accepted " + huge,
                        "queue full is full",
                        "The old broker refuses the queue missing",
                        "fine: moved 1 messages");
        assertCounts(artemis, "texts", 2, 0);
        assertCounts(artemis, "huge", 2, 1);
        assertCounts(artemis, "full", 1, 2);
    }

    @Test
    void reportsMessagesThatAnotherConsumerOwns() throws Exception {
        Content grouped = session -> {
            Message message = session.createMessage();
            message.setStringProperty("JMSXGroupID", "group");
            return message;
        };
        send(activeMq.factory(), "owned", grouped);
        try (Connection other = activeMq.factory().createConnection()) {
            other.start();
            Session session = other.createSession(Session.CLIENT_ACKNOWLEDGE);
            assertThat(session.createConsumer(session.createQueue("owned")).receive(Timeouts.HANG.toMillis()))
                    .isNotNull();

            assertThat(run(1, activeMq, "owned")).contains("Stop its producers and consumers");
        }
    }

    @Test
    void keepsBodiesThatAreNoJmsMaps() throws Exception {
        HashMap<String, Object> nested = new HashMap<>(Map.of("items", List.of("a", "b")));
        send(new JmsConnectionFactory("amqp://127.0.0.1:" + artemis.amqpPort()), "nested", session -> {
            ObjectMessage message = session.createObjectMessage();
            message.setBooleanProperty("JMS_AMQP_TYPED_ENCODING", true);
            message.setObject(nested);
            return message;
        });

        run(0, artemis, "nested");
        assertThat(((ObjectMessage) browse("nested", null).get(0)).getObject()).isEqualTo(nested);
    }

    @Test
    void repeatsMessagesWithoutAnIdRatherThanLoseThem() throws Exception {
        try (JMSContext amqp = new JmsConnectionFactory("amqp://127.0.0.1:" + artemis.amqpPort()).createContext()) {
            Queue queue = amqp.createQueue("anonymous");
            amqp.createProducer().setDisableMessageID(true).send(queue, "same").send(queue, "same");
        }
        killAtBrokerCommit(1, artemis, "anonymous");

        assertThat(run(1, artemis, "anonymous")).contains("Up to 2 messages may be in anonymous twice");
        assertCounts(artemis, "anonymous", 0, 4);
    }

    @Test
    void refusesToOverlapWithAnotherRun() throws Exception {
        try (Connection other = new JmsConnectionFactory(cluster.addresses().get(1))
                .createConnection(Endpoints.USER, Endpoints.PASSWORD)) {
            other.setClientID("ngrid-move-backlog");

            assertThat(run(1, activeMq, "any")).contains("Cannot connect to NGrid", "Another run is connected");
        }
    }

    @Test
    void explainsItsArguments() throws Exception {
        assertThat(run(0, activeMq, "--help")).startsWith("usage: ngrid-move-backlog");
        assertThat(run(2, activeMq)).contains("at least one queue", "usage:");
        assertThat(run(2, activeMq, "orders=")).contains("'orders=' is neither");
    }

    private static void killAtBrokerCommit(int commit, OldBroker broker, String queue) throws Exception {
        try (CommitCutter cutter = new CommitCutter(broker.amqpPort(), commit)) {
            killAtCommit(cutter, start(cutter.port(), ngridPort(), queue));
        }
    }

    private static void killAtNGridCommit(int commit, OldBroker broker, String queue) throws Exception {
        try (CommitCutter cutter = new CommitCutter(ngridPort(), commit)) {
            killAtCommit(cutter, start(broker.amqpPort(), cutter.port(), queue));
        }
    }

    private static void killAtCommit(CommitCutter cutter, Program program) throws Exception {
        try (program) {
            program.awaitWhileRunning().until(cutter.withheld()::isDone);
            cutter.withheld().get(0, TimeUnit.SECONDS);
        }
    }

    /** Returns the output. */
    private static String run(int status, OldBroker broker, String... queues) throws Exception {
        try (Program program = start(broker.amqpPort(), ngridPort(), queues)) {
            assertThat(program.awaitStatus()).as("%s", program.lines()).isEqualTo(status);
            return String.join("\n", program.lines());
        }
    }

    private static Program start(int brokerPort, int ngridPort, String... queues) throws IOException {
        List<String> command = Program.java(
                ClientLibrary.testClassPath(),
                "io.ngrid.jms.backlog.MoveBacklog",
                "--resume",
                "amqp://127.0.0.1:" + brokerPort,
                "amqp://127.0.0.1:" + ngridPort);
        command.addAll(List.of(queues));
        Map<String, String> environment = cluster.environment();
        environment.put("BROKER_USER", "old");
        environment.put("BROKER_PASSWORD", "old");
        return new Program("move", command, environment);
    }

    private static int ngridPort() {
        return URI.create(cluster.addresses().get(0)).getPort();
    }

    private static void assertCounts(OldBroker broker, String queue, long left, int moved) throws JMSException {
        await().until(() -> broker.sizes().of(queue), size -> size == left);
        assertThat(browse(queue, null)).hasSize(moved);
    }

    private static String recordsOf(String queue) {
        return "JMSXGroupID = '" + UUID.nameUUIDFromBytes(queue.getBytes(UTF_8)) + "'";
    }

    private interface Content {
        Message create(Session session) throws JMSException;
    }

    private static Content text(int length) {
        return session -> session.createTextMessage("x".repeat(length));
    }

    private static Content scheduled(long delayMillis) {
        return session -> {
            Message message = session.createTextMessage("due");
            message.setLongProperty("AMQ_SCHEDULED_DELAY", delayMillis);
            message.setStringProperty("_AMQ_DUPL_ID", "key");
            return message;
        };
    }

    /** Returns the ID of the last message. */
    private static String send(ConnectionFactory factory, String queue, Content... contents) throws JMSException {
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            MessageProducer producer = session.createProducer(session.createQueue(queue));
            Message message = null;
            for (Content content : contents) {
                message = content.create(session);
                producer.send(message);
            }
            return message.getJMSMessageID();
        }
    }

    private static List<Message> fill(OldBroker broker, String queue) throws JMSException {
        List<Message> sent = new ArrayList<>();
        try (Connection connection = broker.factory().createConnection()) {
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            MessageProducer producer = session.createProducer(session.createQueue(queue));
            for (int number = 0; number < MESSAGES; number++) {
                Message message = message(session, number);
                message.setIntProperty("number", number);
                message.setStringProperty("JMSXGroupID", "group-" + number % 3);
                message.setJMSCorrelationID("correlation-" + number);
                if (broker.equals(activeMq)) { // the client of Artemis refuses such names
                    message.setStringProperty("order.region", "eu");
                }
                message.setJMSType("order");
                message.setJMSReplyTo(session.createQueue("replies"));
                producer.send(message, DeliveryMode.PERSISTENT, PRIORITY, number % 2 * TIME_TO_LIVE.toMillis());
                sent.add(message);
            }
            session.commit();
        }
        return sent;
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

    private static List<Message> browse(String queue, String selector) throws JMSException {
        try (Connection connection = connect()) {
            Session session = connection.createSession();
            Enumeration<?> messages =
                    session.createBrowser(session.createQueue(queue), selector).getEnumeration();
            return Collections.list(messages).stream().map(Message.class::cast).toList();
        }
    }

    private static List<String> propertyNames(Message message) throws JMSException {
        Enumeration<?> names = message.getPropertyNames();
        return Collections.list(names).stream().map(String::valueOf).toList();
    }

    private static void verify(String queue, List<Message> sent) throws JMSException {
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
                assertThat(message.getStringProperty("order.region"))
                        .isEqualTo(sent.get(number).getStringProperty("order.region"));
                Message original = sent.get(number);
                assertThat(message.getJMSExpiration()).isEqualTo(original.getJMSExpiration());
                assertThat(message.getJMSTimestamp()).isEqualTo(original.getJMSTimestamp());
                assertThat(message.getJMSMessageID()).isEqualTo(original.getJMSMessageID());
                assertThat(message.getJMSRedelivered()).isFalse();
                assertThat(propertyNames(message)).noneMatch(name -> name.startsWith("NGRID_"));
            }
        }
    }

    private static Connection connect() throws JMSException {
        Connection connection = new JmsConnectionFactory(
                        Endpoints.USER,
                        Endpoints.PASSWORD,
                        cluster.addresses().get(0) + "?jms.validatePropertyNames=false")
                .createConnection();
        connection.start();
        return connection;
    }
}
