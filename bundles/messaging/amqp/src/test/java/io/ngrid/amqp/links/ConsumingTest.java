package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.ClientLink;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.ElementState;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueElement;
import io.ngrid.api.TopicSettings;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.FaultProxy;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.qpid.protonj2.client.Delivery;
import org.apache.qpid.protonj2.client.DeliveryState;
import org.apache.qpid.protonj2.client.Receiver;
import org.apache.qpid.protonj2.client.ReceiverOptions;
import org.apache.qpid.protonj2.client.SessionOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsumingTest extends LinksFixture {
    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(directory, 1);
    }

    private Receiver receiver(String address) throws Exception {
        return cluster.proton(1)
                .openReceiver(address, new ReceiverOptions().autoAccept(false).creditWindow(0));
    }

    private static Delivery pull(Receiver receiver) throws Exception {
        Delivery delivery = receiver.addCredit(1).receive(HANG, TimeUnit.MILLISECONDS);
        assertThat(delivery).isNotNull();
        return delivery;
    }

    private static void assertNothingFor(Receiver receiver) throws Exception {
        receiver.addCredit(1).drain().get(HANG, TimeUnit.MILLISECONDS);
        assertThat(receiver.tryReceive()).isNull();
    }

    @Test
    void operatorsSeeWhichClientHoldsAMessageAndWhichOneItHandles() throws Exception {
        DistributedQueue<String> queue = queue();
        queue.addAll(numbers(0, 3));
        Receiver receiver = receiver(name);
        List<Delivery> held = List.of(pull(receiver), pull(receiver), pull(receiver));
        NodeAdmin view = (NodeAdmin) cluster.node(1);
        assertThat(view.holders(cluster.node(1).id().value(), name, List.of(1L, 2L, 3L))
                        .values())
                .hasSize(3)
                .allMatch(holder ->
                        holder.consumer().matches("AMQP client .+ \\(user tester, connection amqp-\\d+@node-1\\)"));

        held.get(0).accept();
        held.get(1).reject("bad", "no customer");
        await().untilAsserted(() -> assertThat(view.reports().get(0).consumers())
                .filteredOn(consumer -> consumer.queue().equals(name))
                .map(consumer -> consumer.held() + " " + consumer.longestSequence())
                .containsExactly("1 3"));
        assertThat(queue.deadLetters(0, 1).get(0).reason()).contains("no customer [AMQP client ");
    }

    @Test
    void receiveNoWaitSeesEveryAcceptedMessage() throws Exception {
        DistributedQueue<String> queue = queue();
        for (String prefetch : List.of(NO_PREFETCH, "jms.prefetchPolicy.all=10")) {
            for (String selector : List.of("", "JMSPriority = 4")) {
                Session session = session(prefetch);
                MessageConsumer consumer = session.createConsumer(session.createQueue(name), selector);
                for (String text : numbers(0, 20)) {
                    assertThat(consumer.receiveNoWait()).isNull();
                    queue.add(text);
                    assertThat(text(consumer.receiveNoWait())).isEqualTo(text);
                }
                session.close();
            }
        }
    }

    @Test
    void noMoreIsLeasedThanTheCredit() throws Exception {
        DistributedQueue<String> queue = queue();
        Receiver receiver = receiver(name);
        assertNothingFor(receiver);
        queue.addAll(numbers(0, 100));
        receiver.addCredit(7).drain().get(HANG, TimeUnit.MILLISECONDS);
        assertThat(elements(queue, ElementState.IN_FLIGHT)).hasSize(7);
    }

    @Test
    void acknowledgementsTakeEffectBeforeTheCloseIsAnswered() throws Exception {
        DistributedQueue<String> queue = queue();
        queue.addAll(numbers(0, 600));
        Connection connection = cluster.jms(1);
        assertThat(receive(consumer(connection.createSession()), 500)).isEqualTo(numbers(0, 500));
        awaitInFlight(queue, 100);
        connection.close();

        assertThat(queue).containsExactlyElementsOf(numbers(500, 600));
        assertThat(elements(queue, ElementState.READY)).allMatch(element -> element.attempts() == 0);
    }

    @Test
    void closingASessionCountsOnlyWhatItsApplicationHasSeen() throws Exception {
        DistributedQueue<String> queue = queue();
        queue.addAll(numbers(0, 4));
        Session session = session(Session.CLIENT_ACKNOWLEDGE);
        receive(consumer(session), 2);
        awaitInFlight(queue, 4);
        session.close();
        assertThat(elements(queue, ElementState.READY))
                .extracting(QueueElement::attempts)
                .containsExactly(1, 1, 0, 0);
    }

    @Test
    void anAbruptDisconnectReturnsEverythingWithOneAttempt() throws Exception {
        DistributedQueue<String> queue = queue();
        offerToGroup(queue, "g", numbers(0, 3));
        queue.addAll(numbers(3, 5));
        try (FaultProxy proxy = FaultProxy.to(cluster.port(1))) {
            Connection connection = cluster.jms("amqp://127.0.0.1:" + proxy.port(), AmqpCluster.USER);
            receive(consumer(connection.createSession(Session.CLIENT_ACKNOWLEDGE)), 5);
            proxy.cut();
            awaitInFlight(queue, 0);
        }
        MessageConsumer consumer = consumer(session());
        for (int i = 0; i < 5; i++) {
            Message message = next(consumer);
            assertThat(message.getJMSRedelivered()).isTrue();
            assertThat(message.getIntProperty("JMSXDeliveryCount")).isEqualTo(2);
        }
    }

    @Test
    void outcomesMeanWhatTheSpecificationSays() throws Exception {
        DistributedQueue<String> queue = queue();
        queue.add("a");
        Receiver receiver = receiver(name);
        pull(receiver).release();
        pull(receiver).modified(false, false);
        Delivery third = pull(receiver);
        assertThat(third.message().deliveryCount()).isZero();
        third.modified(true, false);
        Delivery fourth = pull(receiver);
        assertThat(fourth.message().deliveryCount()).isEqualTo(1);
        fourth.settle();
        Delivery fifth = pull(receiver);
        assertThat(fifth.message().deliveryCount()).isEqualTo(2);
        fifth.reject("app:invalid", "no such customer");
        receiver.close();
        assertThat(queue.deadLetters(0, 10)).singleElement().asString().contains("app:invalid no such customer");
    }

    @Test
    void anUndeliverableMessageGoesOnlyToOtherLinks() throws Exception {
        queue().addAll(List.of("a", "b"));
        Receiver receiver = receiver(name);
        pull(receiver).modified(true, true);
        assertThat(pull(receiver).accept().message().body()).isEqualTo("b");
        assertNothingFor(receiver);
        assertThat(pull(receiver(name)).message().body()).isEqualTo("a");
    }

    @Test
    void aRejectedDeadLetterStaysAndDoesNotLoop() throws Exception {
        DistributedQueue<String> queue = queue();
        queue.add("a");
        queue.receive(Duration.ZERO, Duration.ofMinutes(1)).orElseThrow().reject("bad");
        Receiver receiver = receiver(name + ".dlq");
        pull(receiver).reject("app:invalid", "still bad");
        assertNothingFor(receiver);

        Receiver other = receiver(name + ".dlq");
        assertThat(pull(other).accept().message().body()).isEqualTo("a");
        other.close();
        assertGone(queue);
    }

    @Test
    void aClientThatSettlesSecondLearnsTheResult() throws Exception {
        DistributedQueue<String> queue = queue();
        long first = queue.offer("a", OfferOptions.NONE).sequence();
        queue.add("b");
        Receiver receiver = receiver(name);
        Delivery stale = pull(receiver);
        Delivery valid = pull(receiver);
        queue.admin().delete(first);
        stale.disposition(DeliveryState.accepted(), false);
        valid.disposition(DeliveryState.accepted(), false);

        await().until(() -> stale.remoteSettled() && valid.remoteSettled());
        assertThat(stale.remoteState().getType()).isEqualTo(DeliveryState.Type.MODIFIED);
        assertThat(valid.remoteState().getType()).isEqualTo(DeliveryState.Type.ACCEPTED);
        assertGone(queue);
    }

    @Test
    void aPresettledConsumerGetsMessagesThatAreGone() throws Exception {
        DistributedQueue<String> queue = queue();
        queue.addAll(numbers(0, 50));
        MessageConsumer consumer = consumer(session("jms.presettlePolicy.presettleConsumers=true"));
        assertThat(receive(consumer, 50)).isEqualTo(numbers(0, 50));
        assertGone(queue);
    }

    @Test
    void aSelectorLeasesOnlyItsMatches() throws Exception {
        DistributedQueue<String> queue = queue();
        queue.offerAll(numbers(0, 600), text -> OfferOptions.NONE.withHeader("kind", text.endsWith("99") ? "a" : "b"));
        var held = queue.receive(100, Duration.ZERO, Duration.ofMinutes(1));
        Session session = session();
        MessageConsumer consumer = session.createConsumer(session.createQueue(name), "kind = 'a'");
        assertThat(receive(consumer, 5)).containsExactly("199", "299", "399", "499", "599");
        queue.releaseAllAsync(held).join();
        assertThat(receive(consumer, 1)).containsExactly("99");
        consumer.close();

        assertThat(elements(queue, ElementState.READY).stream().skip(99))
                .hasSize(495)
                .allMatch(element -> element.node().isEmpty());
    }

    @Test
    void aSubscriberDiscardsWhatItsSelectorExcludes() throws Exception {
        cluster.node(1).createTopic(TopicSettings.of(name, "string"));
        DistributedTopic<String> topic = cluster.node(1).topic(name, Codecs.string());
        Session session = session("jms.clientID=selecting");
        MessageConsumer consumer = session.createDurableConsumer(session.createTopic(name), "s", "kind = 'a'", false);
        for (String kind : List.of("b", "b", "a")) {
            topic.publish(kind, OfferOptions.NONE.withHeader("kind", kind));
        }
        assertThat(receive(consumer, 1)).containsExactly("a");
        consumer.close();
        assertGone(cluster.node(1).queue(topic.subscriptions().get(0).name(), Codecs.string()));
    }

    @Test
    @Tag("jms")
    void aClientThatAcknowledgesLateGetsMoreOfAGroup() throws Exception {
        DistributedQueue<String> queue = queue();
        offerToGroup(queue, "g", numbers(0, 5));
        Session session = session(Session.CLIENT_ACKNOWLEDGE);
        MessageConsumer consumer = consumer(session);
        assertThat(receive(consumer, 4)).isEqualTo(numbers(0, 4));
        next(consumer).acknowledge();
        session.close();
        assertGone(queue);
    }

    @Test
    void aGroupIsNeverAcknowledgedOutOfOrder() throws Exception {
        DistributedQueue<String> queue = queue();
        offerToGroup(queue, "g", numbers(0, 2));
        Receiver receiver = receiver(name);
        Delivery first = pull(receiver);
        Delivery second = pull(receiver);
        first.release();
        second.accept();

        assertThat(pull(receiver).accept().message().body()).isEqualTo("0");
        assertThat(pull(receiver).accept().message().body()).isEqualTo("1");
        receiver.close();
        assertGone(queue);
    }

    @Test
    void aBrowserShowsWaitingMessagesInTheOrderOfDelivery() throws Exception {
        DistributedQueue<String> queue = queue();
        queue.add("normal");
        queue.offer("urgent", OfferOptions.NONE.withPriority(9));
        queue.offer("delayed", OfferOptions.NONE.withDelay(Duration.ofHours(1)));
        offerToGroup(queue, "g", numbers(0, 3));

        assertThat(browse("")).containsExactly("urgent", "normal", "0", "1", "2");
        assertThat(browse("JMSPriority > 4")).containsExactly("urgent");
        queue.admin().pause();
        assertThat(browse("")).containsExactly("normal", "urgent", "0", "1", "2");
        assertThat(elements(queue, ElementState.READY))
                .hasSize(3)
                .allMatch(element -> element.node().isEmpty());
    }

    @Test
    void aBrowserReadsBeyondItsPrefetch() throws Exception {
        queue().addAll(numbers(0, 1_500));
        assertThat(browse("")).isEqualTo(numbers(0, 1_500));
    }

    private List<String> browse(String selector) throws JMSException {
        Session session = session();
        List<String> texts = new ArrayList<>();
        Enumeration<?> messages =
                session.createBrowser(session.createQueue(name), selector).getEnumeration();
        while (messages.hasMoreElements()) {
            texts.add(text((Message) messages.nextElement()));
        }
        return texts;
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "JMSPriority = 4"})
    void aStrictQueueDeliversOneMessageAtATime(String selector) throws Exception {
        name += selector.length();
        DistributedQueue<String> queue =
                queue(settings -> settings.with(settings.deliveries().withStrict(true)));
        offerToGroup(queue, "group", numbers(0, 4));
        queue.offerAll(numbers(4, 8));
        Session session = session(Session.CLIENT_ACKNOWLEDGE);
        MessageConsumer consumer = session.createConsumer(session.createQueue(name), selector);
        for (String expected : numbers(0, 8)) {
            Message message = next(consumer);
            assertThat(text(message)).isEqualTo(expected);
            assertThat(elements(queue, ElementState.IN_FLIGHT)).hasSize(1);
            message.acknowledge();
        }
    }

    @Test
    void aPausedQueueDeliversAfterItsResumption() throws Exception {
        DistributedQueue<String> queue = queue();
        queue.admin().pause();
        queue.add("a");
        MessageConsumer consumer = consumer(session());
        assertThat(consumer.receiveNoWait()).isNull();
        queue.admin().resume();
        assertThat(receive(consumer, 1)).containsExactly("a");
    }

    @Test
    void aDeletedQueueEndsItsConsumers() throws Exception {
        queue();
        Session session = session();
        MessageConsumer plain = consumer(session);
        MessageConsumer selecting = session.createConsumer(session.createQueue(name), "a = 1");
        await().until(() -> links(1, ClientLink.Role.CONSUMER).size() == 2);
        cluster.node(1).deleteQueue(name, true);

        await().until(() -> links(1, ClientLink.Role.CONSUMER).isEmpty());
        for (MessageConsumer consumer : List.of(plain, selecting)) {
            assertThatThrownBy(() -> consumer.receive(HANG)).hasStackTraceContaining("deleted");
        }
    }

    @Test
    @Tag("jms")
    void aClientThatStopsReadingHoldsLittle() throws Exception {
        DistributedQueue<String> queue = queue();
        try (FaultProxy proxy = FaultProxy.to(cluster.port(1))) {
            consumer(cluster.jms("amqp://127.0.0.1:" + proxy.port(), AmqpCluster.USER)
                    .createSession());
            await().until(() -> links(1, ClientLink.Role.CONSUMER).stream().anyMatch(link -> link.credit() == 1_000));
            proxy.pace(1);
            queue.addAll(Collections.nCopies(12, "x".repeat(4 << 20)));
            queue.add("last");

            MessageConsumer other = consumer(session());
            int received = 0;
            while (!text(next(other)).equals("last")) {
                received++;
            }
            assertThat(received).isGreaterThanOrEqualTo(6);
            proxy.cut();
        }
    }

    @Test
    void aMessageCanExceedTheWindowOfItsSession() throws Exception {
        List<String> texts = List.of("x".repeat(1 << 20), "y".repeat(1 << 20));
        queue().addAll(texts);
        var receiver = cluster.proton(1)
                .openSession(new SessionOptions().incomingCapacity(3 << 19))
                .openReceiver(name);
        for (String text : texts) {
            assertThat(receiver.receive(HANG, TimeUnit.MILLISECONDS).message().body())
                    .isEqualTo(text);
        }
    }
}
