package io.ngrid.amqp.links;

import static io.ngrid.amqp.Refusals.NEVER_FITS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.ClientLink;
import io.ngrid.api.Codecs;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.qpid.protonj2.client.ReceiverOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionsTest extends LinksFixture {
    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(directory, 1, server -> server.settings(Map.of("transactions.max", "3")));
    }

    private Session transacted(String... options) throws JMSException {
        return session(Session.SESSION_TRANSACTED, options);
    }

    @Test
    void sendsAndAcknowledgementsTakeEffectTogether() throws Exception {
        DistributedQueue<String> input = queue();
        DistributedQueue<String> output = queue(name + "2", settings -> settings);
        input.addAll(numbers(0, 3));
        Session session = transacted();
        MessageConsumer consumer = consumer(session);
        MessageProducer producer = session.createProducer(session.createQueue(output.name()));

        send(session, producer, receive(consumer, 3));
        session.rollback();
        assertThat(output).isEmpty();

        send(session, producer, receive(consumer, 3));
        consumer.close();
        session.commit();
        assertThat(output).containsExactlyElementsOf(numbers(0, 3));
        assertGone(input);
    }

    @Test
    @Tag("jms")
    void aTransactionHoldsTenThousandMessages() throws Exception {
        DistributedQueue<String> queue = queue();
        Session session = transacted();
        MessageProducer producer = producer(session);
        send(session, producer, Collections.nCopies(10_000, "x".repeat(500)));
        session.commit();
        assertThat(queue.size()).isEqualTo(10_000);

        receive(consumer(session), 10_000);
        session.commit();
        assertGone(queue);

        send(session, producer, numbers(0, 10_001));
        assertThatThrownBy(session::commit)
                .isInstanceOf(TransactionRolledBackException.class)
                .hasMessageContaining("more than 10000");
        assertGone(queue);
    }

    @Test
    @Tag("jms")
    void aClientThatReceivesFarBeyondTheLimitReachesItsCommit() throws Exception {
        DistributedQueue<String> queue = queue();
        int size = 10_100;
        queue.addAll(numbers(0, size));
        Session session = transacted();
        MessageConsumer consumer = consumer(session);

        // The message that exceeds the limit returns those before it, so they arrive twice.
        receive(consumer, size + 10_001);
        assertThat(consumer.receiveNoWait()).isNull();
        assertThatThrownBy(session::commit).hasMessageContaining("more than 10000");

        List<String> received = new ArrayList<>(receive(consumer, size / 2));
        session.commit();
        received.addAll(receive(consumer, size / 2));
        session.commit();
        assertThat(received).isEqualTo(numbers(0, size));
        assertGone(queue);
    }

    @Test
    void aTransactionBeyondEightMebibytesRollsBack() throws Exception {
        DistributedQueue<String> queue = queue();
        Session session = transacted();
        MessageProducer producer = producer(session);
        send(session, producer, Collections.nCopies(9, "x".repeat(1 << 20)));
        assertThatThrownBy(session::commit)
                .isInstanceOf(TransactionRolledBackException.class)
                .hasMessageContaining("8 MiB");

        send(session, producer, List.of("next"));
        session.commit();
        assertThat(queue).containsExactly("next");
    }

    @Test
    void aRefusedMessageRollsItsTransactionBack() throws Exception {
        DistributedQueue<String> queue = queue();
        Session session = transacted();
        MessageProducer producer = producer(session);
        send(session, producer, List.of("a"));
        producer.send(session.createObjectMessage(1));
        assertThatThrownBy(session::commit).isInstanceOf(TransactionRolledBackException.class);
        assertGone(queue);
    }

    @Test
    void otherClientsGetTheStandardConditionForARollback() throws Exception {
        queue();
        var session = cluster.proton(1).openSession().beginTransaction();
        session.openSender(name).send(org.apache.qpid.protonj2.client.Message.create(1));
        assertThatThrownBy(session::commitTransaction).hasMessageContaining("amqp:transaction:rollback");
    }

    @Test
    void aStaleDeliveryRollsItsTransactionBack() throws Exception {
        DistributedQueue<String> queue = queue();
        long first = queue.offer("a", OfferOptions.NONE).sequence();
        queue.add("b");
        Session session = transacted();
        MessageConsumer consumer = consumer(session);
        receive(consumer, 2);
        send(session, producer(session), List.of("result"));
        queue.admin().delete(first);

        assertThatThrownBy(session::commit).isInstanceOf(TransactionRolledBackException.class);
        assertThat(receive(consumer, 1)).containsExactly("b");
        session.commit();
        assertGone(queue);
    }

    @Test
    void duplicatesAreOmitted() throws Exception {
        DistributedQueue<String> queue = queue();
        Session session = transacted();
        MessageProducer producer = producer(session);
        for (List<String> texts : List.of(List.of("a"), List.of("b", "a", "b", "c"))) {
            for (String text : texts) {
                Message message = session.createTextMessage(text);
                message.setStringProperty("_AMQ_DUPL_ID", text);
                producer.send(message);
            }
            session.commit();
        }
        assertThat(queue).containsExactly("a", "b", "c");
    }

    @Test
    void aCommitWaitsForAFullQueueUnlessItCanNeverFit() throws Exception {
        DistributedQueue<String> queue = queue(settings -> settings.withCapacity(2));
        queue.add("first");
        Session session = transacted();
        MessageProducer producer = producer(session);
        send(session, producer, numbers(0, 3));
        assertThatThrownBy(session::commit).hasMessageContaining(NEVER_FITS);

        send(session, producer, numbers(0, 2));
        CompletableFuture<Void> commit = CompletableFuture.runAsync(() -> {
            try {
                session.commit();
            } catch (JMSException e) {
                throw new CompletionException(e);
            }
        });
        assertThatThrownBy(() -> commit.get(300, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        assertThat(queue.poll()).isEqualTo("first");
        commit.get(HANG, TimeUnit.MILLISECONDS);
        assertThat(queue).containsExactlyElementsOf(numbers(0, 2));
    }

    @Test
    void aTransactionAndTheWaitOfItsCommitTimeOut(@TempDir Path directory) throws Exception {
        try (AmqpCluster hasty =
                AmqpCluster.start(directory, 1, server -> server.settings(Map.of("transaction.timeout", "200ms")))) {
            DistributedQueue<String> queue = hasty.node(1).queue(name, Codecs.string());
            queue.add("a");
            Session session = hasty.jms(1, NO_PREFETCH).createSession(Session.SESSION_TRANSACTED);
            next(consumer(session));
            send(session, producer(session), List.of("late"));
            await().until(() ->
                    queue.size() == 1 && elements(queue, ElementState.IN_FLIGHT).isEmpty());
            assertThatThrownBy(session::commit)
                    .isInstanceOf(TransactionRolledBackException.class)
                    .hasMessageContaining("transaction.timeout");

            hasty.node(1).changeQueue(QueueSettings.of(name, "string").withCapacity(1));
            send(session, producer(session), List.of("b"));
            assertThatThrownBy(session::commit).isInstanceOf(TransactionRolledBackException.class);
            assertThat(queue).containsExactly("a");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionThatHasTimedOutCostsItsMessagesOneAttempt(boolean ngridFactory, @TempDir Path directory)
            throws Exception {
        try (AmqpCluster hasty =
                AmqpCluster.start(directory, 1, server -> server.settings(Map.of("transaction.timeout", "200ms")))) {
            hasty.node(1)
                    .createQueue(QueueSettings.of(name, "string").with(DeliverySettings.UNSET.withMaxDeliveries(2)));
            DistributedQueue<String> queue = hasty.node(1).queue(name, Codecs.string());
            queue.add("a");
            Connection connection = ngridFactory ? hasty.ngrid(hasty.uri(1)) : hasty.jms(1);
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            MessageConsumer consumer = consumer(session);
            next(consumer);
            send(session, producer(session), List.of("late"));

            // A batch that ends when the queue is empty does not notice the timeout.
            assertThat(receive(consumer, 1)).containsExactly("a");
            queue.add("b");
            assertThat(receive(consumer, 1)).containsExactly("b");
            assertThat(consumer.receiveNoWait()).isNull();
            assertThatThrownBy(session::commit).hasMessageContaining("transaction.timeout");

            assertThat(elements(queue, ElementState.DEAD)).isEmpty();
            assertThat(receive(consumer, 2)).containsExactly("a", "b");
            session.commit();
            assertGone(queue);
        }
    }

    @Test
    void aMessageThatIsSettledAfterARefusedSendStillBecomesADeadLetter() throws Exception {
        DistributedQueue<String> queue =
                queue(name, settings -> settings.with(DeliverySettings.UNSET.withMaxDeliveries(2)));
        queue.add("a");
        var session = cluster.proton(1).openSession();
        var receiver = session.openReceiver(name, new ReceiverOptions().autoAccept(false));
        var anonymous = session.openAnonymousSender();

        for (int attempt = 1; attempt <= 2; attempt++) {
            var delivery = receiver.receive();
            session.beginTransaction();
            anonymous.send(org.apache.qpid.protonj2.client.Message.create("has no address"));
            delivery.accept();
            assertThatThrownBy(session::commitTransaction).hasMessageContaining("One of its messages was refused");
        }

        assertThat(elements(queue, ElementState.DEAD)).hasSize(1);
    }

    @Test
    void aTransactionThatHasOnlyReceivedDoesNotTimeOut(@TempDir Path directory) throws Exception {
        try (AmqpCluster hasty =
                AmqpCluster.start(directory, 1, server -> server.settings(Map.of("transaction.timeout", "200ms")))) {
            DistributedQueue<String> queue = hasty.node(1).queue(name, Codecs.string());
            queue.addAll(List.of("job", "other"));
            Session job = hasty.jms(1, NO_PREFETCH).createSession(Session.SESSION_TRANSACTED);
            next(consumer(job));

            // A transaction that began later shows that the timeout has passed.
            Session other = hasty.jms(1, NO_PREFETCH).createSession(Session.SESSION_TRANSACTED);
            next(consumer(other));
            send(other, producer(other), List.of("late"));
            await().until(() -> elements(queue, ElementState.IN_FLIGHT).size() == 1);

            job.commit();
            assertThat(queue).containsExactly("other");
        }
    }

    @Test
    void openTransactionsAreLimited() throws Exception {
        Connection connection = cluster.jms(1);
        List<Session> sessions = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            sessions.add(connection.createSession(Session.SESSION_TRANSACTED));
        }
        assertThatThrownBy(() -> connection.createSession(Session.SESSION_TRANSACTED))
                .hasMessageContaining("transactions.max");
        send(sessions.get(0), producer(sessions.get(0)), List.of("a"));
        sessions.get(0).commit();
        sessions.get(0).close();
        connection.createSession(Session.SESSION_TRANSACTED).commit();
    }

    @Test
    void earlyRollbacksKeepTheOrderAndTheLastMakesADeadLetter() throws Exception {
        DistributedQueue<String> queue = queue(settings -> settings.with(DeliverySettings.UNSET.withMaxDeliveries(4)));
        queue.addAll(numbers(0, 5));
        Session session = transacted();
        MessageConsumer consumer = consumer(session);
        for (int attempt = 1; attempt <= 4; attempt++) {
            Message message = next(consumer);
            assertThat(text(message)).isEqualTo("0");
            assertThat(message.getIntProperty("JMSXDeliveryCount")).isEqualTo(attempt);
            session.rollback();
        }
        Message following = next(consumer);
        assertThat(text(following)).isEqualTo("1");
        assertThat(following.getJMSRedelivered()).isFalse();
        assertThat(queue.deadLetters(0, 10)).singleElement().asString().contains("rolled the transaction back");
    }

    @Test
    void laterRollbacksDelayOnlyTheirMessages() throws Exception {
        DistributedQueue<String> queue = queue();
        queue.addAll(List.of("poison", "other"));
        for (int i = 0; i < 12; i++) {
            queue.receive(Duration.ZERO, Duration.ofMinutes(1)).orElseThrow().nack();
        }
        Session session = transacted();
        MessageConsumer consumer = consumer(session);
        assertThat(receive(consumer, 1)).containsExactly("poison");
        session.rollback();

        assertThat(elements(queue, ElementState.DELAYED))
                .extracting(QueueElement::element)
                .containsExactly("poison");
        assertThat(receive(consumer, 1)).containsExactly("other");
    }

    @Test
    void aSessionGetsTenMessagesOfAGroupBeforeItCommits() throws Exception {
        for (String prefetch : List.of(NO_PREFETCH, "jms.prefetchPolicy.all=1000")) {
            DistributedQueue<String> queue = cluster.node(1).queue(name, Codecs.string());
            offerToGroup(queue, "g", numbers(0, 5));
            Session session = transacted(prefetch);
            MessageConsumer consumer = consumer(session);
            assertThat(receive(consumer, 5)).isEqualTo(numbers(0, 5));
            offerToGroup(queue, "g", numbers(5, 12));
            assertThat(receive(consumer, 5)).isEqualTo(numbers(5, 10));

            session.rollback();
            assertThat(receive(consumer, 12)).isEqualTo(numbers(0, 12));
            session.commit();
            session.close();
            assertGone(queue);
        }
    }

    @Test
    @Tag("jms")
    void aGroupRecoversFromARollbackAfterWhichItsClientKeepsItsPrefetch() throws Exception {
        DistributedQueue<String> queue = queue(settings -> settings.with(DeliverySettings.UNSET.withMaxDeliveries(0)));
        offerToGroup(queue, "g", numbers(0, 6));
        Session session =
                cluster.jms(cluster.failoverUri(1), AmqpCluster.USER).createSession(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = consumer(session);
        receive(consumer, 3);
        await().until(() -> elements(queue, ElementState.IN_FLIGHT).size() > 3);
        producer(session).send(session.createObjectMessage(1));
        assertThatThrownBy(session::commit).isInstanceOf(TransactionRolledBackException.class);

        List<String> committed = new ArrayList<>();
        for (int failures = 0; committed.size() < 6; ) {
            List<String> pair = receive(consumer, 2);

            try {
                session.commit();
                committed.addAll(pair);
            } catch (TransactionRolledBackException e) {
                assertThat(++failures).isLessThan(15);
            }
        }
        assertThat(committed).isEqualTo(numbers(0, 6));
    }

    @Test
    @Tag("jms")
    void messagesThatQpidJmsHasReceivedBeforeItsCoordinatorReturn() throws Exception {
        DistributedQueue<String> queue = queue();
        queue.add("a");
        var options = new org.apache.qpid.protonj2.client.ConnectionOptions()
                .user(AmqpCluster.USER)
                .password(AmqpCluster.PASSWORD)
                .properties(Map.of("product", "QpidJMS"));
        var session = cluster.proton(1, options).openSession();
        var receiver =
                session.openReceiver(name, new org.apache.qpid.protonj2.client.ReceiverOptions().autoAccept(false));
        assertThat(receiver.receive(HANG, TimeUnit.MILLISECONDS)).isNotNull();

        session.beginTransaction();
        awaitInFlight(queue, 0);
        assertThat(queue).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 100})
    void aCommitThatAFailoverHasInterruptedDoublesNothing(int prefetch) throws Exception {
        name += prefetch;
        DistributedQueue<String> queue = queue();
        queue.offerAll(numbers(0, 8));
        Session session = cluster.jms(cluster.failoverUri(1) + "&jms.prefetchPolicy.all=" + prefetch, AmqpCluster.USER)
                .createSession(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = consumer(session);
        next(consumer);
        cluster.restartServer(1);
        await().until(() -> links(1, ClientLink.Role.CONSUMER).stream().anyMatch(link -> link.unsettled() > 1));
        next(consumer);
        assertThatThrownBy(session::commit).isInstanceOf(TransactionRolledBackException.class);

        List<String> committed = new ArrayList<>();
        while (committed.size() < 8) {
            String text = text(next(consumer));
            try {
                session.commit();
                committed.add(text);
            } catch (TransactionRolledBackException e) {
                // The client can find another transaction in doubt while it connects again.
            }
        }
        assertThat(committed).containsExactlyInAnyOrderElementsOf(numbers(0, 8));
        assertGone(queue);
    }

    @Test
    void aSubscriberThatHasClosedStaysPartOfItsTransaction() throws Exception {
        cluster.node(1).createTopic(TopicSettings.of(name, "string"));
        DistributedQueue<String> output = queue(name + "2", settings -> settings);
        var session = cluster.proton(1).openSession();
        var options = new org.apache.qpid.protonj2.client.ReceiverOptions();
        options.sourceOptions().capabilities("topic");
        var receiver = session.openReceiver(name, options);
        receiver.openFuture().get();
        cluster.node(1).topic(name, Codecs.string()).publish("a");

        session.beginTransaction();
        assertThat(receiver.receive(HANG, TimeUnit.MILLISECONDS)).isNotNull();
        receiver.close();
        session.openSender(output.name()).send(org.apache.qpid.protonj2.client.Message.create("b"));
        session.commitTransaction();

        assertThat(output).containsExactly("b");
        await().until(() ->
                cluster.node(1).topic(name, Codecs.string()).subscriptions().isEmpty());
    }
}
