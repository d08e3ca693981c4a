package io.ngrid.itests.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ngrid.api.AmqpMessage;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueSettings;
import io.ngrid.json.JsonCodecs;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs each client program of docs/jms in its own process, against three nodes. */
@Tag("jms")
class ClientExamplesTest {
    private static final String PYTHON = "/usr/bin/python3";

    public record Order(String id, int quantity) {}

    public record Invoice(String order, int cents) {}

    @TempDir
    static Path directory;

    private static Endpoints plain;
    private static Endpoints secured;

    private Endpoints cluster = plain;

    @BeforeAll
    static void start() throws Exception {
        plain = new Endpoints(directory.resolve("plain"));
        secured = new Endpoints(directory.resolve("secured"), ServerCertificate.create(directory.resolve("tls")));
    }

    @AfterAll
    static void stop() {
        plain.close();
        secured.close();
    }

    @ParameterizedTest(name = "TLS: {0}")
    @ValueSource(booleans = {false, true})
    void jmsSendsTwiceAndReceivesOnce(boolean tls) throws Exception {
        cluster = tls ? secured : plain;
        assertPrintsWhatThePageShows(Example.CONNECT, "Hello");
        assertThat(cluster.node().queue("hello", AmqpMessage.codec())).isEmpty();
    }

    @Test
    void durableSubscriptionKeepsMessagesWhileItsClientIsAway() throws Exception {
        assertPrintsWhatThePageShows(Example.SUBSCRIPTIONS, "Durable");
    }

    @Test
    void sharedSubscriptionGivesEachMessageToOneConsumer() throws Exception {
        assertPrintsWhatThePageShows(Example.SUBSCRIPTIONS, "Shared");
    }

    @Test
    void selectorsFilterAQueueAndASubscription() throws Exception {
        assertPrintsWhatThePageShows(Example.SELECTORS, "Selectors");
    }

    @Test
    void rollbackRedeliversAMessage() throws Exception {
        assertPrintsWhatThePageShows(Example.REDELIVERY, "Retry");
    }

    @Test
    void recommendedAddressConfirmsSendsAndLimitsLocalRedeliveries() throws Exception {
        DistributedQueue<String> poison = strings("poison");
        AtomicInteger deliveries = new AtomicInteger();
        JmsConnectionFactory factory = new JmsConnectionFactory(
                Endpoints.USER, Endpoints.PASSWORD, cluster.environment().get("NGRID_JMS"));

        try (JMSContext context = factory.createContext()) {
            Queue queue = context.createQueue("poison");
            context.createProducer()
                    .setDeliveryMode(DeliveryMode.NON_PERSISTENT)
                    .send(queue, "fails");
            assertThat(poison).containsExactly("fails");

            context.createConsumer(queue).setMessageListener(message -> {
                deliveries.incrementAndGet();
                context.recover();
            });
            await().untilAsserted(() -> assertThat(poison.deadLetters(0, 10)).hasSize(1));
        }
        assertThat(deliveries).hasValue(20);
    }

    @Test
    void camelRepliesAndRollsBackAFailedExchange() throws Exception {
        DistributedQueue<String> parcels = cluster.node()
                .queue(
                        QueueSettings.of("parcels", "string").with(DeliverySettings.UNSET.withMaxDeliveries(3)),
                        Codecs.string());
        DistributedQueue<String> labels = strings("labels");
        DistributedQueue<String> shipments = strings("shipments");
        parcels.addAll(List.of("parcel 1", "damaged", "parcel 2"));

        try (Program program = java(Example.CAMEL, "CamelRoutes")) {
            program.awaitWhileRunning().untilAsserted(() -> {
                assertThat(program.lines()).containsAll(Example.output(Example.CAMEL, "CamelRoutes"));
                assertThat(parcels.deadLetters(0, 10)).hasSize(1);
                assertThat(shipments).containsExactly("parcel 1", "parcel 2");
            });
        }
        assertThat(labels).containsExactly("parcel 1", "parcel 2");
        assertThat(parcels).isEmpty();
    }

    @Test
    void springListenerRepliesToANativeProducer() throws Exception {
        DistributedQueue<String> greetings = strings("greetings");
        strings("names").addAll(List.of("Ada", "Björn"));

        List<String> command = Example.java(Example.SPRING, "Greeter");
        command.add(command.size() - 1, SpringHealth.class.getName());
        try (Program program = new Program("Greeter", command, cluster.environment())) {
            program.awaitWhileRunning()
                    .untilAsserted(() -> assertThat(greetings).containsExactly("Hello, Ada", "Hello, Björn"));
            assertThat(program.query("health")).isEqualTo("UP");
            assertThat(program.query("disconnect")).isEqualTo("DOWN");
        }
    }

    /** The first IP address of the name has no server, and the certificate has only the name. */
    @Test
    void jndiPropertiesReachTheSecondIpAddressOfANameWithTls(@TempDir Path files) throws Exception {
        cluster = secured;
        DistributedQueue<String> letters = strings("letters");
        Files.writeString(
                files.resolve("jndi.properties"),
                Example.blocks(Example.JNDI, "properties").get(0));
        Path hosts = Files.writeString(files.resolve("hosts"), "127.0.0.2 localhost\n127.0.0.1 localhost\n");
        List<String> command = Example.java(Example.JNDI, "Lookup");
        int classPath = command.indexOf("-cp") + 1;
        command.set(classPath, files + File.pathSeparator + command.get(classPath));
        command.add(1, "-Djdk.net.hosts.file=" + hosts);
        try (Program program = new Program("Lookup", command, cluster.environment())) {
            assertThat(program.awaitSuccess()).anyMatch(line -> line.contains(" at 127.0.0.2: "));
        }
        assertThat(letters).containsExactly("Hello from JNDI");
    }

    @Test
    void tomcatProvidesTheFactoryAndAQueue(@TempDir Path files) throws Exception {
        DistributedQueue<String> letters = strings("letters");
        Path application = files.resolve("shop");
        Files.writeString(
                Files.createDirectories(application.resolve("META-INF")).resolve("context.xml"),
                Example.blocks(Example.JNDI, "xml").get(0));
        List<String> command =
                Program.java(ClientLibrary.testClassPath(), TomcatApplication.class.getName(), application.toString());
        try (Program tomcat = new Program("tomcat", command, cluster.environment())) {
            tomcat.awaitSuccess();
        }
        assertThat(letters).containsExactly("Hello from Tomcat");
    }

    @ParameterizedTest(name = "TLS: {0}")
    @ValueSource(booleans = {false, true})
    void pythonOrdersFromANativeWorker(boolean tls) throws Exception {
        cluster = tls ? secured : plain;
        assumeTrue(hasProton(), "python3-qpid-proton is not installed");
        List<String> command =
                List.of(PYTHON, Example.script("python", "order.py").toString());
        Map<Order, Map<String, String>> handled = new ConcurrentHashMap<>();

        try (QueueConsumer unused = nativeWorker(handled);
                Program program = new Program("python", command, cluster.environment())) {
            assertThat(program.awaitSuccess()).contains("order 4711 costs 3600 cents");
        }
        assertThat(handled).containsOnlyKeys(new Order("4711", 3));
        assertThat(handled.get(new Order("4711", 3))).containsEntry("region", "eu");
        assertThat(invoices()).isEmpty();
    }

    @ParameterizedTest(name = "TLS: {0}")
    @ValueSource(booleans = {false, true})
    void nodeJsSharesOrdersWithANativeWorker(boolean tls) throws Exception {
        cluster = tls ? secured : plain;
        assumeTrue(Files.isDirectory(Path.of("node_modules/rhea")), "run npm ci in itests/amqp");
        List<String> command =
                List.of("node", Example.script("js", "worker.mjs").toString());
        Map<Order, Map<String, String>> handled = new ConcurrentHashMap<>();
        DistributedQueue<Invoice> invoices = invoices();
        DistributedQueue<Order> orders = orders();
        List<Order> offered = new ArrayList<>();

        try (QueueConsumer unused = nativeWorker(handled);
                Program program = new Program("node", command, cluster.environment())) {
            program.awaitWhileRunning().until(() -> {
                List<Order> batch = IntStream.range(offered.size(), offered.size() + 20)
                        .mapToObj(number -> new Order("order-" + number, number))
                        .toList();
                orders.addAll(batch);
                offered.addAll(batch);
                return handled.size() >= 30 && invoicedBy(program) >= 30;
            });
            program.awaitWhileRunning().untilAsserted(() -> {
                assertThat(handled.size() + invoicedBy(program)).isEqualTo(offered.size());
                assertThat(invoices)
                        .containsExactlyInAnyOrderElementsOf(offered.stream()
                                .map(ClientExamplesTest::invoice)
                                .toList());
            });
        } finally {
            orders.clear();
            invoices.clear();
        }
    }

    @Test
    void pythonReportsAWrongPassword() throws Exception {
        assumeTrue(hasProton(), "python3-qpid-proton is not installed");
        List<String> command =
                List.of(PYTHON, Example.script("python", "order.py").toString());
        Map<String, String> environment = cluster.environment();
        environment.put("NGRID_PASSWORD", "wrong");

        try (Program program = new Program("python", command, environment)) {
            assertThat(program.awaitStatus()).isOne();
            assertThat(program.lines()).anyMatch(line -> line.startsWith("the login failed"));
        }
    }

    private static long invoicedBy(Program program) {
        return program.lines().stream()
                .filter(line -> line.startsWith("invoiced "))
                .count();
    }

    /** Records each order with its headers. */
    private QueueConsumer nativeWorker(Map<Order, Map<String, String>> handled) {
        DistributedQueue<Invoice> invoices = invoices();
        return orders().consume(ConsumerSettings.DEFAULT, order -> {
            Delivery<?> delivery = Delivery.current().orElseThrow();
            handled.put(order, delivery.headers());
            delivery.ackWith(invoices.offering(invoice(order)));
        });
    }

    private static Invoice invoice(Order order) {
        return new Invoice(order.id(), order.quantity() * 1200);
    }

    private DistributedQueue<Order> orders() {
        return created(cluster.node().queue("orders", JsonCodecs.of(Order.class)));
    }

    private DistributedQueue<Invoice> invoices() {
        return created(cluster.node().queue("invoices", JsonCodecs.of(Invoice.class)));
    }

    private DistributedQueue<String> strings(String name) {
        return created(cluster.node().queue(name, Codecs.string()));
    }

    /** The first call creates a queue. A client would create it with another codec. */
    private static <E> DistributedQueue<E> created(DistributedQueue<E> queue) {
        long unused = queue.sizeAsLong();
        return queue;
    }

    private void assertPrintsWhatThePageShows(String page, String type) throws Exception {
        try (Program program = Program.withSeparateLog(type, Example.java(page, type), cluster.environment())) {
            assertThat(program.awaitSuccess()).containsExactlyElementsOf(Example.output(page, type));
        }
    }

    private Program java(String page, String type) throws IOException {
        return new Program(type, Example.java(page, type), cluster.environment());
    }

    private static boolean hasProton() throws IOException, InterruptedException {
        return Files.isExecutable(Path.of(PYTHON))
                && new ProcessBuilder(PYTHON, "-c", "import proton").start().waitFor() == 0;
    }
}
