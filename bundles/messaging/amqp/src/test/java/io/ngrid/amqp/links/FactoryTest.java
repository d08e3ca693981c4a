package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.checker.BundleHost;
import io.ngrid.api.ClientGateway.Counter;
import io.ngrid.api.Codecs;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.jms.client.NGridConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.TransactionRolledBackException;
import java.io.File;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.qpid.jms.message.JmsMessage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** NGrid's connection factory on a sound network. The checker adds lost connections. */
class FactoryTest extends LinksFixture {
    private static final String EARLIER_SEND = "An earlier asynchronous send";

    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(
                directory,
                1,
                server -> server.settings(Map.of("redelivery.delay", "5ms", "redelivery.delay.max", "20ms")));
    }

    private Session open(int mode, String... options) throws JMSException {
        return cluster.ngrid(cluster.uri(1) + "?" + String.join("&", options)).createSession(mode);
    }

    private DistributedQueue<String> withDeliveries(int max) {
        return queue(settings -> settings.with(DeliverySettings.UNSET.withMaxDeliveries(max)));
    }

    private static List<String> deadLetters(DistributedQueue<String> queue) {
        return elements(queue, ElementState.DEAD).stream()
                .map(letter -> letter.element())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"0, false", "0, true", "1, false", "1, true", "2, false", "2, true", "3, false"})
    void aFailingListenerRepeatsInOrderUntilTheQueuesLimit(int mode, boolean grouped) throws Exception {
        name += mode + "" + grouped;
        DistributedQueue<String> queue = withDeliveries(3);
        if (grouped) {
            offerToGroup(queue, "g", numbers(0, 6));
        } else {
            queue.addAll(numbers(0, 6));
        }
        Session session = open(mode);
        List<String> seen = new CopyOnWriteArrayList<>();

        consumer(session).setMessageListener(message -> {
            try {
                seen.add(text(message) + (message.getJMSRedelivered() ? "r" : ""));
                finish(session, message, !text(message).equals("2"));
            } catch (JMSException e) {
                seen.add(e.toString());
            }
        });

        await().until(() -> seen.size() >= 8);
        assertThat(seen)
                .map(text -> text.startsWith("2") ? text : text.replace("r", ""))
                .containsExactly("0", "1", "2", "2r", "2r", "3", "4", "5");
        assertThat(deadLetters(queue)).containsExactly("2");
    }

    private static void finish(Session session, Message message, boolean succeeded) throws JMSException {
        if (session.getTransacted()) {
            if (succeeded) {
                session.commit();
            } else {
                session.rollback();
            }
        } else if (succeeded) {
            message.acknowledge();
        } else if (session.getAcknowledgeMode() == Session.CLIENT_ACKNOWLEDGE) {
            session.recover();
        } else {
            throw new IllegalStateException("The handler has failed");
        }
    }

    @Test
    void aRedeliveryPolicyOfTheApplicationEndsTheRepeatsEarlier() throws Exception {
        DistributedQueue<String> queue = withDeliveries(10);
        queue.addAll(List.of("bad", "good"));
        Session session = open(Session.CLIENT_ACKNOWLEDGE, "jms.redeliveryPolicy.maxRedeliveries=1");
        MessageConsumer consumer = consumer(session);

        for (int i = 0; i < 2; i++) {
            assertThat(text(next(consumer))).isEqualTo("bad");
            session.recover();
        }

        assertThat(text(next(consumer))).isEqualTo("good");
        await().until(() -> deadLetters(queue).equals(List.of("bad")));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 100})
    void severalMessagesOfAGroupAreAcknowledgedTogether(int prefetch) throws Exception {
        name += prefetch;
        DistributedQueue<String> queue = queue();
        offerToGroup(queue, "g", numbers(0, 9));
        Session session = open(Session.CLIENT_ACKNOWLEDGE, "jms.prefetchPolicy.all=" + prefetch);
        MessageConsumer consumer = consumer(session);

        assertThat(receive(consumer, 4)).isEqualTo(numbers(0, 4));
        session.recover();
        assertThat(receive(consumer, 8)).isEqualTo(numbers(0, 8));
        next(consumer).acknowledge();

        session.close();
        assertGone(queue);
    }

    @Test
    void aFailedCommitKeepsTheOrderAndAFullTargetCostsNoAttempt(@TempDir Path directory) throws Exception {
        try (AmqpCluster hasty =
                AmqpCluster.start(directory, 1, server -> server.settings(Map.of("transaction.timeout", "500ms")))) {
            hasty.node(1)
                    .createQueue(QueueSettings.of(name, "string").with(DeliverySettings.UNSET.withMaxDeliveries(2)));
            hasty.node(1).createQueue(QueueSettings.of("full", "string").withCapacity(1));
            hasty.node(1).queue("full", Codecs.string()).add("occupant");
            hasty.node(1).queue(name, Codecs.string()).addAll(numbers(0, 5));
            Session session = hasty.ngrid(hasty.uri(1)).createSession(Session.SESSION_TRANSACTED);
            MessageConsumer consumer = consumer(session);
            MessageProducer target = session.createProducer(session.createQueue("full"));

            for (int i = 0; i < 4; i++) {
                assertThat(receive(consumer, 2)).isEqualTo(numbers(0, 2));
                send(session, target, List.of("result"));
                assertThatThrownBy(session::commit).isInstanceOf(TransactionRolledBackException.class);
            }

            assertThat(receive(consumer, 5)).isEqualTo(numbers(0, 5));
        }
    }

    @Test
    @Tag("jms")
    void aRecordedCommitHoldsAsManyMessagesAsAnyOther() throws Exception {
        DistributedQueue<String> queue = queue();
        Session session = open(Session.SESSION_TRANSACTED, "jms.forceSyncSend=false");

        send(session, producer(session), numbers(0, NGridNode.MAX_PARTS));
        session.commit();

        assertThat(queue.size()).isEqualTo(NGridNode.MAX_PARTS);
    }

    @Test
    void theListenerOfStockQpidJmsEndsAFailingMessageToo() throws Exception {
        DistributedQueue<String> queue = withDeliveries(3);
        queue.add("poison");
        List<Boolean> redelivered = new CopyOnWriteArrayList<>();

        consumer(session()).setMessageListener(message -> {
            redelivered.add(((JmsMessage) message).getFacade().isRedelivered());
            throw new IllegalStateException("The handler has failed");
        });

        await().until(() -> deadLetters(queue).equals(List.of("poison")));
        assertThat(redelivered).as("the first release is free").containsExactly(false, true, true, true);
    }

    @Test
    void aMessageThatExpiresInTheBufferIsNoDeadLetter() throws Exception {
        DistributedQueue<String> queue = queue();
        Session session = open(Session.AUTO_ACKNOWLEDGE);
        MessageConsumer consumer = consumer(session);
        Message request = session.createTextMessage("expiring");
        producer(session).send(request, DeliveryMode.PERSISTENT, Message.DEFAULT_PRIORITY, 500);
        await().until(() -> System.currentTimeMillis() > request.getJMSExpiration());
        queue.add("lasting");

        assertThat(text(next(consumer))).isEqualTo("lasting");

        session.close();
        assertGone(queue);
    }

    @Test
    void idleConsumersGetWorkBeforeBusyOnes() throws Exception {
        DistributedQueue<String> queue = queue();
        Semaphore started = new Semaphore(0);
        CountDownLatch finish = new CountDownLatch(1);
        for (int i = 0; i < 5; i++) {
            consumer(open(Session.AUTO_ACKNOWLEDGE)).setMessageListener(message -> {
                started.release();
                try {
                    finish.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
        }

        try {
            queue.addAll(numbers(0, 20));
            assertThat(started.tryAcquire(5, HANG, TimeUnit.MILLISECONDS)).isTrue();
        } finally {
            finish.countDown();
        }
        assertThat(started.tryAcquire(15, HANG, TimeUnit.MILLISECONDS)).isTrue();
    }

    @Test
    void aFailedConnectionSaysWhatToCheck() {
        assertThatThrownBy(() -> new NGridConnectionFactory(cluster.uri(1))
                        .createContext()
                        .createQueue(name))
                .isInstanceOf(JMSSecurityRuntimeException.class)
                .hasMessageContaining("user and password");
        assertThatThrownBy(() -> cluster.ngrid(
                        cluster.uri(1).replace("amqp", "amqps") + "?failover.startupMaxReconnectAttempts=1"))
                .hasMessageContaining("amqps for TLS");
    }

    @Test
    void aConsumerThatNeverAsksKeepsOnlyOneMessageOfASharedSubscription() throws Exception {
        Session session = open(Session.AUTO_ACKNOWLEDGE);
        Topic topic = session.createTopic(name);
        session.createSharedConsumer(topic, "team");
        MessageConsumer polling = session.createSharedConsumer(topic, "team");

        send(session, session.createProducer(topic), numbers(0, 10));

        assertThat(receive(polling, 9)).doesNotHaveDuplicates();
    }

    @Test
    @Tag("jms")
    void aSubscriberPerMessageMayCloseBeforeItsCommit() throws Exception {
        Session session = open(Session.SESSION_TRANSACTED);
        Topic topic = session.createTopic(name);
        session.createSharedDurableConsumer(topic, name).close();
        send(session, session.createProducer(topic), numbers(0, 20));
        session.commit();

        for (String expected : numbers(0, 20)) {
            try (MessageConsumer consumer = session.createSharedDurableConsumer(topic, name)) {
                assertThat(text(next(consumer))).isEqualTo(expected);
            }
            session.commit();
        }
    }

    @Test
    void aRollbackLeavesTheOtherConsumersTheirMessages() throws Exception {
        DistributedQueue<String> idle = queue(name + "-idle", settings -> settings);
        idle.add("waiting");
        queue().add("failing");
        Session session = open(Session.SESSION_TRANSACTED);
        MessageConsumer other = session.createConsumer(session.createQueue(name + "-idle"));
        awaitInFlight(idle, 1);
        MessageConsumer consumer = consumer(session);
        long before = cluster.server(1).count(Counter.MESSAGES_OUT);

        for (int i = 0; i < 5; i++) {
            next(consumer);
            session.rollback();
        }

        assertThat(text(next(other))).isEqualTo("waiting");
        assertThat(cluster.server(1).count(Counter.MESSAGES_OUT) - before)
                .as("deliveries")
                .isLessThanOrEqualTo(7);
    }

    @Test
    void aSessionThatClosesDuringAFailoverRollsItsListenersTransactionBack() throws Exception {
        queue().add("job");
        CountDownLatch working = new CountDownLatch(1);
        CompletableFuture<Boolean> reconnected = new CompletableFuture<>();
        CompletableFuture<Throwable> outcome = new CompletableFuture<>();
        try (Cutter network = new Cutter(cluster.server(1).port())) {
            Connection connection = cluster.ngrid(network.uri());
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            MessageProducer producer = session.createProducer(session.createQueue(name + "-results"));
            consumer(session).setMessageListener(message -> {
                working.countDown();
                reconnected.join();
                outcome.complete(catchThrowable(() -> {
                    producer.send(message);
                    session.commit();
                }));
            });
            working.await();
            FutureTask<Boolean> closing = new FutureTask<>(() -> {
                session.close();
                return true;
            });
            Thread closer = new Thread(closing);
            closer.start();
            await().until(() -> closer.getState() == Thread.State.WAITING);

            network.cutAfterPendingBytes(connection);
            connection.createSession().close();
            reconnected.complete(true);

            assertThat(outcome.get(HANG, TimeUnit.MILLISECONDS)).isInstanceOf(TransactionRolledBackException.class);
            closing.get(HANG, TimeUnit.MILLISECONDS);
            assertThat(network.connections()).isEqualTo(2);
        }
    }

    @Test
    @Tag("jms")
    void withoutAServerAReceiveKeepsItsTimeoutAndACloseEndsAWaitingSend() throws Exception {
        Cutter network = new Cutter(cluster.server(1).port());
        Connection connection = cluster.ngrid(network.uri() + "?jms.closeTimeout=200");
        MessageConsumer consumer = consumer(connection.createSession());
        queue(name + "-jobs", settings -> settings).add("job");
        Session listening = connection.createSession();
        MessageProducer replier = producer(listening);
        CompletableFuture<Boolean> offline = new CompletableFuture<>();
        CountDownLatch working = new CountDownLatch(1);
        CompletableFuture<Throwable> outcome = new CompletableFuture<>();
        listening.createConsumer(listening.createQueue(name + "-jobs")).setMessageListener(message -> {
            working.countDown();
            offline.join();
            outcome.complete(catchThrowable(() -> replier.send(message)));
        });
        working.await();

        network.close();
        assertThat(consumer.receive(100)).isNull();
        offline.complete(true);
        var _ = catchThrowable(connection::close);

        assertThat(outcome.get(HANG, TimeUnit.MILLISECONDS)).isInstanceOf(JMSException.class);
    }

    @Test
    @Tag("jms")
    void aMessageThatCrashesItsConsumersBecomesADeadLetterAlone() throws Exception {
        DistributedQueue<String> queue = withDeliveries(2);
        queue.addAll(List.of("poison", "a", "b"));
        List<Boolean> redelivered = new ArrayList<>();

        try (Cutter network = new Cutter(cluster.server(1).port())) {
            while (true) {
                Connection connection = cluster.ngrid(network.uri() + "?failover.maxReconnectAttempts=0");
                MessageConsumer consumer = consumer(connection.createSession(Session.CLIENT_ACKNOWLEDGE));
                Message first = next(consumer);
                if (!text(first).equals("poison")) {
                    assertThat(List.of(text(first), text(next(consumer)))).containsExactly("a", "b");
                    break;
                }
                redelivered.add(first.getJMSRedelivered());
                network.cutAfterPendingBytes(connection);
                await().until(() -> elements(queue, ElementState.IN_FLIGHT).isEmpty());
            }
        }

        assertThat(redelivered).containsExactly(false, true, true, true, true);
        assertThat(deadLetters(queue)).containsExactly("poison");
    }

    @Test
    void anObjectThatTheFactoryRefusesToReadBecomesADeadLetter() throws Exception {
        Session session = open(Session.AUTO_ACKNOWLEDGE);
        producer(session).send(session.createObjectMessage(new File("refused")));
        producer(session).send(session.createObjectMessage(7));

        assertThat(next(consumer(session)).getBody(Integer.class)).isEqualTo(7);

        Session trusting = open(Session.AUTO_ACKNOWLEDGE, "jms.deserializationPolicy.allowList=java.io");
        Message letter = next(trusting.createConsumer(trusting.createQueue(name + ".dlq")));
        assertThat(((ObjectMessage) letter).getObject()).isEqualTo(new File("refused"));
        assertThat(letter.getStringProperty("NGRID_DEAD_REASON")).contains("java.io.File");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCloseWaitsForUnconfirmedSendsOrThrows(boolean closesSession) throws Exception {
        name += closesSession;
        DistributedQueue<String> queue = queue(settings -> settings.withCapacity(50));
        for (boolean fits : List.of(true, false)) {
            Connection connection =
                    cluster.ngrid(cluster.uri(1) + "?jms.forceSyncSend=false" + (fits ? "" : "&jms.closeTimeout=100"));
            Session session = connection.createSession();
            MessageProducer producer = producer(session);
            producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
            send(session, producer, numbers(0, fits ? 50 : 1));

            AutoCloseable closed = closesSession ? session : connection;
            if (fits) {
                closed.close();
                assertThat(queue).containsExactlyElementsOf(numbers(0, 50));
            } else {
                assertThatThrownBy(closed::close)
                        .isInstanceOf(JMSException.class)
                        .hasMessageContaining("was not confirmed");
            }
        }
    }

    @Test
    void aRefusedPipelinedSendOfAnUncachedSessionFailsTheCloseOfItsPooledConnection() throws Exception {
        queue();
        URI login =
                URI.create("amqp://" + AmqpCluster.USER + ":" + AmqpCluster.PASSWORD + "@127.0.0.1:" + cluster.port(1));
        ConnectionFactory pooled = BundleHost.factory(login, Map.of("jms.forceSyncSend", "false"));
        try (AutoCloseable bundle = (AutoCloseable) pooled) {
            Connection connection = pooled.createConnection();
            Session session = connection.createSession(Session.CLIENT_ACKNOWLEDGE);
            MessageProducer producer = producer(session);
            producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
            producer.send(session.createMapMessage());

            assertThatThrownBy(connection::close).hasMessageContaining(EARLIER_SEND);
        }
    }

    @Test
    void aRefusedPipelinedSendFailsTheCloseOfItsProducerAndNothingElse() throws Exception {
        DistributedQueue<String> queue = queue();
        Connection connection = cluster.ngrid(cluster.uri(1) + "?jms.forceSyncSend=false");
        List<JMSException> errors = new CopyOnWriteArrayList<>();
        connection.setExceptionListener(errors::add);
        Session session = connection.createSession();
        MessageProducer producer = producer(session);
        producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        producer.send(session.createMapMessage());

        assertThatThrownBy(producer::close).hasMessageContaining(EARLIER_SEND);

        send(session, producer(session), List.of("valid"));
        connection.close();
        assertThat(queue).containsExactly("valid");
        assertThat(errors).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptedCommitIsRolledBackOrUnknown(boolean reconnects) throws Exception {
        name += reconnects;
        DistributedQueue<String> queue = queue(settings -> settings.withCapacity(1));
        queue.add("occupant");
        try (Cutter network = new Cutter(cluster.server(1).port())) {
            Connection connection =
                    cluster.ngrid(network.uri() + (reconnects ? "" : "?failover.maxReconnectAttempts=0"));
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            send(session, producer(session), List.of("waiting"));
            FutureTask<Throwable> commit = new FutureTask<>(() -> catchThrowable(session::commit));
            Thread committing = new Thread(commit);
            committing.start();
            await().until(() -> committing.getState() == Thread.State.TIMED_WAITING);

            network.cutAfterPendingBytes(connection);

            assertThat(commit.get(HANG, TimeUnit.MILLISECONDS)).isInstanceOfSatisfying(JMSException.class, failure -> {
                assertThat(failure instanceof TransactionRolledBackException).isEqualTo(reconnects);
                assertThat(NGridConnectionFactory.OUTCOME_UNKNOWN.equals(failure.getErrorCode()))
                        .isEqualTo(!reconnects);
            });
        }
    }

    @Test
    void aLinkThatIsRefusedAfterAFailoverEndsAlone() throws Exception {
        DistributedQueue<String> queue = queue();
        queue(name + "-gone", settings -> settings);
        try (Cutter network = new Cutter(cluster.server(1).port())) {
            Connection connection = cluster.ngrid(network.uri());
            Session session = connection.createSession();
            MessageProducer gone = session.createProducer(session.createQueue(name + "-gone"));
            MessageProducer kept = producer(session);
            cluster.node(1).deleteQueue(name + "-gone", true);

            network.cutAfterPendingBytes(connection);

            send(session, kept, List.of("after"));
            assertThatThrownBy(() -> send(session, gone, List.of("lost"))).hasStackTraceContaining("was deleted");
            assertThatThrownBy(() -> session.createProducer(session.createQueue(name + "-gone")))
                    .isInstanceOf(InvalidDestinationException.class);
            assertThat(queue).containsExactly("after");
            assertThat(network.connections()).isEqualTo(2);
        }
    }

    @Test
    void newConnectionsStartWithTheServerThatHasWorkedLast() throws Exception {
        try (ServerSocket frozen = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            var factory = new NGridConnectionFactory(
                    "amqp://127.0.0.1:" + frozen.getLocalPort() + "," + cluster.uri(1) + "?jms.connectTimeout=2000",
                    AmqpCluster.USER,
                    AmqpCluster.PASSWORD);
            for (int i = 0; i < 2; i++) {
                try (Connection connection = factory.createConnection()) {
                    connection.start();
                }
            }

            frozen.setSoTimeout(1);
            frozen.accept().close();
            assertThatThrownBy(frozen::accept).isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void receivesValuesThatAreNestedAsDeeplyAsTheServerAllows() throws Exception {
        Object nested = "core";
        for (int level = 0; level < 95; level++) {
            nested = List.of(nested);
        }
        cluster.proton(1)
                .openSender(name)
                .send(org.apache.qpid.protonj2.client.Message.create(nested))
                .awaitAccepted();
        Message received = next(consumer(open(Session.AUTO_ACKNOWLEDGE)));
        assertThat(received.getBody(Object.class)).isEqualTo(nested);
        FutureTask<Object> onAnotherThread = new FutureTask<>(() -> received.getBody(Object.class));
        new Thread(onAnotherThread).start();
        assertThat(onAnotherThread.get()).isEqualTo(nested);
    }

    @Test
    void aBacklogIsNotMovedToDeadLettersWithALimit() throws Exception {
        queue(settings -> settings.with(DeliverySettings.UNSET.withOption("dead.letters.max", "5")));
        Session session = open(Session.AUTO_ACKNOWLEDGE);
        session.createProducer(session.createQueue("ngrid.amqp.lossless." + name))
                .close();
        assertThatThrownBy(() -> session.createProducer(session.createQueue("ngrid.amqp.lossless." + name + ".dlq")))
                .hasMessageContaining("dead.letters.max");
    }

    @Test
    void aContextTakesItsLoginFromTheOptions() {
        String addresses = " " + cluster.uri(1) + ", " + cluster.uri(1) + "?jms.username=" + AmqpCluster.USER
                + "&jms.password=" + AmqpCluster.PASSWORD;
        try (JMSContext context = new NGridConnectionFactory(addresses).createContext()) {
            context.createProducer().send(context.createQueue(name), "text");

            assertThat(context.createConsumer(context.createQueue(name)).receiveBody(String.class, HANG))
                    .isEqualTo("text");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        tcp://a                           | amqp://HOST:PORT
        amqp://a?jms.clientID=z,amqp://b  | mixed with options
        failover:(amqp://a,amqp://b)      | amqp://HOST:PORT
        amqp://ann:secret@a               | as arguments
        amqp://a?jms.forceSyncSend=secret | jms.forceSyncSend
        amqp://a?jms.pasword=secret       | jms.pasword
        amqp://a?failover.delay=1         | failover.delay
            amqp://a?transport.pasword=secret | transport.pasword
            amqp://a?jms.password:secret      | jms.password
            amqp://a?jms.password=my&secret   | write & as %26
            amqp://shop_ngrid_1               | underscores
        amqp://a?password=secret          | does not start with
        amqp://a?jms.password=secret%     | URL-encoded
        """)
    void aMistakeInTheAddressesIsNamedWithoutItsValue(String addresses, String explanation) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new NGridConnectionFactory(addresses))
                .withMessageContaining(explanation)
                .withMessageNotContaining("secret");
    }
}
