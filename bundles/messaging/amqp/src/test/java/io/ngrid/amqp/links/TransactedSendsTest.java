package io.ngrid.amqp.links;

import static io.ngrid.amqp.Refusals.NO_PERMISSION;
import static io.ngrid.amqp.Refusals.ROLLBACK_ONLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.Permission;
import io.ngrid.amqp.checker.BundleHost;
import io.ngrid.api.ClientLink;
import io.ngrid.api.DistributedQueue;
import io.ngrid.jms.client.NGridConnectionFactory;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import jakarta.jms.TransactionRolledBackException;
import jakarta.jms.TransactionRolledBackRuntimeException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transacted sends of NGrid's factories return before their answer. A proxy holds bytes back, so that no test depends on time. */
class TransactedSendsTest extends LinksFixture {
    private static final int MAX_SIZE = 16_384;
    private static final String TOO_LARGE = "x".repeat(MAX_SIZE + 1);

    private Cutter network;
    private @Nullable Connection shop;

    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(
                directory, 1, server -> server.settings(Map.of("message.size.max", String.valueOf(MAX_SIZE))));
    }

    @BeforeEach
    void startProxy() throws IOException {
        network = new Cutter(cluster.port(1));
    }

    @AfterEach
    void stopProxy() throws IOException, JMSException {
        network.requests.release();
        network.answers.release();
        if (shop != null) {
            shop.close();
        }
        cluster.closeClients();
        network.close();
    }

    private Session open(String... options) throws JMSException {
        return cluster.ngrid(network.uri() + "?" + String.join("&", options)).createSession(Session.SESSION_TRANSACTED);
    }

    private interface Sender {
        void send(String text) throws JMSException;
    }

    /** After the answer to the first send, the transaction takes effect without a further one. Only its commit waits for that. */
    private void assertTwoRoundTrips(DistributedQueue<String> queue, Sender sender, ThrowingCallable commit)
            throws Exception {
        for (int transaction = 0; transaction < 3; transaction++) {
            sender.send("0");
            network.answers.hold();
            Caller rest = new Caller(() -> {
                for (String text : numbers(1, 50)) {
                    sender.send(text);
                }
                commit.call();
            });
            await().until(() -> queue.size() == 50);
            assertThat(rest.hasEnded()).isFalse();
            network.answers.release();

            assertThat(rest.join()).isNull();
            assertThat(queue).containsExactlyElementsOf(numbers(0, 50));
            queue.clear();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "jms.forceSyncSend=false"})
    void fiftySendsOfOneMessageObjectTakeTwoRoundTrips(String option) throws Exception {
        name += option.length();
        DistributedQueue<String> queue = queue();
        Session session = open(option);
        MessageProducer producer = producer(session);
        TextMessage message = session.createTextMessage();

        assertTwoRoundTrips(
                queue,
                text -> {
                    message.setText(text);
                    producer.send(message);
                },
                session::commit);
    }

    @Test
    void aContextTakesTwoRoundTrips() throws Exception {
        DistributedQueue<String> queue = queue();
        try (JMSContext context = context(AmqpCluster.USER)) {
            Queue destination = context.createQueue(name);

            assertTwoRoundTrips(queue, text -> context.createProducer().send(destination, text), context::commit);
        }
    }

    private JMSContext context(String user) {
        return new NGridConnectionFactory(network.uri(), user, AmqpCluster.PASSWORD)
                .createContext(Session.SESSION_TRANSACTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"jakarta", "javax", "pax"})
    void aPooledSessionWithAProducerPerSendTakesTwoRoundTripsAndReportsARefusal(String kind) throws Exception {
        name += kind;
        DistributedQueue<String> queue = queue();
        URI login = URI.create(network.uri().replace("//", "//" + AmqpCluster.USER + ":" + AmqpCluster.PASSWORD + "@"));
        ConnectionFactory factory = switch (kind) {
            case "jakarta" -> BundleHost.factory(login, Map.of());
            case "javax" -> BundleHost.javaxFactory(login);
            default -> BundleHost.paxFactory(login);
        };
        try (AutoCloseable bundle = (AutoCloseable) factory;
                Connection connection = factory.createConnection()) {
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            MessageProducer unpooled = producer(session);
            Sender sender = text -> {
                if (kind.equals("pax")) { // the pool is that of pax-jms
                    unpooled.send(session.createTextMessage(text));
                    return;
                }
                try (MessageProducer producer = producer(session)) {
                    producer.send(session.createTextMessage(text));
                }
            };
            sender.send("a");
            sender.send(TOO_LARGE);
            assertRolledBack(session::commit, "message.size.max");

            assertTwoRoundTrips(queue, sender, session::commit);
        }
    }

    private static void assertRolledBack(ThrowingCallable commit, String reason) {
        assertThatThrownBy(commit)
                .isInstanceOfAny(TransactionRolledBackException.class, TransactionRolledBackRuntimeException.class)
                .hasMessageContaining(reason);
    }

    private static void assertStartsClean(Session session, MessageProducer producer, DistributedQueue<String> queue)
            throws JMSException {
        send(session, producer, List.of("c", "d"));
        session.commit();
        assertThat(queue).containsExactly("c", "d");
    }

    @ParameterizedTest
    @ValueSource(strings = {"commit", "close and commit", "rollback"})
    void aRefusedSendEndsOnlyItsTransaction(String end) throws Exception {
        name += end.length();
        DistributedQueue<String> queue = queue();
        Connection connection = cluster.ngrid(network.uri());
        List<JMSException> reported = new CopyOnWriteArrayList<>();
        connection.setExceptionListener(reported::add);
        Session session = connection.createSession(Session.SESSION_TRANSACTED);
        MessageProducer producer = producer(session);

        send(session, producer, List.of("a", TOO_LARGE, "b"));
        if (end.startsWith("close")) {
            producer.close();
        }
        if (end.equals("rollback")) {
            session.rollback();
        } else {
            assertRolledBack(session::commit, "message.size.max");
        }

        assertStartsClean(session, producer(session), queue);
        assertThat(reported).isEmpty();
    }

    @Test
    void theSendsOfAClosedProducerCommitAndThoseOfAClosedSessionDoNot() throws Exception {
        DistributedQueue<String> queue = queue();
        Session session = open();
        try (MessageProducer producer = producer(session)) {
            send(session, producer, numbers(0, 50));
        }
        session.commit();

        send(session, producer(session), List.of("a", TOO_LARGE, "b"));
        session.close();

        assertThat(queue).containsExactlyElementsOf(numbers(0, 50));
    }

    @Test
    void aFailoverKeepsTheReasonOfARefusal() throws Exception {
        DistributedQueue<String> queue = queue();
        Connection connection = cluster.ngrid(network.uri());
        Session session = connection.createSession(Session.SESSION_TRANSACTED);
        MessageProducer producer = producer(session);
        send(session, producer, List.of("a", TOO_LARGE));

        network.cutAfterPendingBytes(connection);
        await().until(() -> network.connections() == 2);
        connection.createSession().close();
        send(session, producer, List.of("b"));

        assertRolledBack(session::commit, "message.size.max");
        assertStartsClean(session, producer, queue);
    }

    @Test
    void sendsThatAFailoverLosesFailTheCommit() throws Exception {
        DistributedQueue<String> queue = queue();
        Connection connection = cluster.ngrid(network.uri());
        Session session = connection.createSession(Session.SESSION_TRANSACTED);
        MessageProducer producer = producer(session);
        send(session, producer, List.of("a"));
        network.requests.hold();
        send(session, producer, List.of("lost"));

        network.cut();
        network.requests.release();
        await().until(() -> network.connections() == 2);
        connection.createSession().close();
        send(session, producer, List.of("b"));

        assertRolledBack(session::commit, "rolled back");
        assertStartsClean(session, producer, queue);
    }

    @Test
    void aCommitThatAnOutageFailsWaitsForItsEnd() throws Exception {
        DistributedQueue<String> queue = queue();
        Session session = open();
        MessageProducer producer = producer(session);
        send(session, producer, List.of("a"));
        network.answers.hold();
        network.cut();
        await().until(() -> network.connections() == 2);

        Caller commit = new Caller(session::commit).awaitBlocked();
        network.answers.release();

        assertThat(commit.join()).isInstanceOf(TransactionRolledBackException.class);
        assertStartsClean(session, producer, queue);
    }

    @Test
    void aFailedCommitWaitsForCompletionListeners() throws Exception {
        queue();
        Session session = open();
        CompletableFuture<Boolean> entered = new CompletableFuture<>();
        CompletableFuture<Boolean> gate = new CompletableFuture<>();
        producer(session).send(session.createTextMessage(TOO_LARGE), new CompletionListener() {
            @Override
            public void onCompletion(Message message) {}

            @Override
            public void onException(Message message, Exception exception) {
                entered.complete(true);
                gate.join();
            }
        });
        entered.join();

        Caller commit = new Caller(session::commit);
        await().until(() -> commit.hasEnded() || commit.isIn("awaitCompletionsOfTransaction"));
        boolean returnedEarly = commit.hasEnded();
        gate.complete(true);

        assertThat(returnedEarly).isFalse();
        assertThat(commit.join()).isInstanceOf(TransactionRolledBackException.class);
    }

    @Test
    void aDeletedQueueFailsTheCommit() throws Exception {
        DistributedQueue<String> other = queue(name + "-other", settings -> settings);
        queue();
        Session session = open();
        MessageProducer producer = session.createProducer(null);
        MessageProducer toOther = session.createProducer(session.createQueue(other.name()));
        send(session, toOther, List.of("a"));
        producer.send(session.createQueue(name), session.createTextMessage("a"));

        cluster.node(1).deleteQueue(name, true);
        producer.send(session.createQueue(name), session.createTextMessage("b"));

        assertRolledBack(session::commit, name);
        assertStartsClean(session, toOther, other);
    }

    private Session openAsShop(String... addresses) throws JMSException {
        grant(addresses);
        shop = new NGridConnectionFactory(network.uri(), "shop", AmqpCluster.PASSWORD).createConnection();
        return shop.createSession(Session.SESSION_TRANSACTED);
    }

    /** Makes the server end the link to the test's queue, and holds back its notice. */
    private void revokeUnnoticed(String kept) {
        await().until(() -> !links(1, ClientLink.Role.PRODUCER).isEmpty());
        network.answers.hold();
        grant(kept);
        await().until(() -> links(1, ClientLink.Role.PRODUCER).isEmpty());
    }

    @Test
    void anEndedLinkFailsTheCommitAndThenTheFirstSend() throws Exception {
        DistributedQueue<String> other = queue(name + "-other", settings -> settings);
        DistributedQueue<String> queue = queue();
        Session session = openAsShop(name, other.name());
        MessageProducer producer = producer(session);
        MessageProducer toOther = session.createProducer(session.createQueue(other.name()));
        send(session, toOther, List.of("a"));
        send(session, producer, List.of("a"));

        revokeUnnoticed(other.name());
        send(session, producer, List.of("discarded"));
        network.answers.release();

        assertThatThrownBy(session::commit)
                .isInstanceOf(TransactionRolledBackException.class)
                .hasMessageContaining(NO_PERMISSION)
                .hasCauseInstanceOf(JMSSecurityException.class);
        assertThatThrownBy(() -> send(session, producer, List.of("b"))).isInstanceOf(JMSSecurityException.class);
        assertStartsClean(session, toOther, other);
        assertThat(queue).isEmpty();
    }

    /** Such a send never waits, so the server has not seen its transaction on the link when it ends that link. */
    @Test
    void aDiscardedSendWithAListenerFailsTheCommit() throws Exception {
        DistributedQueue<String> other = queue(name + "-other", settings -> settings);
        queue();
        Session session = openAsShop(name, other.name());
        MessageProducer producer = producer(session);
        send(session, session.createProducer(session.createQueue(other.name())), List.of("a"));
        CompletableFuture<Boolean> accepted = new CompletableFuture<>();

        revokeUnnoticed(other.name());
        producer.send(session.createTextMessage("discarded"), new CompletionListener() {
            @Override
            public void onCompletion(Message message) {
                accepted.complete(true);
            }

            @Override
            public void onException(Message message, Exception exception) {
                accepted.complete(false);
            }
        });
        network.answers.release();

        assertRolledBack(session::commit, "A link on which it was sending has failed");
        assertThat(accepted.get(HANG, TimeUnit.MILLISECONDS)).isFalse();
        assertThat(other).isEmpty();
    }

    @Test
    void aMissingPermissionFailsTheFirstSendAndARevokedOneTheCommit() {
        DistributedQueue<String> queue = queue();
        DistributedQueue<String> other = queue(name + "-other", settings -> settings);
        grant(name, other.name());
        try (JMSContext context = context("shop")) {
            Queue destination = context.createQueue(name);
            context.createProducer().send(destination, "a");
            grant(other.name());
            try (JMSContext sibling = context.createContext(Session.AUTO_ACKNOWLEDGE)) {
                var _ = sibling.createProducer(); // the connection's loop answers this after it has applied the change
            }
            context.createProducer().send(destination, "b");
            assertRolledBack(context::commit, "lacks the permission");

            context.createProducer().send(context.createQueue(other.name()), "c");
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(() -> context.createProducer().send(destination, "d"))
                        .hasCauseInstanceOf(JMSSecurityException.class);
            }
            assertRolledBack(context::commit, "lacks the permission");
        }
        assertThat(queue).isEmpty();
        assertThat(other).isEmpty();
    }

    private void grant(String... addresses) {
        AmqpConfig config =
                AmqpCluster.config().role("shop", Permission.SEND, addresses).build();
        cluster.server(1).updateAccess(config);
    }

    @Test
    void aSenderWithoutCreditBlocksUntilItsTimeout() throws Exception {
        DistributedQueue<String> queue = queue();
        Session session = open("jms.sendTimeout=1500");
        MessageProducer producer = producer(session);
        send(session, producer, List.of("a"));
        AtomicInteger returned = new AtomicInteger();

        network.answers.hold();
        assertThatThrownBy(() -> {
                    while (returned.get() < 1_000) {
                        send(session, producer, List.of("b"));
                        returned.incrementAndGet();
                    }
                })
                .hasMessageContaining("Timed out waiting for credit")
                .hasMessageContaining(ROLLBACK_ONLY);
        network.answers.release();

        assertThat(returned.get()).isBetween(49, 100);
        assertRolledBack(session::commit, "rolled back");
        assertStartsClean(session, producer, queue);
    }

    @Test
    void anExplicitOptionMakesEverySendWait() throws Exception {
        queue();
        Session session = open("jms.forceSyncSend=true");
        MessageProducer producer = producer(session);
        send(session, producer, List.of("a"));

        assertThatThrownBy(() -> send(session, producer, List.of(TOO_LARGE))).hasMessageContaining("message.size.max");
        assertRolledBack(session::commit, "message.size.max");
    }
}
