package io.ngrid.amqp.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.NodeStatus;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What everyday patterns write, and that their shortcuts lose nothing. It counts fsyncs, and measures no time. */
class RoundTripsTest extends LinksFixture {
    private static final int COUNT = 40;

    /** Ticks and lease renewals add a few writes. */
    private static final int MAX_FSYNCS = COUNT * 3 / 2;

    @Override
    AmqpCluster start(Path directory) {
        return AmqpCluster.start(directory, 1);
    }

    private NodeStatus status() {
        return ((NodeAdmin) cluster.node(1)).statusNow();
    }

    private void awaitWaiter() {
        await().until(() ->
                status().queues().stream().anyMatch(view -> view.name().equals(name) && view.waiters() == 1));
    }

    private Session open() throws JMSException {
        return cluster.ngrid(cluster.uri(1)).createSession();
    }

    @Test
    void aWaitingReceiveSharesTheFsyncOfItsOffer() throws Exception {
        DistributedQueue<String> queue = queue();
        long before = status().disk().fsyncs();

        for (String text : numbers(0, COUNT)) {
            CompletableFuture<List<Delivery<String>>> received =
                    queue.receiveAsync(1, Duration.ofMillis(HANG), Duration.ofHours(1));
            awaitWaiter();
            queue.add(text);
            assertThat(received.get(HANG, TimeUnit.MILLISECONDS))
                    .extracting(Delivery::element)
                    .containsExactly(text);
        }

        assertThat(status().disk().fsyncs() - before).isLessThan(MAX_FSYNCS);
    }

    @Test
    void aWaitingSubscriberSharesTheFsyncOfItsPublication() throws Exception {
        Session sending = open();
        cluster.node(1).createTopic(TopicSettings.of("news", "string"));
        DistributedQueue<String> subscription =
                queue(settings -> settings.with(DeliverySettings.UNSET.withTopic("news")));
        MessageProducer producer = sending.createProducer(sending.createTopic("news"));

        long before = status().disk().fsyncs();

        for (String text : numbers(0, COUNT)) {
            CompletableFuture<List<Delivery<String>>> received =
                    subscription.receiveAsync(1, Duration.ofMillis(HANG), Duration.ofHours(1));
            awaitWaiter();
            send(sending, producer, List.of(text));
            assertThat(received.get(HANG, TimeUnit.MILLISECONDS))
                    .extracting(Delivery::element)
                    .containsExactly(text);
        }

        assertThat(status().disk().fsyncs() - before).isLessThan(MAX_FSYNCS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOnlyConsumerSharesFsyncsWhileItHoldsABatch(boolean stock) throws Exception {
        name += stock;
        DistributedQueue<String> queue = queue();
        MessageConsumer consumer = consumer(
                (stock ? cluster.jms(1) : cluster.ngrid(cluster.uri(1))).createSession(Session.CLIENT_ACKNOWLEDGE));

        // How often depends on the speed of the machine, because a pause of 200 ms makes it busy again.
        await().pollInterval(Duration.ofMillis(70)).until(() -> {
            long before = status().disk().fsyncs();
            queue.add("text");
            assertThat(text(next(consumer))).isEqualTo("text");
            return elements(queue, ElementState.IN_FLIGHT).size() > 5
                    && status().disk().fsyncs() - before == 1;
        });
    }

    @ParameterizedTest
    @CsvSource({
        "strict,worker", "strict,prefetching", "strict,listener", "strict,transacted",
        "key,worker", "key,prefetching", "key,listener", "key,transacted"
    })
    void anOrderedElementTakesAboutOneFsync(String order, String kind) throws Exception {
        name += order + kind;
        DistributedQueue<String> queue =
                queue(settings -> settings.with(DeliverySettings.UNSET.withStrict(order.equals("strict"))));
        OfferOptions options = order.equals("key") ? OfferOptions.NONE.withOrderingKey("customer") : OfferOptions.NONE;
        BlockingQueue<String> handled = new LinkedBlockingQueue<>();
        List<String> elements = numbers(0, 2 * COUNT);

        try (AutoCloseable consumer = consume(kind, queue, handled)) {
            // An acknowledgement waits for its receive for only 1 ms, which a busy machine exceeds in some rounds.
            await().until(() -> {
                long before = status().disk().fsyncs();
                queue.offerAll(elements, element -> options);
                for (String element : elements) {
                    assertThat(handled.poll(HANG, TimeUnit.MILLISECONDS)).isEqualTo(element);
                }
                return status().disk().fsyncs() - before <= 1.2 * elements.size();
            });
        }
    }

    private AutoCloseable consume(String kind, DistributedQueue<String> queue, BlockingQueue<String> handled)
            throws JMSException {
        if (kind.equals("worker") || kind.equals("prefetching")) {
            ConsumerSettings settings = ConsumerSettings.DEFAULT;
            return queue.consume(kind.equals("worker") ? settings : settings.withAutoPrefetch(), handled::add);
        }
        boolean transacted = kind.equals("transacted");
        Session session = cluster.ngrid(cluster.uri(1))
                .createSession(transacted ? Session.SESSION_TRANSACTED : Session.AUTO_ACKNOWLEDGE);
        consumer(session).setMessageListener(message -> {
            try {
                handled.add(message.getBody(String.class));
                if (transacted) {
                    session.commit();
                }
            } catch (JMSException e) {
                throw new IllegalStateException(e);
            }
        });
        return session;
    }

    @Test
    void anAcknowledgementIsStoredWithoutALaterSend() throws Exception {
        DistributedQueue<String> queue = queue();
        queue.add("a");

        assertThat(text(next(consumer(open())))).isEqualTo("a");

        awaitInFlight(queue, 0);
        assertGone(queue);
    }

    @Test
    void closingAConsumerStoresTheAcknowledgementsThatItDidNotWaitFor() throws Exception {
        DistributedQueue<String> queue = queue();
        queue.addAll(numbers(0, COUNT));
        Session session = cluster.ngrid(cluster.uri(1)).createSession(Session.DUPS_OK_ACKNOWLEDGE);

        for (int i = 0; i < COUNT; i++) {
            try (MessageConsumer consumer = consumer(session)) {
                assertThat(text(next(consumer))).isEqualTo("" + i);
            }
            assertThat(elements(queue, ElementState.IN_FLIGHT)).isEmpty();
        }
        assertGone(queue);
    }

    @Test
    void selectorsFindTheirRepliesAmongThoseThatEarlierSelectorsHaveSkipped() throws Exception {
        Session session = open();
        MessageProducer producer = producer(session);
        for (String id : numbers(0, COUNT)) {
            Message reply = session.createTextMessage(id);
            reply.setJMSCorrelationID(id.equals("20") ? null : id);
            producer.send(reply);
        }

        List<String> found = new ArrayList<>();
        for (String selector :
                List.of("= '39'", "= 'none'", "= '3'", "= '9' OR JMSCorrelationID = '5'", "IS NULL", "LIKE '37'")) {
            try (MessageConsumer consumer =
                    session.createConsumer(session.createQueue(name), "JMSCorrelationID " + selector)) {
                for (Message reply; (reply = consumer.receiveNoWait()) != null; ) {
                    found.add(text(reply));
                }
            }
        }

        assertThat(found).containsExactly("39", "3", "5", "9", "20", "37");
    }

    @Test
    void idleConsumersSeeWhatWasSentBeforeTheirDrain() throws Exception {
        DistributedQueue<String> queue = queue();
        MessageConsumer consumer = consumer(session(NO_PREFETCH));
        for (String text : numbers(0, 2)) {
            assertThat(consumer.receiveNoWait()).isNull();
            assertThat(consumer.receive(600)).isNull();
            // Another consumer's timeout makes this one idle for long enough.
            try (MessageConsumer other = consumer(session())) {
                assertThat(other.receive(600)).isNull();
            }
            queue.add(text);
            assertThat(text(consumer.receiveNoWait())).isEqualTo(text);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "JMSPriority = 4"})
    void aConsumerFollowsAChangeOfTheCodecBeforeItsFirstMessage(String selector) throws Exception {
        name += selector.length();
        cluster.node(1).createQueue(QueueSettings.of(name, "ngrid.amqp"));
        Session session = open();
        MessageConsumer consumer = session.createConsumer(session.createQueue(name), selector);
        assertThat(consumer.receiveNoWait()).isNull();

        cluster.node(1).changeQueue(QueueSettings.of(name, "string"));
        cluster.node(1).queue(name, Codecs.string()).add("text");

        assertThat(text(next(consumer))).isEqualTo("text");
    }

    @Test
    void aProducerFollowsAChangeOfTheCodec() throws Exception {
        Session session = open();
        MessageProducer producer = producer(session);
        cluster.node(1).changeQueue(QueueSettings.of(name, "string"));

        send(session, producer, List.of("text"));

        assertThatThrownBy(() -> producer.send(session.createMapMessage())).isInstanceOf(JMSException.class);
        assertThat(cluster.node(1).queue(name, Codecs.string())).containsExactly("text");
    }

    @Test
    void aRollbackInAGroupDoesNotLeaseItsBacklog() throws Exception {
        offerToGroup(queue(), "g", numbers(0, 150));
        Session session = cluster.ngrid(cluster.uri(1)).createSession(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = consumer(session);
        next(consumer);
        long before = status().disk().fsyncs();
        session.rollback();
        assertThat(status().disk().fsyncs() - before).isLessThan(20);
        assertThat(receive(consumer, 3)).isEqualTo(numbers(0, 3));
    }
}
