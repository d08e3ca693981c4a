package io.ngrid.camel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.Authenticator;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.jms.client.NGridConnectionFactory;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.Route;
import org.apache.camel.RoutesBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.RoutePolicySupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;

/**
 * Interrupts the transacted routes of both Camel pages between the end of an exchange and its commit. The class names no type
 * of the JMS API, because that is {@code javax.jms} in Camel 3 and {@code jakarta.jms} in Camel 4.
 */
@Tag("hosts")
class JmsRecipesTest {
    private static final String INTERRUPTED = "second";
    private static final List<String> BODIES = List.of("first", INTERRUPTED, "third");

    private final int port = Ports.free(1)[0];
    private final JmsPoolConnectionFactory pool = new JmsPoolConnectionFactory();
    private final List<String> ended = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> gate = new CompletableFuture<>();

    @TempDir
    private Path directory;

    private TestCluster cluster;
    private AmqpServer server;
    private URLClassLoader example;
    private CamelContext camel;

    @BeforeEach
    void startCluster() {
        cluster = new TestCluster(directory, 3, NGridNodes::start)
                .with(config -> config.electionTimeout(Timeouts.SHORT_ELECTION))
                .start()
                .awaitReady();
        startServer();
        pool.setConnectionFactory(new NGridConnectionFactory("amqp://127.0.0.1:" + port, "camel", "secret"));
    }

    @AfterEach
    void stop() throws IOException {
        gate.complete(null);
        try (TestCluster nodes = cluster;
                AmqpServer listening = server;
                URLClassLoader classes = example) {
            if (camel != null) {
                camel.stop();
            }
            pool.stop();
        }
    }

    @ParameterizedTest
    @EnumSource
    void eachParcelIsForwardedOnceAndRequestsAreAnswered(Event event) throws Exception {
        String routes = "com.example.CamelRoutes";
        example = Page.JMS.compile(directory, UnaryOperator.identity(), "CamelRoutes");
        assertThat(queue("labels")).isEmpty();
        assertThat(queue("shipments")).isEmpty();
        queue("parcels").add("damaged");
        queue("parcels").addAll(BODIES);
        startCamel(routes);

        interrupt(event, routes);

        await().untilAsserted(() -> assertThat(queue("shipments")).containsAll(BODIES));
        try (ProducerTemplate client = camel.createProducerTemplate()) {
            assertThat(client.requestBody("jms:queue:prices?requestTimeout=" + Timeouts.HANG.toMillis(), "book"))
                    .isEqualTo("book costs 12 euros");
        }
        camel.stop();
        assertThat(ended).contains("damaged");
        assertThat(queue("labels")).containsExactlyInAnyOrderElementsOf(BODIES);
        assertThat(queue("shipments")).containsExactlyInAnyOrderElementsOf(BODIES);
    }

    @ParameterizedTest
    @EnumSource
    void eachOrderGetsOneInvoice(Event event) throws Exception {
        String routes = "com.example.imports.InvoiceRoute";
        example = Page.JAVA.compile(directory, UnaryOperator.identity(), "InvoiceRoute");
        assertThat(queue("invoices")).isEmpty();
        startCamel(routes);
        try (ProducerTemplate client = camel.createProducerTemplate()) {
            // The interrupted order has no duplicate, which would hide its loss.
            for (String order : List.of("first", "first", "third", INTERRUPTED, "third", "last")) {
                client.sendBodyAndHeader("jms:queue:orders", order, "orderId", order);
            }
        }

        interrupt(event, routes);

        await().untilAsserted(
                        () -> assertThat(queue("invoices")).containsAll(BODIES).contains("last"));
        await().until(() -> count("first") >= 2 && count("third") >= 2);
        camel.stop();
        assertThat(queue("invoices")).containsExactlyInAnyOrder("first", INTERRUPTED, "third", "last");
    }

    private void interrupt(Event event, String routes) throws Exception {
        await().until(() -> ended.contains(INTERRUPTED));
        switch (event) {
            case CAMEL_STOPS -> {
                CompletableFuture<Void> stopped = CompletableFuture.runAsync(camel::stop);
                await().until(camel::isStopping);
                gate.complete(null);
                assertThat(stopped).succeedsWithin(Timeouts.HANG);
                startCamel(routes);
            }
            case NODE_RESTARTS -> {
                server.close();
                cluster.start(1);
                startServer();
                gate.complete(null);
                await().alias("the redelivery").until(() -> count(INTERRUPTED) > 1);
            }
            case QUORUM_IS_LOST -> {
                cluster.stop(2);
                cluster.stop(3);
                await().until(() -> !cluster.node(1).canServe());
                gate.complete(null);
                cluster.start(2);
                cluster.start(3);
            }
        }
    }

    private void startCamel(String routes) throws Exception {
        camel = new DefaultCamelContext();
        camel.getRegistry().bind("pool", pool); // the component jms finds it by its type
        camel.getShutdownStrategy().setTimeout(Timeouts.HANG.toSeconds());
        camel.addRoutePolicyFactory((context, id, definition) -> new RoutePolicySupport() {
            @Override
            public void onExchangeDone(Route route, Exchange exchange) {
                String body = exchange.getMessage().getBody(String.class);
                ended.add(body);
                if (body.equals(INTERRUPTED)) {
                    gate.join();
                }
            }
        });
        camel.addRoutes(
                (RoutesBuilder) example.loadClass(routes).getConstructor().newInstance());
        camel.start();
    }

    private void startServer() {
        server = AmqpServers.start(
                cluster.node(1),
                AmqpConfig.builder()
                        .port(port)
                        .authenticator(Authenticator.of("camel", "secret", "admin"))
                        .build());
    }

    private long count(String body) {
        return ended.stream().filter(body::equals).count();
    }

    /** The first use creates the queue with this codec. A restart of the node ends the handle. */
    private DistributedQueue<String> queue(String name) {
        return cluster.node(1).queue(name, Codecs.string());
    }
}
