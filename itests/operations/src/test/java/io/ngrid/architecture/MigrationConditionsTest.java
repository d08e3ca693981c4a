package io.ngrid.architecture;

import static io.ngrid.architecture.WatchedNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.Authenticator;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.NGridConfig;
import io.ngrid.jms.client.NGridConnectionFactory;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.PolicyOperations;
import io.ngrid.spi.admin.PolicyOperations.Change;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.RefusedException;
import io.ngrid.testkit.MemoryDisk;
import io.ngrid.testkit.Observes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator sees and does when applications move from another broker, with a real server and real clients. */
@Tag("manual")
class MigrationConditionsTest {
    private static final Actor OPERATOR = new Actor("operator", Actor.Channel.SHELL);

    @TempDir
    Path directory;

    private final int[] ports = Ports.free(2);
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    private WatchedNode start(int number, int size) throws IOException {
        NGridConfig.Builder config = Timeouts.config()
                .nodeId("node-" + number)
                .host("127.0.0.1")
                .port(ports[number - 1])
                .dataDirectory(directory.resolve("node-" + number));
        WatchedNode node = new WatchedNode(
                (size == 1 ? config : config.peers("127.0.0.1:" + ports[0], "127.0.0.1:" + ports[1])).build(),
                new MemoryDisk(1));
        opened.push(node);
        return node;
    }

    private AmqpServer serve(WatchedNode node, Map<String, Map<String, String>> policies) {
        AmqpConfig.Builder config =
                AmqpConfig.builder().port(0).authenticator(Authenticator.of("app", "secret", "admin"));
        policies.forEach(config::policy);
        AmqpServer server = AmqpServers.start(node.node, config.build());
        opened.push(server);
        node.management.addGateway(server, "");
        return server;
    }

    private JMSContext connect(AmqpServer server) {
        JMSContext jms =
                new NGridConnectionFactory("amqp://127.0.0.1:" + server.port(), "app", "secret").createContext();
        opened.push(jms);
        return jms;
    }

    private static List<String> advice(WatchedNode node, String code) {
        return node.management.monitoring().allFindings().stream()
                .filter(finding -> finding.code().equals(code))
                .map(Finding::advice)
                .toList();
    }

    @Test
    @Observes(findings = "policies-differ")
    void nodesWithDifferentPolicies() throws IOException {
        WatchedNode first = start(1, 2);
        WatchedNode second = start(2, 2);
        serve(first, Map.of("orders.*", Map.of("element.ttl", "1h")));
        serve(second, Map.of());

        first.awaitFinding("policies-differ", "");
        second.awaitFinding("policies-differ", "");

        serve(second, Map.of("orders.*", Map.of("element.ttl", "60m", "order", "normal")));
        first.awaitEndOf("policies-differ");
    }

    @Test
    @Observes(findings = {"foreign-address", "virtual-topic-unsubscribed"})
    void namesOfOtherBrokers() throws IOException {
        WatchedNode node = start(1, 1);
        JMSContext jms = connect(serve(node, Map.of()));
        QueueOperations queues = node.management.queues(OPERATOR);
        jms.createConsumer(jms.createTopic("ActiveMQ.Advisory.Connection"));
        jms.createConsumer(jms.createQueue("a::b"));
        jms.createConsumer(jms.createQueue("ActiveMQ.DLQ"));
        jms.createConsumer(jms.createQueue("ordinary"));
        queues.create("Consumer.old.VirtualTopic.orders", Map.of("codec", "ngrid.amqp"));

        eventually()
                .untilAsserted(() -> assertThat(node.findings("foreign-address"))
                        .containsExactlyInAnyOrder("ActiveMQ.Advisory.Connection", "a_x3A__x3A_b", "ActiveMQ.DLQ"));
        assertThat(advice(node, "virtual-topic-unsubscribed"))
                .singleElement()
                .asString()
                .contains("ngrid:queue-set --topic VirtualTopic.orders Consumer.old.VirtualTopic.orders");

        jms.createProducer()
                .send(jms.createTopic("ActiveMQ.Advisory.Connection"), "own")
                .send(jms.createQueue("a::b"), "own")
                .send(jms.createQueue("ActiveMQ.DLQ"), "own");
        queues.set("Consumer.old.VirtualTopic.orders", Map.of("topic", "VirtualTopic.orders"));

        node.awaitEndOf("foreign-address");
        node.awaitEndOf("virtual-topic-unsubscribed");
        jms.createProducer().send(jms.createTopic("VirtualTopic.orders"), "order");
        assertThat(jms.createConsumer(jms.createQueue("Consumer.old.VirtualTopic.orders"))
                        .receiveBody(String.class, Timeouts.HANG.toMillis()))
                .isEqualTo("order");
    }

    @Test
    @Observes(events = {"policy-apply", "queue-set"})
    void policiesAreAppliedOnlyToTheQueuesOfClientsAndAsPreviewed() throws IOException {
        WatchedNode node = start(1, 1);
        JMSContext jms = connect(serve(node, Map.of()));
        QueueOperations queues = node.management.queues(OPERATOR);
        jms.createSharedDurableConsumer(jms.createTopic("news"), "client").close();
        node.management.topics(OPERATOR).subscribe("news", "declared", Map.of());
        queues.create("tuned", Map.of("codec", "ngrid.amqp", "max.deliveries", "3"));
        queues.create("native", Map.of());
        for (String name : List.of("old", "old", "large", "large", "large", "large")) {
            jms.createProducer().send(jms.createQueue(name), "text");
        }
        eventually()
                .until(() -> node.view
                                .statusNow()
                                .queue("old")
                                .orElseThrow()
                                .deliveries()
                                .oldestMillis()
                        > 2_000);
        serve(node, Map.of("*", Map.of("element.ttl", "1s", "capacity", "3")));
        PolicyOperations policies = node.management.policies(OPERATOR);

        List<Change> preview = policies.preview("*");

        assertThat(preview)
                .extracting(Change::queue, Change::skipped)
                .containsExactlyInAnyOrder(
                        tuple("old", false), tuple("news.client", false), tuple("large", true), tuple("tuned", true));
        assertThat(policies.preview("news")).singleElement().satisfies(subscription -> {
            assertThat(subscription.skipped()).isTrue();
            assertThat(subscription.effects()).contains("only its topic matches", "news.client");
        });
        assertThatThrownBy(() -> policies.applyConfirmed("*", "wrong")).hasMessageContaining("nothing was changed");
        eventually()
                .untilAsserted(() -> assertThat(node.management.monitoring().events(100))
                        .anyMatch(event -> event.action().equals("policy-apply") && !event.succeeded()));
        Change old = policies.preview("old").get(0);
        assertThat(old.effects()).isEqualTo("discards 2 expired elements");
        assertThat(queues.settings("old")).containsEntry("element.ttl", "none");

        policies.apply(old);
        eventually()
                .untilAsserted(() -> assertThat(node.management.monitoring().events(100))
                        .anyMatch(event -> event.action().equals("queue-set")
                                && event.target().equals("old")));
        eventually()
                .until(() -> node.view
                                .statusNow()
                                .queue("old")
                                .orElseThrow()
                                .deliveries()
                                .expired()
                        == 2);
        assertThat(policies.preview("old")).isEmpty();
        assertThatThrownBy(() -> policies.apply(old)).hasMessageContaining("changed since the preview");

        serve(node, Map.of("o*", Map.of("capacity", "9")));
        policies.preview("*").forEach(policies::apply);
        assertThat(queues.settings("old"))
                .containsAllEntriesOf(Map.of("element.ttl", "none", "capacity", "9", "policy", "o*"));
    }

    @Test
    void policyWhoseDelayExceedsItsLimitIsReported() throws IOException {
        WatchedNode node = start(1, 1);
        serve(node, Map.of("*", Map.of("redelivery.delay", "1m", "redelivery.delay.max", "5s")));
        node.awaitFinding("policy-ignored", "node-1");

        serve(node, Map.of("*", Map.of("redelivery.delay", "1m", "redelivery.delay.max", "1m")));
        node.awaitEndOf("policy-ignored");
    }

    @Test
    @Observes(findings = "policy-ignored")
    void deadLettersAreLimitedByThePolicyOfTheirQueue() throws IOException {
        WatchedNode node = start(1, 1);
        JMSContext jms = connect(serve(node, Map.of("*.dlq", Map.of("capacity", "2"))));
        for (int i = 0; i < 5; i++) {
            jms.createProducer().send(jms.createQueue("prices.dlq"), "text");
        }

        node.awaitFinding("policy-ignored", "node-1");
        assertThat(advice(node, "policy-ignored")).singleElement().asString().contains("dead.letters.max");

        serve(node, Map.of("*", Map.of("dead.letters.max", "2")));
        node.awaitEndOf("policy-ignored");
        PolicyOperations policies = node.management.policies(OPERATOR);
        Change change = policies.preview("prices").get(0);
        assertThat(change.effects()).isEqualTo("discards 3 dead letters");
        policies.apply(change);

        eventually()
                .untilAsserted(() -> assertThat(
                                node.management.monitoring().allFindings().toString())
                        .contains("has 2 dead letters, and has dropped 3 at dead.letters.max."));
    }

    @Test
    void aPreviewCountsTheExpiredElementsThatTheDeadLetterQueueWouldDrop() throws IOException {
        WatchedNode node = start(1, 1);
        JMSContext jms = connect(serve(node, Map.of()));
        for (int i = 0; i < 5; i++) {
            jms.createProducer().send(jms.createQueue("prices"), "text");
        }

        serve(node, Map.of("*", Map.of("element.ttl", "1s", "expiry.policy", "dead-letter", "dead.letters.max", "2")));

        eventually()
                .untilAsserted(
                        () -> assertThat(node.management.policies(OPERATOR).preview("prices"))
                                .map(Change::effects)
                                .containsExactly("makes dead letters of 5 expired elements; discards 3 dead letters"));
    }

    @Test
    void aConfirmationAppliesOnlyThePreviewedSettings() throws IOException {
        WatchedNode node = start(1, 1);
        QueueOperations queues = node.management.queues(OPERATOR);
        PolicyOperations policies = node.management.policies(OPERATOR);
        queues.create("prices", Map.of("codec", "ngrid.amqp"));
        serve(node, Map.of("*", Map.of("max.deliveries", "3")));
        String outdated = Change.confirmation(policies.preview("*"));
        serve(node, Map.of("*", Map.of("element.ttl", "1h")));

        assertThatThrownBy(() -> policies.applyConfirmed("*", outdated)).isInstanceOf(RefusedException.class);
        assertThat(queues.settings("prices")).containsEntry("element.ttl", "none");

        String current = Change.confirmation(policies.preview("*"));
        queues.offer("prices", "traffic does not outdate a preview", Map.of());
        assertThat(policies.applyConfirmed("*", current).changed()).isOne();
        assertThat(queues.settings("prices")).containsEntry("element.ttl", "1h");
    }
}
