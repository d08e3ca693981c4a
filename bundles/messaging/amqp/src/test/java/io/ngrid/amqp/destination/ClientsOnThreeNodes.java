package io.ngrid.amqp.destination;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** One cluster for each test class, and JMS clients that are closed after each test. Nodes are indexed from 0. */
abstract class ClientsOnThreeNodes {
    static final Duration PATIENCE = Duration.ofSeconds(60);

    static AmqpCluster cluster;

    private final List<AmqpServer> extraServers = new ArrayList<>();

    @BeforeAll
    static void startCluster(@TempDir Path directory) {
        cluster = AmqpCluster.start(directory, 3);
    }

    @AfterAll
    static void closeCluster() {
        cluster.close();
    }

    @AfterEach
    void closeClients() {
        cluster.closeClients();
        extraServers.forEach(AmqpServer::close);
    }

    static NGridNode node(int index) {
        return cluster.node(index + 1);
    }

    static AmqpServer server(int index) {
        return cluster.server(index + 1);
    }

    AmqpServer extraServer(NGridNode node, Consumer<AmqpConfig.Builder> settings) {
        AmqpConfig.Builder config = AmqpCluster.config().settings(Map.of("outage.timeout", "0"));
        settings.accept(config);
        AmqpServer server = AmqpServers.start(node, config.build());
        extraServers.add(server);
        return server;
    }

    static String url(AmqpServer server) {
        return "amqp://127.0.0.1:" + server.port();
    }

    static Connection connect(String url, String user, @Nullable String clientId) throws JMSException {
        String option = clientId == null
                ? ""
                : (url.contains("?") ? "&" : "?") + "jms.clientID="
                        + URLEncoder.encode(clientId, StandardCharsets.UTF_8);
        return cluster.jms(url + option, user);
    }

    static Connection connect(int index, @Nullable String clientId) throws JMSException {
        return connect(url(server(index)), "admin", clientId);
    }

    static Session session(int index, @Nullable String clientId) throws JMSException {
        return connect(index, clientId).createSession();
    }

    /** Sends each text as the body, and as the property {@code text}. */
    static void send(Session session, Destination destination, String... texts) throws JMSException {
        try (MessageProducer producer = session.createProducer(destination)) {
            for (String text : texts) {
                TextMessage message = session.createTextMessage(text);
                message.setStringProperty("text", text);
                producer.send(message);
            }
        }
    }

    static String text(MessageConsumer consumer) throws JMSException {
        Message message = consumer.receive(PATIENCE.toMillis());
        assertThat(message).as("the next message").isNotNull();
        return message.getBody(String.class);
    }

    static Optional<QueueSettings> settings(String queue) {
        node(0).catchUp();
        return node(0).queueSettings(queue);
    }

    static <T> CompletableFuture<T> inBackground(Callable<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                result.complete(task.call());
            } catch (Exception e) {
                result.completeExceptionally(e);
            }
        });
        thread.setDaemon(true);
        thread.start();
        return result;
    }
}
