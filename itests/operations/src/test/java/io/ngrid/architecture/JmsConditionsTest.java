package io.ngrid.architecture;

import static io.ngrid.architecture.WatchedNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.Authenticator;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.NGridConfig;
import io.ngrid.jms.client.NGridConnectionFactory;
import io.ngrid.management.service.FastMonitoring;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.TopicSummary;
import io.ngrid.spi.view.Actor;
import io.ngrid.testkit.MemoryDisk;
import io.ngrid.testkit.Observes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** JMS clients cause trouble on one node, and an operator watches another. Other messages keep flowing, so no queue is stalled. */
@Tag("jms")
class JmsConditionsTest {
    private static final Actor OPERATOR = new Actor("operator", Actor.Channel.SHELL);
    private static final long WAIT = Timeouts.HANG.toMillis();

    @TempDir
    Path directory;

    private final int[] ports = Ports.free(2);
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private WatchedNode watched;
    private Monitoring monitoring;
    private JMSContext jms;

    @BeforeEach
    void start() throws IOException {
        WatchedNode serving = start(0);
        watched = start(1);
        monitoring = FastMonitoring.of(watched.view);
        eventually().until(() -> serving.view.statusNow().featureLevel() == FeatureLevel.LATEST);
        AmqpServer server = AmqpServers.start(
                serving.node,
                AmqpConfig.builder()
                        .port(0)
                        .authenticator(Authenticator.of("app", "secret", "admin"))
                        .build());
        opened.push(server);
        serving.management.addGateway(server, "");
        jms = new NGridConnectionFactory("amqp://127.0.0.1:" + server.port(), "app", "secret").createContext();
        opened.push(jms);
    }

    private WatchedNode start(int index) throws IOException {
        NGridConfig config = Timeouts.config()
                .nodeId("node-" + index)
                .host("127.0.0.1")
                .port(ports[index])
                .peers("127.0.0.1:" + ports[0], "127.0.0.1:" + ports[1])
                .dataDirectory(directory.resolve("node-" + index))
                .build();
        WatchedNode node = new WatchedNode(config, new MemoryDisk(1));
        opened.push(node);
        return node;
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    private List<Finding> findings(String code) {
        monitoring.statusNow();
        return monitoring.allFindings().stream()
                .filter(finding -> finding.code().equals(code))
                .toList();
    }

    @Test
    @Observes(findings = "not-selected")
    void messagesThatNoSelectorMatches() {
        Queue orders = jms.createQueue("orders");
        Queue grouped = jms.createQueue("grouped");
        jms.createProducer()
                .setProperty("region", "us")
                .setProperty("JMSXGroupID", "a")
                .send(orders, "left")
                .send(grouped, "left");
        jms.createProducer()
                .setProperty("region", "eu")
                .setProperty("JMSXGroupID", "a")
                .send(grouped, "blocked");
        JMSConsumer busy = jms.createConsumer(orders, "region = 'eu'");
        JMSConsumer waiting = jms.createConsumer(grouped, "region = 'eu'");

        eventually().pollInSameThread().untilAsserted(() -> {
            jms.createProducer().setProperty("region", "eu").send(orders, "taken");
            assertThat(busy.receiveBody(String.class, WAIT)).isEqualTo("taken");
            assertThat(findings("not-selected"))
                    .extracting(
                            Finding::name,
                            Finding::sequence,
                            finding -> finding.summary().contains("its group"))
                    .containsExactlyInAnyOrder(tuple("orders", 1L, false), tuple("grouped", 1L, true));
        });

        watched.management.queues(OPERATOR).deleteElement("orders", 1);
        assertThat(jms.createConsumer(grouped, "region = 'us'").receiveBody(String.class, WAIT))
                .isEqualTo("left");
        assertThat(waiting.receiveBody(String.class, WAIT)).isEqualTo("blocked");
        eventually().until(() -> findings("not-selected").isEmpty());
    }

    @Test
    void messageThatKeepsReturningWithoutAFailedAttempt() {
        Queue orders = jms.createQueue("orders");
        jms.createProducer().setProperty("rush", true).send(orders, "returns");
        JMSConsumer others = jms.createConsumer(orders, "rush IS NULL");

        eventually().pollInSameThread().untilAsserted(() -> {
            jms.createProducer().send(orders, "taken");
            assertThat(others.receiveBody(String.class, WAIT)).isEqualTo("taken");
            try (JMSConsumer unused =
                    jms.createConsumer(orders, "rush")) { // it prefetches the message, and never receives
                eventually()
                        .until(() -> watched.view
                                .statusNow()
                                .queue("orders")
                                .orElseThrow()
                                .deliveries()
                                .oldest()
                                .inFlight());
                assertThat(findings("retrying")).singleElement().satisfies(finding -> {
                    assertThat(finding.sequence()).isEqualTo(1);
                    assertThat(finding.summary()).contains("without a failed attempt");
                });
            }
        });

        assertThat(jms.createConsumer(orders, "rush").receiveBody(String.class, WAIT))
                .isEqualTo("returns");
        eventually().until(() -> findings("retrying").isEmpty());
    }

    @Test
    void publicationsThatReachNoSubscription() {
        Topic news = jms.createTopic("news");
        jms.createProducer().send(news, "too early");
        JMSConsumer subscriber = jms.createConsumer(news, "region = 'eu'");
        jms.createProducer().setProperty("region", "us").send(news, "unmatched");
        jms.createProducer().setProperty("region", "eu").send(news, "read");
        assertThat(subscriber.receiveBody(String.class, WAIT)).isEqualTo("read");

        eventually()
                .untilAsserted(() -> assertThat(monitoring.topics())
                        .extracting(TopicSummary::name, TopicSummary::published, TopicSummary::unrouted)
                        .containsExactly(tuple("news", 3L, 2L)));
    }
}
