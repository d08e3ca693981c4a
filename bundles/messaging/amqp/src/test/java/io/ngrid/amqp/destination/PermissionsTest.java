package io.ngrid.amqp.destination;

import static io.ngrid.amqp.Refusals.NO_PERMISSION;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.Permission;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.qpid.jms.JmsQueue;
import org.apache.qpid.jms.JmsTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every operation against every permission, judged by its effect on the cluster and not by the server's answer. */
@Tag("jms")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PermissionsTest {
    /** Each is a role. {@code NAME} is the permission to consume from subscriptions and dead-letter queues by their names. */
    enum Grant {
        SEND,
        CONSUME,
        CREATE,
        NAME,
        SEND_NAME
    }

    private interface Step {
        void run(Trial trial, Session session) throws Exception;
    }

    private record Operation(String name, Set<Grant> needs, Step prepare, Step attempt, Predicate<Trial> hasEffect) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static final Set<Grant> NONE = Set.of();
    private static final Set<Grant> SEND = Set.of(Grant.SEND);
    private static final Set<Grant> CONSUME = Set.of(Grant.CONSUME);

    private AmqpCluster cluster;
    private int trials;

    private static void grant(AmqpConfig.Builder config) {
        config.authenticator((user, password) -> Set.of(user.split("\\+", -1)))
                .role("user", Permission.SEND, "unrelated")
                .role("send", Permission.SEND, "*.x")
                .role("consume", Permission.CONSUME, "*.x")
                .role("create", Permission.CREATE, "*.x")
                .role("name", Permission.CONSUME, "*.x.*")
                .role("send_name", Permission.SEND, "*.x.*");
    }

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = AmqpCluster.start(directory, 1, PermissionsTest::grant);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    /** The destinations of one attempt. */
    private final class Trial {
        final String id = "s" + ++trials;
        final String name = id + ".x";
        final Queue queue = new JmsQueue(name);
        final Topic topic = new JmsTopic(name);
        final String subscription = name + "." + id;
        final NGridNode node = cluster.node(1);
        boolean hasRead;

        void createQueue() {
            node.createQueue(QueueSettings.of(name, "string"));
        }

        void createTopic() {
            node.createTopic(TopicSettings.of(name, "string"));
        }

        DistributedQueue<String> open(String queueName) {
            return node.queue(queueName, Codecs.string());
        }

        void publish() {
            node.topic(name, Codecs.string()).publish("stored");
        }

        void declare() {
            createTopic();
            node.topic(name, Codecs.string()).subscribe(id, HeaderFilter.selector("a IS NULL"));
        }

        /** The elements of the topic's subscriptions, in any state. */
        int backlog() {
            return subscriptions().stream().mapToInt(each -> size(each.name())).sum();
        }

        int size(String queueName) {
            return Arrays.stream(ElementState.values())
                    .mapToInt(state -> open(queueName)
                            .admin()
                            .list(state, 0, 10)
                            .elements()
                            .size())
                    .sum();
        }

        List<QueueSettings> subscriptions() {
            node.catchUp();
            return node.topic(name, Codecs.string()).subscriptions();
        }

        void read(MessageConsumer consumer) throws JMSException {
            hasRead = consumer.receive(Timeouts.HANG.toMillis()) != null;
        }
    }

    private static void shared(Trial trial, Session owner) throws JMSException {
        trial.createTopic();
        owner.createSharedDurableConsumer(trial.topic, trial.id).close();
        trial.publish();
    }

    private static void unshared(Trial trial, Session owner) throws JMSException {
        trial.createTopic();
        owner.createDurableConsumer(trial.topic, trial.id).close();
        trial.publish();
    }

    private static void declared(Trial trial, Session owner) {
        trial.declare();
        trial.publish();
    }

    static List<Operation> operations() {
        Step nothing = (t, s) -> {};
        Step queue = (t, s) -> t.createQueue();
        Step topic = (t, s) -> t.createTopic();
        Step filled = (t, s) -> t.open(t.name).add("stored");
        Step send = (t, s) -> s.createProducer(t.queue).send(s.createTextMessage("sent"));
        Step publish = (t, s) -> s.createProducer(t.topic).send(s.createTextMessage("sent"));
        Step join = (t, s) -> t.read(s.createSharedDurableConsumer(t.topic, t.id));
        Step unsubscribe = (t, s) -> s.unsubscribe(t.id);
        Predicate<Trial> stored = t -> t.size(t.name) == 1;
        Predicate<Trial> emptied = t -> t.backlog() == 0;
        Predicate<Trial> subscribed = t -> t.subscriptions().size() == 1;
        Predicate<Trial> deleted = t -> t.subscriptions().isEmpty();
        Set<Grant> byName = Set.of(Grant.CONSUME, Grant.NAME);
        return List.of(
                new Operation("send", SEND, queue, send, stored),
                new Operation(
                        "send anonymously",
                        SEND,
                        queue,
                        (t, s) -> s.createProducer(null).send(t.queue, s.createTextMessage("sent")),
                        stored),
                new Operation(
                        "send in a transaction",
                        SEND,
                        queue,
                        (t, s) -> {
                            s.createProducer(null).send(t.queue, s.createTextMessage("sent"));
                            s.commit();
                        },
                        stored),
                new Operation("publish", SEND, (t, s) -> t.declare(), publish, t -> t.backlog() == 1),
                new Operation(
                        "send to a subscription",
                        Set.of(Grant.SEND, Grant.SEND_NAME),
                        (t, s) -> t.declare(),
                        (t, s) -> s.createProducer(new JmsQueue(t.subscription)).send(s.createTextMessage("sent")),
                        t -> t.backlog() == 1),
                new Operation(
                        "create a queue by sending",
                        Set.of(Grant.SEND, Grant.CREATE),
                        nothing,
                        send,
                        t -> t.node.queueSettings(t.name).isPresent()),
                new Operation(
                        "create a queue by consuming",
                        Set.of(Grant.CONSUME, Grant.CREATE),
                        nothing,
                        (t, s) -> s.createConsumer(t.queue),
                        t -> t.node.queueSettings(t.name).isPresent()),
                new Operation(
                        "create a topic",
                        Set.of(Grant.SEND, Grant.CREATE),
                        nothing,
                        publish,
                        t -> t.node.queueSettings(Names.ofTopic(t.name)).isPresent()),
                new Operation(
                        "use a temporary queue",
                        NONE,
                        nothing,
                        (t, s) -> {
                            Queue temporary = s.createTemporaryQueue();
                            s.createProducer(temporary).send(s.createTextMessage("sent"));
                            t.read(s.createConsumer(temporary));
                        },
                        t -> t.hasRead),
                new Operation("consume", CONSUME, filled, (t, s) -> t.read(s.createConsumer(t.queue)), stored.negate()),
                new Operation(
                        "browse",
                        CONSUME,
                        filled,
                        (t, s) -> t.hasRead =
                                s.createBrowser(t.queue).getEnumeration().hasMoreElements(),
                        t -> t.hasRead),
                new Operation(
                        "consume dead letters",
                        byName,
                        (t, s) -> {
                            filled.run(t, s);
                            t.open(t.name)
                                    .receive(Timeouts.HANG, Timeouts.HANG)
                                    .orElseThrow()
                                    .reject("bad");
                        },
                        (t, s) -> t.read(s.createConsumer(new JmsQueue(t.name + ".dlq"))),
                        t -> t.size(t.name + ".dlq") == 0),
                new Operation(
                        "subscribe for a while",
                        CONSUME,
                        topic,
                        (t, s) -> {
                            MessageConsumer consumer = s.createConsumer(t.topic);
                            t.publish();
                            t.read(consumer);
                        },
                        t -> t.hasRead),
                new Operation(
                        "create a shared subscription",
                        CONSUME,
                        topic,
                        (t, s) -> s.createSharedDurableConsumer(t.topic, t.id),
                        subscribed),
                new Operation(
                        "create an unshared subscription, with a client ID",
                        CONSUME,
                        topic,
                        (t, s) -> s.createDurableConsumer(t.topic, t.id),
                        subscribed),
                new Operation(
                        "use, replace and delete one's own, with a client ID",
                        CONSUME,
                        topic,
                        (t, s) -> {
                            s.createDurableConsumer(t.topic, t.id).close();
                            t.publish();
                            try (MessageConsumer again = s.createDurableConsumer(t.topic, t.id)) {
                                t.read(again);
                            }
                            s.createDurableConsumer(t.topic, t.id, "a = 1", false)
                                    .close();
                            s.unsubscribe(t.id);
                        },
                        t -> t.hasRead && deleted.test(t)),
                new Operation("join another user's shared one", CONSUME, PermissionsTest::shared, join, emptied),
                new Operation(
                        "read another user's by name",
                        byName,
                        PermissionsTest::shared,
                        (t, s) -> t.read(s.createConsumer(new JmsQueue(t.subscription))),
                        emptied),
                new Operation(
                        "replace another user's selector",
                        byName,
                        PermissionsTest::shared,
                        (t, s) -> s.createSharedDurableConsumer(t.topic, t.id, "a = 1"),
                        emptied),
                new Operation(
                        "replace another user's topic",
                        byName,
                        PermissionsTest::shared,
                        (t, s) -> {
                            t.node.createTopic(TopicSettings.of("other-" + t.name, "string"));
                            s.createSharedDurableConsumer(new JmsTopic("other-" + t.name), t.id);
                        },
                        deleted),
                new Operation(
                        "delete another user's shared one", byName, PermissionsTest::shared, unsubscribe, deleted),
                new Operation(
                        "use another user's, with a client ID",
                        byName,
                        PermissionsTest::unshared,
                        (t, s) -> t.read(s.createDurableConsumer(t.topic, t.id)),
                        emptied),
                new Operation(
                        "share another user's, with a client ID", byName, PermissionsTest::unshared, join, emptied),
                new Operation(
                        "delete another user's, with a client ID",
                        byName,
                        PermissionsTest::unshared,
                        unsubscribe,
                        deleted),
                new Operation("join a declared one", byName, PermissionsTest::declared, join, emptied));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("operations")
    void anOperationNeedsExactlyItsPermissions(Operation operation) throws Exception {
        Set<Grant> needs = operation.needs();
        assertThat(hasEffect(operation, needs)).as("with %s", needs).isTrue();
        for (Grant lacking : needs) {
            assertThat(hasEffect(operation, EnumSet.complementOf(EnumSet.of(lacking))))
                    .as("without %s", lacking)
                    .isFalse();
        }
    }

    private boolean hasEffect(Operation operation, Set<Grant> grants) throws Exception {
        Trial trial = new Trial();
        String uri = "amqp://127.0.0.1:" + cluster.server(1).port()
                + (operation.name().contains("client ID") ? "?jms.clientID=" + trial.id : "");
        try (Connection owner = cluster.jms(uri, "admin")) {
            operation.prepare().run(trial, owner.createSession());
        }
        boolean refused = false;
        try (Connection connection = cluster.jms(
                uri, grants.stream().map(grant -> "+" + grant).collect(Collectors.joining("", "user", "")))) {
            operation
                    .attempt()
                    .run(
                            trial,
                            connection.createSession(
                                    operation.name().contains("transaction")
                                            ? Session.SESSION_TRANSACTED
                                            : Session.AUTO_ACKNOWLEDGE));
        } catch (JMSException e) {
            assertThat(e).hasMessageMatching("(?s).*(" + NO_PERMISSION + "|may not create it).*");
            refused = true;
        }
        trial.node.catchUp();
        boolean effect = operation.hasEffect().test(trial);
        assertThat(refused).as("whether the client was told of a refusal").isEqualTo(!effect);
        return effect;
    }
}
