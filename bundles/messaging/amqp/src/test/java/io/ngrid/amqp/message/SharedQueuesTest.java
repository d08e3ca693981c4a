package io.ngrid.amqp.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.AmqpMessage;
import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.json.JsonCodecs;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Qpid JMS and applications in the node use the same queues. */
class SharedQueuesTest {
    record Order(String item, int quantity) {}

    private static final long HANG = Timeouts.HANG.toMillis();

    private static AmqpCluster cluster;

    private Session session;
    private MessageProducer producer;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = AmqpCluster.start(directory, 1);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void connect() throws JMSException {
        session = cluster.jms(1).createSession();
        producer = session.createProducer(null);
    }

    @AfterEach
    void disconnect() {
        cluster.closeClients();
    }

    private static <E> DistributedQueue<E> declare(String name, Codec<E> codec) {
        DistributedQueue<E> queue = cluster.node(1)
                .queue(QueueSettings.of(name, codec.name()).withClasses(codec.registeredClassNames()), codec);
        assertThat(queue.size()).isZero();
        return queue;
    }

    private static <E> Delivery<E> next(DistributedQueue<E> queue) throws InterruptedException {
        return queue.receive(Duration.ofMinutes(1), Timeouts.HANG).orElseThrow();
    }

    private jakarta.jms.Message receive(String queue) throws JMSException {
        try (MessageConsumer consumer = session.createConsumer(session.createQueue(queue))) {
            return Objects.requireNonNull(consumer.receive(HANG));
        }
    }

    @Test
    void aPropertyThatIsTooLongForAHeaderStaysInItsMessage() throws Exception {
        DistributedQueue<String> traces = declare("traces", Codecs.string());
        String longest = "é".repeat(Headers.MAX_BYTES / 2);
        TextMessage message = session.createTextMessage("failed");
        message.setStringProperty("longest", longest);
        message.setStringProperty("trace", longest + "x");
        producer.send(session.createQueue("traces"), message);
        producer.send(session.createQueue("traces"), message);

        assertThat(next(traces).headers()).containsEntry("longest", longest).doesNotContainKey("trace");
        assertThat(receive("traces").getStringProperty("trace")).isEqualTo(longest + "x");
    }

    @Test
    void aWorkerWithClassesAnswersARequest() throws Exception {
        DistributedQueue<Order> orders = declare("orders_x2F_eu", JsonCodecs.of(Order.class));
        Queue address = session.createQueue("orders/eu");
        Queue replies = session.createTemporaryQueue();
        assertThatThrownBy(() -> producer.send(address, session.createTextMessage("tea")))
                .hasMessageContaining("not JSON");
        TextMessage request = session.createTextMessage("{\"item\": \"tea\", \"quantity\": 3}");
        request.setJMSReplyTo(replies);
        for (int i = 0; i < 40; i++) {
            request.setIntProperty("p" + i, i);
        }
        producer.send(address, request);

        Delivery<Order> order = next(orders);
        assertThat(order.element()).isEqualTo(new Order("tea", 3));
        assertThat(order.headers()).containsEntry("p39", "39");
        OfferOptions answer = OfferOptions.NONE.withHeader(
                "JMSCorrelationID", Objects.requireNonNull(order.headers().get("JMSMessageID")));
        order.ackWith(cluster.node(1)
                .queue(Objects.requireNonNull(order.headers().get("JMSReplyTo")), AmqpMessage.codec())
                .offering(AmqpMessage.ofText("done"), answer));
        jakarta.jms.Message reply = session.createConsumer(replies).receive(HANG);
        assertThat(reply.getBody(String.class)).isEqualTo("done");
        assertThat(reply.getJMSCorrelationID()).isEqualTo(request.getJMSMessageID());

        orders.offer(new Order("milk", 1), OfferOptions.NONE.withHeader("amount", "50"));
        orders.offer(new Order("rum", 2), OfferOptions.NONE.withHeader("amount", "150"));
        assertThat(session.createConsumer(address, "amount > 100").receive(HANG).getBody(String.class))
                .isEqualTo("{\"item\":\"rum\",\"quantity\":2}");
    }

    @Test
    void textAndBytesKeepTheirTypes() throws Exception {
        DistributedQueue<String> texts = declare("texts", Codecs.string());
        TextMessage empty = session.createTextMessage();
        empty.setShortProperty("size", (short) 3);
        producer.send(session.createQueue("texts"), empty);
        assertThat(texts.peek()).isEmpty();
        TextMessage received = (TextMessage) receive("texts");
        assertThat(received.getText()).isNull();
        assertThat(received.getObjectProperty("size")).isEqualTo((short) 3);

        DistributedQueue<byte[]> blobs = declare("blobs", Codecs.bytes());
        BytesMessage bytes = session.createBytesMessage();
        bytes.writeShort((short) -2);
        producer.send(session.createQueue("blobs"), bytes);
        assertThat(blobs.remove()).containsExactly(-1, -2);
        blobs.add(new byte[] {7});
        assertThat(((BytesMessage) receive("blobs")).readByte()).isEqualTo((byte) 7);
    }

    @Test
    void anApplicationReadsAndPassesOnAQueueThatAClientHasCreated() throws Exception {
        MapMessage map = session.createMapMessage();
        map.setInt("quantity", 3);
        map.setLongProperty("account", 5);
        producer.send(session.createQueue("created"), map);
        producer.send(session.createQueue("created"), session.createObjectMessage("secret"));

        DistributedQueue<AmqpMessage> created = cluster.node(1).queue("created", AmqpMessage.codec());
        AmqpMessage first = created.remove();
        assertThat(first.body()).isEqualTo(Map.of("quantity", 3));
        assertThat(created.remove().body()).isInstanceOf(byte[].class);
        created.add(first);
        MapMessage passedOn = (MapMessage) receive("created");
        assertThat(List.of(
                        passedOn.getObject("quantity"),
                        passedOn.getObjectProperty("account"),
                        passedOn.getJMSMessageID()))
                .isEqualTo(List.of(3, 5L, map.getJMSMessageID()));
    }

    @Test
    void aDeadLetterOutlivesItsExpiryTime() throws Exception {
        DistributedQueue<String> queue = declare("late", Codecs.string());
        for (String text : List.of("redriven", "dead")) {
            // As if sent in 1970: the expiry time has passed, but the cluster grants an hour.
            Message message = Samples.message(
                    Samples.fields(fields -> fields.setAbsoluteExpiryTime(Date.from(Instant.ofEpochSecond(3_600)))),
                    new AmqpValue(text));
            Messages.Element element = Messages.toElement(message, "string", false, null, 0);
            queue.offer(text, element.options());
            next(queue).reject("failed");
        }
        assertThat(queue.redrive(1)).isEqualTo(1);
        assertThat(receive("late").getBody(String.class)).isEqualTo("redriven");
        assertThat(receive("late.dlq").getBody(String.class)).isEqualTo("dead");
    }
}
