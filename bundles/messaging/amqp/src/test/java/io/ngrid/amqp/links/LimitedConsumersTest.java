package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.admin.NodeAdmin;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** JMS consumers of queues with {@code delivery.rate} or {@code in.flight.max} [Q56], with the clients' default settings. */
@Tag("jms")
@Timeout(180)
class LimitedConsumersTest extends LinksFixture {
    private static final String RATE = "delivery.rate";
    private static final String IN_FLIGHT = "in.flight.max";
    private static final Duration QUIET = Duration.ofMillis(1_500);

    enum Client {
        NGRID,
        QPID
    }

    private int queues;

    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(
                directory, 3, server -> server.policy("quota.*", Map.of(RATE, "1/1h", IN_FLIGHT, "2")));
    }

    @Override
    @BeforeEach
    void chooseName(TestInfo test) {
        name = test.getTestMethod().orElseThrow().getName() + ++queues;
    }

    @ParameterizedTest
    @EnumSource
    void listenersOnAllNodesShareTheInFlightLimit(Client client) throws Exception {
        DistributedQueue<String> queue = limited(IN_FLIGHT, "2", 30);
        BlockingQueue<Message> begun = new LinkedBlockingQueue<>();
        Semaphore finish = new Semaphore(0);
        try {
            for (int node = 1; node <= 3; node++) {
                consumer(connect(client, node).createSession()).setMessageListener(message -> {
                    begun.add(message);
                    finish.acquireUninterruptibly();
                });
            }
            List<String> texts = new ArrayList<>();
            while (texts.size() < 30) {
                texts.add(text(begun.take()));
                assertThat(elements(queue, ElementState.IN_FLIGHT)).hasSizeLessThanOrEqualTo(2);
                finish.release();
            }
            assertThat(texts).containsExactlyInAnyOrderElementsOf(numbers(0, 30));
        } finally {
            finish.release(100);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aListenerFollowsTheRate(Client client) throws Exception {
        limited(RATE, "20/1s", 15);
        List<Message> received = new CopyOnWriteArrayList<>();
        long start = System.nanoTime();
        consumer(connect(client, 1).createSession()).setMessageListener(received::add);

        await().until(() -> {
            int count = received.size();
            assertThat(count).isLessThanOrEqualTo(2 + (int) ((System.nanoTime() - start) / 50_000_000));
            return count == 15;
        });
    }

    @ParameterizedTest
    @EnumSource
    void receivesGetNothingUntilTheRateIsRaised(Client client) throws Exception {
        limited(RATE, "1/1h", 5);
        MessageConsumer consumer = consumer(connect(client, 2).createSession());
        assertThat(text(next(consumer))).isEqualTo("0");
        assertThat(consumer.receiveNoWait()).isNull();
        assertThat(consumer.receive(100)).isNull();
        awaitQuietLog();

        change(name, RATE, "20/1s");

        assertThat(receive(consumer, 4)).isEqualTo(numbers(1, 5));
    }

    @ParameterizedTest
    @EnumSource
    void receiveNoWaitGetsEachMessageWithinTheInFlightLimit(Client client) throws Exception {
        limited(IN_FLIGHT, "1", 10);
        MessageConsumer consumer = consumer(connect(client, 2).createSession());
        for (String expected : numbers(0, 10)) {
            Message message = consumer.receiveNoWait();
            assertThat(message).as(expected).isNotNull();
            assertThat(text(message)).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSelectorWaitsQuietlyAndUsesGrantsOnlyForItsMessages(Client client) throws Exception {
        DistributedQueue<String> queue = limited(RATE, "1/1h", 0);
        queue.offerAll(numbers(0, 12), text -> OfferOptions.NONE.withHeader("wanted", wanted(text)));
        Session session = connect(client, 2).createSession();
        MessageConsumer consumer = session.createConsumer(session.createQueue(name), "wanted = 'yes'");
        assertThat(text(next(consumer))).isEqualTo("2");
        assertThat(consumer.receiveNoWait()).isNull();
        awaitQuietLog();

        change(name, RATE, "5/1s");

        assertThat(receive(consumer, 3)).containsExactly("5", "8", "11");
    }

    @ParameterizedTest
    @EnumSource
    void aSelectorContinuesWhenAPlaceIsFree(Client client) throws Exception {
        DistributedQueue<String> queue = limited(IN_FLIGHT, "1", 0);
        queue.offerAll(numbers(0, 12), text -> OfferOptions.NONE.withHeader("wanted", wanted(text)));
        var held = queue.receive(Duration.ZERO, Duration.ofHours(1)).orElseThrow();
        Session session = connect(client, 2).createSession();
        MessageConsumer consumer = session.createConsumer(session.createQueue(name), "wanted = 'yes'");
        assertThat(consumer.receiveNoWait()).isNull();
        awaitQuietLog();

        held.ack();

        assertThat(receive(consumer, 4)).containsExactly("2", "5", "8", "11");
    }

    @ParameterizedTest
    @EnumSource
    void aDurableSubscriberWithASelectorGetsItsMessages(Client client) throws Exception {
        Session session = connect(client, 2).createSession();
        Topic topic = session.createTopic(name);
        session.createSharedDurableConsumer(topic, "reader", "number * 2 > 10").close();
        change(name + ".reader", RATE, "20/1s");
        change(name + ".reader", IN_FLIGHT, "1");
        MessageProducer producer = session.createProducer(topic);
        for (int number = 0; number < 10; number++) {
            Message message = session.createTextMessage("" + number);
            message.setIntProperty("number", number);
            producer.send(message);
        }

        assertThat(receive(session.createSharedDurableConsumer(topic, "reader", "number * 2 > 10"), 4))
                .isEqualTo(numbers(6, 10));
    }

    @ParameterizedTest
    @EnumSource
    void transactionsReceiveAGroupInOrder(Client client) throws Exception {
        DistributedQueue<String> queue = limited(RATE, "10/1s", 0);
        offerToGroup(queue, "group", numbers(0, 5));
        Session session = connect(client, 2).createSession(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = consumer(session);

        for (String expected : numbers(0, 5)) {
            assertThat(text(next(consumer))).isEqualTo(expected);
            session.commit();
        }
        assertGone(queue);
    }

    @ParameterizedTest
    @EnumSource
    void aGroupStaysInOrderAndWaitsQuietly(Client client) throws Exception {
        DistributedQueue<String> queue = limited(RATE, "1/1h", 0);
        offerToGroup(queue, "group", numbers(0, 8));
        MessageConsumer consumer = consumer(connect(client, 2).createSession(Session.CLIENT_ACKNOWLEDGE));
        Message first = next(consumer);
        awaitQuietLog();
        first.acknowledge();
        change(name, RATE, "50/1s");

        for (String expected : numbers(1, 8)) {
            Message message = next(consumer);
            assertThat(text(message)).isEqualTo(expected);
            message.acknowledge();
        }
    }

    @ParameterizedTest
    @EnumSource
    void uncommittedMessagesAreInFlight(Client client) throws Exception {
        limited(IN_FLIGHT, "3", 9);
        Session session = connect(client, 2).createSession(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = consumer(session);
        assertThat(receive(consumer, 3)).isEqualTo(numbers(0, 3));
        assertThat(consumer.receiveNoWait()).isNull();
        awaitQuietLog();
        session.commit();

        assertThat(receive(consumer, 3)).isEqualTo(numbers(3, 6));
        session.rollback();
        assertThat(receive(consumer, 3)).hasSize(3);
        session.commit();
    }

    @ParameterizedTest
    @EnumSource
    void unacknowledgedMessagesAreInFlight(Client client) throws Exception {
        limited(IN_FLIGHT, "5", 10);
        MessageConsumer consumer = consumer(connect(client, 2).createSession(Session.CLIENT_ACKNOWLEDGE));
        // A client that holds unacknowledged messages must not wait for more.
        List<Message> held = new ArrayList<>();
        while (held.size() < 5) {
            held.add(await().until(consumer::receiveNoWait, Objects::nonNull));
        }
        assertThat(consumer.receiveNoWait()).isNull();

        held.get(4).acknowledge();

        assertThat(text(next(consumer))).isEqualTo("5");
    }

    @ParameterizedTest
    @EnumSource
    void aTransactedListenerFillsTheInFlightLimit(Client client) throws Exception {
        DistributedQueue<String> queue = limited(IN_FLIGHT, "6", 10);
        List<Message> received = new CopyOnWriteArrayList<>();
        consumer(connect(client, 2).createSession(Session.SESSION_TRANSACTED)).setMessageListener(received::add);

        await().until(() -> received.size() == 6);
        assertThat(elements(queue, ElementState.IN_FLIGHT)).hasSize(6);
    }

    @ParameterizedTest
    @EnumSource
    void aRedeliveryAfterARollbackUsesAGrant(Client client) throws Exception {
        limited(RATE, "1/1h", 1);
        Session session = connect(client, 2).createSession(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = consumer(session);
        next(consumer);
        session.rollback();

        assertThat(consumer.receive(QUIET.toMillis())).isNull();
    }

    /** Stock Qpid JMS repeats recovered messages from its own buffer. */
    @Test
    void aRedeliveryAfterRecoverUsesAGrant() throws Exception {
        limited(RATE, "1/1h", 1);
        Session session = connect(Client.NGRID, 2).createSession(Session.CLIENT_ACKNOWLEDGE);
        MessageConsumer consumer = consumer(session);
        next(consumer);
        session.recover();

        assertThat(consumer.receive(QUIET.toMillis())).isNull();
    }

    @ParameterizedTest
    @EnumSource
    void aRedeliveryAfterAnExceptionUsesAGrant(Client client) throws Exception {
        limited(RATE, "1/1h", 1);
        List<Message> received = new CopyOnWriteArrayList<>();
        consumer(connect(client, 2).createSession()).setMessageListener(message -> {
            received.add(message);
            throw new IllegalStateException("the call was refused");
        });
        await().until(() -> !received.isEmpty());
        awaitQuietLog();

        assertThat(received).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void aConsumerPrefetchesAtMostOneMessage(Client client) throws Exception {
        DistributedQueue<String> queue = limited(IN_FLIGHT, "50", 200);
        BlockingQueue<Message> blocked = new LinkedBlockingQueue<>();
        Semaphore finish = new Semaphore(60);
        try {
            consumer(connect(client, 2).createSession()).setMessageListener(message -> {
                if (!finish.tryAcquire()) {
                    blocked.add(message);
                    finish.acquireUninterruptibly();
                }
            });
            assertThat(text(blocked.take())).isEqualTo("60");
            awaitQuietLog();

            assertThat(elements(queue, ElementState.IN_FLIGHT))
                    .extracting(QueueElement::element)
                    .isSubsetOf("60", "61");
        } finally {
            finish.release(1_000);
        }
    }

    @ParameterizedTest
    @MethodSource("modes")
    void aBusyListenerOfTheFactoryPrefetchesNothing(int mode) throws Exception {
        DistributedQueue<String> queue = limited(IN_FLIGHT, "2", 20);
        Session session = connect(Client.NGRID, 2).createSession(mode);
        BlockingQueue<Message> blocked = new LinkedBlockingQueue<>();
        Semaphore finish = new Semaphore(5);
        try {
            consumer(session).setMessageListener(message -> {
                if (!finish.tryAcquire()) {
                    blocked.add(message);
                    finish.acquireUninterruptibly();
                }
                complete(session, message);
            });
            assertThat(text(blocked.take())).isEqualTo("5");

            assertInFlight(queue, "5");
        } finally {
            finish.release(1_000);
        }
        await().untilAsserted(() -> assertGone(queue));
    }

    @ParameterizedTest
    @MethodSource("modes")
    void theFactoryPrefetchesNothingBetweenTwoReceives(int mode) throws Exception {
        DistributedQueue<String> queue = limited(IN_FLIGHT, "3", 20);
        Session session = connect(Client.NGRID, 2).createSession(mode);
        MessageConsumer consumer = consumer(session);
        next(consumer);
        Message second = next(consumer);
        if (mode == Session.SESSION_TRANSACTED || mode == Session.CLIENT_ACKNOWLEDGE) {
            assertInFlight(queue, "0", "1");
        }
        complete(session, second);

        assertInFlight(queue);
        assertThat(text(consumer.receiveNoWait())).isEqualTo("2");
    }

    static List<Integer> modes() {
        return List.of(
                Session.AUTO_ACKNOWLEDGE,
                Session.DUPS_OK_ACKNOWLEDGE,
                Session.CLIENT_ACKNOWLEDGE,
                Session.SESSION_TRANSACTED);
    }

    @Test
    void theFactoryPrefetchesNothingWithARateToo() throws Exception {
        DistributedQueue<String> queue = limited(IN_FLIGHT, "50", 100);
        change(name, RATE, "5000/1s");
        Session session = connect(Client.NGRID, 2).createSession(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = consumer(session);
        receive(consumer, 40);
        session.commit();
        next(consumer);

        assertInFlight(queue, "40");
    }

    @Test
    void theFactoryPrefetchesNothingAfterARollback() throws Exception {
        DistributedQueue<String> queue = limited(IN_FLIGHT, "3", 10);
        Session session = connect(Client.NGRID, 2).createSession(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = consumer(session);
        receive(consumer, 2);
        session.rollback();
        assertThat(text(next(consumer))).isEqualTo("0");

        assertInFlight(queue, "0");
    }

    @Test
    void aListenerOfTheFactoryContinuesAfterARollback() throws Exception {
        DistributedQueue<String> queue = limited(IN_FLIGHT, "2", 10);
        Session session = connect(Client.NGRID, 2).createSession(Session.SESSION_TRANSACTED);
        consumer(session).setMessageListener(message -> {
            try {
                if (message.getJMSRedelivered()) {
                    session.commit();
                } else {
                    session.rollback();
                }
            } catch (JMSException e) {
                throw new AssertionError(e);
            }
        });

        await().untilAsserted(() -> assertGone(queue));
    }

    @Test
    void theFactoryPrefetchesOnlyWhileTheQueueHasNoLimit() throws Exception {
        DistributedQueue<String> queue = limited(IN_FLIGHT, null, 1);
        MessageConsumer consumer = consumer(connect(Client.NGRID, 2).createSession());
        next(consumer);

        change(name, IN_FLIGHT, "5");
        queue.addAll(numbers(1, 20));
        assertThat(text(next(consumer))).isEqualTo("1");
        assertInFlight(queue);

        change(name, IN_FLIGHT, null);
        assertThat(text(next(consumer))).isEqualTo("2");
        await().until(() -> elements(queue, ElementState.IN_FLIGHT).stream()
                .anyMatch(element -> element.element().equals("3")));
    }

    @Test
    void theFactoryPrefetchesNothingAfterAFailover() throws Exception {
        DistributedQueue<String> queue = limited(IN_FLIGHT, "2", 1);
        MessageConsumer consumer = consumer(connect(Client.NGRID, 2).createSession());
        next(consumer);
        awaitInFlight(queue, 0);
        FutureTask<Message> waiting = receiveInBackground(consumer);

        cluster.restartServer(2);
        queue.addAll(numbers(1, 10));

        assertThat(text(waiting.get())).isEqualTo("1");
        assertInFlight(queue);
    }

    /** Qpid JMS itself would return null to a consumer without a prefetch. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReceiveWaitsWhileItsConnectionIsStopped(boolean beginsBeforeTheStop) throws Exception {
        DistributedQueue<String> queue = limited(IN_FLIGHT, "2", 1);
        Connection connection = connect(Client.NGRID, 2);
        MessageConsumer consumer = consumer(connection.createSession());
        next(consumer);
        if (!beginsBeforeTheStop) {
            connection.stop();
        }
        FutureTask<Message> waiting = receiveInBackground(consumer);
        awaitQuietLog();
        connection.stop();
        queue.addAll(numbers(1, 10));
        awaitInFlight(queue, 1);
        awaitQuietLog();
        assertThat(waiting).isNotDone();

        connection.start();

        assertThat(text(waiting.get())).isEqualTo("1");
        assertInFlight(queue);
    }

    @ParameterizedTest
    @ValueSource(strings = {"consumer", "session", "connection"})
    void aReceiveWaitsOnlyUntilAClose(String closed) throws Exception {
        limited(IN_FLIGHT, "2", 1);
        Connection connection = connect(Client.NGRID, 2);
        Session session = connection.createSession();
        MessageConsumer consumer = consumer(session);
        next(consumer);
        FutureTask<Message> waiting = receiveInBackground(consumer);
        awaitQuietLog();

        Map.of("consumer", consumer, "session", session, "connection", connection)
                .get(closed)
                .close();

        assertThat(waiting.get()).isNull();
    }

    @Test
    void stockQpidJmsPrefetchesOneMessage() throws Exception {
        DistributedQueue<String> queue = limited(IN_FLIGHT, "5", 10);
        next(consumer(connect(Client.QPID, 2).createSession(Session.SESSION_TRANSACTED)));

        awaitInFlight(queue, 2);
        assertInFlight(queue, "0", "1");
    }

    @ParameterizedTest
    @EnumSource
    void aRunningConsumerPrefetchesAtMostOneMessageOnceTheQueueHasALimit(Client client) throws Exception {
        DistributedQueue<String> queue = limited(IN_FLIGHT, null, 300);
        BlockingQueue<Message> blocked = new LinkedBlockingQueue<>();
        Semaphore finish = new Semaphore(300);
        try {
            consumer(connect(client, 2).createSession()).setMessageListener(message -> {
                if (!finish.tryAcquire()) {
                    blocked.add(message);
                    finish.acquireUninterruptibly();
                }
            });
            await().until(() -> finish.availablePermits() == 0);
            change(name, IN_FLIGHT, "50");
            queue.addAll(numbers(300, 400));
            blocked.take();
            awaitQuietLog();

            assertThat(elements(queue, ElementState.IN_FLIGHT))
                    .hasSizeLessThanOrEqualTo(client == Client.NGRID ? 1 : 2);
        } finally {
            finish.release(1_000);
        }
    }

    @ParameterizedTest
    @EnumSource
    void anIdleConsumerPrefetchesAtMostOneMessage(Client client) throws Exception {
        DistributedQueue<String> queue = limited(IN_FLIGHT, "50", 20);
        consumer(connect(client, 2).createSession());
        await().until(() -> !elements(queue, ElementState.IN_FLIGHT).isEmpty());
        awaitQuietLog();

        // Stock Qpid JMS does not report whether its application has taken the first message.
        assertThat(elements(queue, ElementState.IN_FLIGHT)).hasSizeLessThanOrEqualTo(client == Client.NGRID ? 1 : 2);
    }

    @ParameterizedTest
    @EnumSource
    void aBrowserSeesAllMessagesAndUsesNoGrant(Client client) throws Exception {
        DistributedQueue<String> queue = limited(RATE, "1/1h", 300);
        Session session = connect(client, 2).createSession();
        assertThat(browse(session)).isEqualTo(numbers(0, 300));

        assertThat(queue.poll()).isEqualTo("0");
        assertThat(browse(session)).isEqualTo(numbers(1, 300));
    }

    @Test
    void aBrowserSeesAllMessagesAtTheInFlightLimit() throws Exception {
        DistributedQueue<String> queue = limited(IN_FLIGHT, "1", 10);
        assertThat(queue.receive(Duration.ZERO, Duration.ofHours(1))).isPresent();

        assertThat(browse(session())).isEqualTo(numbers(1, 10));
    }

    @Test
    void aPolicySetsBothLimits() throws Exception {
        name = "quota.calls";
        Session session = session();
        send(session, producer(session), numbers(0, 3));

        assertThat(cluster.node(1)
                        .queueSettings(name)
                        .orElseThrow()
                        .deliveries()
                        .options())
                .isEqualTo(Map.of(RATE, "1/1h", IN_FLIGHT, "2"));
        MessageConsumer consumer = consumer(session);
        assertThat(text(next(consumer))).isEqualTo("0");
        assertThat(consumer.receiveNoWait()).isNull();
    }

    private static void complete(Session session, Message message) {
        try {
            if (session.getTransacted()) {
                session.commit();
            } else {
                message.acknowledge();
            }
        } catch (JMSException e) {
            throw new AssertionError(e);
        }
    }

    private static FutureTask<Message> receiveInBackground(MessageConsumer consumer) {
        FutureTask<Message> task = new FutureTask<>(consumer::receive);
        new Thread(task).start();
        return task;
    }

    private void assertInFlight(DistributedQueue<String> queue, String... expected) {
        awaitQuietLog();
        assertThat(elements(queue, ElementState.IN_FLIGHT))
                .extracting(QueueElement::element)
                .containsExactly(expected);
    }

    private static String wanted(String number) {
        return Integer.parseInt(number) % 3 == 2 ? "yes" : "no";
    }

    private Connection connect(Client client, int node) throws JMSException {
        return client == Client.NGRID ? cluster.ngrid(cluster.uri(node)) : cluster.jms(node);
    }

    private DistributedQueue<String> limited(String key, String value, int size) {
        DistributedQueue<String> queue =
                queue(settings -> settings.with(DeliverySettings.UNSET.withOption(key, value)));
        queue.addAll(numbers(0, size));
        return queue;
    }

    private void change(String queue, String key, String value) {
        cluster.node(1).catchUp();
        QueueSettings settings = cluster.node(1).queueSettings(queue).orElseThrow();
        cluster.node(1).changeQueue(settings.with(settings.deliveries().withOption(key, value)));
        cluster.node(2).catchUp(); // a consumer's node reads the limit from its replica
    }

    private List<String> browse(Session session) throws JMSException {
        List<String> texts = new ArrayList<>();
        try (QueueBrowser browser = session.createBrowser(session.createQueue(name))) {
            for (Enumeration<?> messages = browser.getEnumeration(); messages.hasMoreElements(); ) {
                texts.add(text((Message) messages.nextElement()));
            }
        }
        return texts;
    }

    /** A consumer that holds a message renews its lease every 2 s, so the log cannot be quiet for longer. */
    private void awaitQuietLog() {
        long[] last = {0};
        await().during(QUIET).until(() -> {
            long before = last[0];
            last[0] = ((NodeAdmin) cluster.node(3)).status().log().lastIndex();
            return last[0] == before;
        });
    }
}
