package io.ngrid.amqp.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.OfferOptions;
import io.ngrid.json.JsonCodecs;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.qpid.protonj2.client.Connection;
import org.apache.qpid.protonj2.client.DistributionMode;
import org.apache.qpid.protonj2.client.Message;
import org.apache.qpid.protonj2.client.Receiver;
import org.apache.qpid.protonj2.client.ReceiverOptions;
import org.apache.qpid.protonj2.client.exceptions.ClientException;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.Data;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bodies that clients receive from a server with {@code text.as.data}. */
class TextAsDataTest {
    record Order(String item) {}

    private static final long HANG = Timeouts.HANG.toMillis();
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String JSON = "application/json";

    private static AmqpCluster cluster;

    private Connection client;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = AmqpCluster.start(directory, 1, server -> server.textAsData("data.*", "eu/*"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void connect() throws ClientException {
        client = cluster.proton(1);
    }

    @AfterEach
    void disconnect() {
        cluster.closeClients();
    }

    private static <E> DistributedQueue<E> declare(String name, Codec<E> codec) {
        DistributedQueue<E> queue = cluster.node(1).queue(name, codec);
        assertThat(queue.size()).isZero();
        return queue;
    }

    private void send(String address, Message<?> message) throws ClientException {
        client.openSender(address).send(message).awaitAccepted(HANG, MILLISECONDS);
    }

    private static Message<Object> next(Receiver receiver) throws ClientException {
        return Objects.requireNonNull(receiver.receive(HANG, MILLISECONDS)).message();
    }

    private static void assertData(Message<Object> message, String contentType, byte[] content) throws ClientException {
        assertThat(message.toAdvancedMessage().bodySections()).singleElement().isInstanceOf(Data.class);
        assertThat(message.body()).isEqualTo(content);
        assertThat(message.contentType()).isEqualTo(contentType);
    }

    private static void assertData(Message<Object> message, String contentType, String text) throws ClientException {
        assertData(message, contentType, text.getBytes(UTF_8));
    }

    @Test
    void elementsBecomeDataAndKeepTheirOptions() throws Exception {
        declare("data.orders", JsonCodecs.of(Order.class))
                .offer(
                        new Order("thé"),
                        OfferOptions.NONE.withHeader("region", "eu").withOrderingKey("ada"));
        Message<Object> order = next(client.openReceiver("data.orders"));
        assertData(order, JSON, "{\"item\":\"thé\"}");
        assertThat(order.property("region")).isEqualTo("eu");
        assertThat(order.groupId()).isEqualTo("ada");

        List<String> texts = List.of("", "é", "long".repeat(100_000));
        declare("data.texts", Codecs.string()).addAll(texts);
        Receiver receiver = client.openReceiver("data.texts");
        for (String text : texts) {
            assertData(next(receiver), TEXT, text);
        }
    }

    @Test
    void otherAddressesKeepTheString() throws Exception {
        declare("texts", Codecs.string()).add("tea");
        Message<Object> message = next(client.openReceiver("texts"));
        assertThat(message.body()).isEqualTo("tea");
        assertThat(message.contentType()).isNull();
    }

    @Test
    void jmsClientsReceiveTheSameAsWithoutTheSetting() throws Exception {
        DistributedQueue<String> queue = declare("data.jms", Codecs.string());
        for (jakarta.jms.Connection jms : List.of(cluster.jms(1), cluster.ngrid(cluster.uri(1)))) {
            queue.add("tea");
            try (Session session = jms.createSession()) {
                jms.start();
                jakarta.jms.Message message =
                        session.createConsumer(session.createQueue("data.jms")).receive(HANG);
                assertThat(((TextMessage) message).getText()).isEqualTo("tea");
                session.createProducer(session.createQueue("forwarded")).send(message);
            }
            try (Receiver receiver = client.openReceiver("forwarded")) {
                assertThat(next(receiver).body()).isEqualTo("tea");
            }
        }
    }

    @Test
    void textOfJmsClientsBecomesData() throws Exception {
        declare("data.letters", Codecs.string());
        Session session = cluster.jms(1).createSession();
        session.createProducer(session.createQueue("data.created")).send(session.createTextMessage("thé"));
        session.createProducer(session.createQueue("data.letters")).send(session.createTextMessage());

        assertData(next(client.openReceiver("data.created")), TEXT, "thé");
        assertData(next(client.openReceiver("data.letters")), TEXT, "");
    }

    @Test
    void everyFormOfJsonBecomesOneDataSectionWhoseTypeFitsItsBytes() throws Exception {
        declare("data.forms", JsonCodecs.of(Order.class));
        String json = "{\"item\":\"thé\"}";
        String latin = "application/json;charset=\"ISO-8859-1\"";
        Receiver receiver = client.openReceiver("data.forms");

        send("data.forms", Message.create(json).footer("signature", "x"));
        Message<Object> signed = next(receiver);
        assertData(signed, JSON, json);
        assertThat(signed.footer("signature")).isEqualTo("x");

        send("data.forms", Message.create(json).contentType("application/order+json"));
        assertData(next(receiver), "application/order+json", json);
        send("data.forms", Message.create(json).contentEncoding("UTF-16"));
        assertThat(next(receiver).contentEncoding()).isNull();
        send("data.forms", Message.create(json).contentType(latin));
        assertData(next(receiver), "application/json; charset=utf-8", json);
        send("data.forms", Message.create(json.getBytes(ISO_8859_1)).contentType(latin));
        assertData(next(receiver), latin, json.getBytes(ISO_8859_1));
        send("data.forms", Message.create(json.getBytes(UTF_8)));
        assertData(next(receiver), JSON, json);
        send(
                "data.forms",
                Message.create().toAdvancedMessage().addBodySection(new AmqpValue<>(new Binary(json.getBytes(UTF_8)))));
        assertData(next(receiver), JSON, json);
    }

    @Test
    void bodiesOtherThanTextStayAsTheyAre() throws Exception {
        declare("data.bytes", Codecs.bytes()).add(new byte[] {7});
        Message<Object> bytes = next(client.openReceiver("data.bytes"));
        assertThat(bytes.body()).isEqualTo(new byte[] {7});
        assertThat(bytes.contentType()).isNull();

        send("data.maps", Message.create(Map.of("item", "tea")));
        assertThat(next(client.openReceiver("data.maps")).body()).isEqualTo(Map.of("item", "tea"));
    }

    @Test
    void appliesToBrowsersDeadLettersTopicsAndEscapedNames() throws Exception {
        DistributedQueue<String> queue = declare("eu_x2F_letters", Codecs.string());
        queue.add("tea");
        ReceiverOptions browsing = new ReceiverOptions();
        browsing.sourceOptions().distributionMode(DistributionMode.COPY);
        assertData(next(client.openReceiver("eu/letters", browsing)), TEXT, "tea");
        assertData(next(client.openReceiver("eu_x2F_letters", browsing)), TEXT, "tea");

        queue.receive(Duration.ofMinutes(1), Timeouts.HANG).orElseThrow().reject("failed");
        assertData(next(client.openReceiver("eu/letters.dlq")), TEXT, "tea");

        Receiver subscriber =
                client.openReceiver("topic:data.news").openFuture().get(HANG, MILLISECONDS);
        send("topic:data.news", Message.create("news"));
        assertData(next(subscriber), TEXT, "news");
    }
}
