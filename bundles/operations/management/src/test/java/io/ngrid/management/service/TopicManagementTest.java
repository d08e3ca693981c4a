package io.ngrid.management.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.Durability;
import io.ngrid.api.ElementState;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.StorageFullException;
import io.ngrid.api.SubscriptionFullException;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.management.operations.Container;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.ElementView;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.NotFoundException;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.admin.TopicOperations;
import io.ngrid.spi.settings.RefusedFiles.Cause;
import io.ngrid.spi.settings.RefusedFiles.Refusal;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.testkit.Observes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Topics, temporary queues and the options of offers, on a real node. */
class TopicManagementTest {
    private static final Actor ALICE = new Actor("alice", Actor.Channel.HTTP);

    private NGridNode node;
    private ManagementService service;
    private Monitoring monitoring;
    private QueueOperations queues;
    private TopicOperations topics;

    @BeforeEach
    void start(@TempDir Path directory) {
        node = NGridNodes.start(Timeouts.config()
                .port(Ports.free(1)[0])
                .durability(Durability.OS)
                .option("queues.memory.max", "128K")
                .dataDirectory(directory)
                .build());
        await().atMost(Timeouts.HANG).until(node::canServe);
        service = new ManagementService((NodeAdmin) node);
        monitoring = service.monitoring();
        queues = service.queues(ALICE);
        topics = service.topics(ALICE);
        topics.create("orders", Map.of());
    }

    @AfterEach
    void stop() {
        service.close();
        node.close();
    }

    private List<Finding> findings(String code) {
        monitoring.statusNow();
        return monitoring.findings().stream()
                .filter(finding -> finding.code().equals(code))
                .toList();
    }

    @Test
    void publishesToMatchingSubscriptionsAndAuditsNoContent() {
        topics.subscribe("orders", "all", Map.of());
        topics.subscribe("orders", "eu", Map.of("filter", "region=eu"));
        Map<String, String> options = Map.of("header.region", "eu", "dedup.key", "secret");
        assertThat(topics.publish("orders", "secret", options)).isEqualTo("published");
        assertThat(topics.publish("orders", "secret", options)).isEqualTo("duplicate");
        topics.publish("orders", "other", Map.of());

        assertThat(topics.summary("orders").published()).isEqualTo(2);
        assertThat(topics.summary("orders").subscriptions())
                .extracting(QueueSummary::name, QueueSummary::filter, QueueSummary::ready)
                .containsExactly(tuple("orders.all", "", 2L), tuple("orders.eu", "region=eu", 1L));
        assertThat(queues.settings("orders.eu"))
                .containsEntry("topic", "orders")
                .containsEntry("filter", "region=eu");
        assertThat(service.json().write(List.of(monitoring.status(), monitoring.queues(), monitoring.topics())))
                .doesNotContain("topic:");

        assertThatThrownBy(() -> topics.delete("orders", false)).hasMessageContaining("orders.all");
        topics.delete("orders", true);
        assertThat(monitoring.statusNow().queues()).isEmpty();
        assertThat(monitoring.events(100))
                .noneMatch(event ->
                        event.toString().contains("secret") || event.target().contains("topic:"))
                .filteredOn(event -> event.user().equals("alice"))
                .extracting(ClusterEvent::action)
                .containsOnly("topic-create", "topic-subscribe", "topic-publish", "topic-delete");
    }

    @Test
    void aTopicIsNoQueue() {
        assertThatThrownBy(() -> queues.offer("topic:orders", "a")).isInstanceOf(NotFoundException.class);
        assertThatThrownBy(() -> queues.delete("topic:orders", true)).isInstanceOf(NotFoundException.class);
        assertThatThrownBy(() -> queues.create("topic:other", Map.of())).hasMessageContaining("is not allowed");
        assertThatThrownBy(() -> topics.set("orders", Map.of("capacity", "1")))
                .hasMessageContaining("setting capacity");
        assertThatThrownBy(() -> topics.subscribe("missing", "a", Map.of()))
                .hasMessage("there is no topic missing; there are: orders");
    }

    @Test
    void aSubscriptionHasTheCodecOfItsTopic() {
        topics.create("typed", Map.of("codec", "kryo", "classes", "com.acme.Order"));
        assertThat(topics.subscribe("typed", "a", Map.of()).text()).isEqualTo("created");
        assertThat(topics.subscribe("typed", "a", Map.of()).text()).isEqualTo("exists already");
        assertThat(queues.settings("typed.a"))
                .containsEntry("codec", "kryo")
                .containsEntry("classes", "com.acme.Order");
        assertThatThrownBy(() -> topics.subscribe("typed", "b", Map.of("topic", "orders")))
                .hasMessageContaining("takes it from its topic");
        assertThatThrownBy(() -> topics.publish("typed", "a", Map.of()))
                .hasMessageStartingWith("topic typed has codec kryo");
    }

    @Test
    @Observes(findings = "no-topic")
    void aQueueCanJoinAndLeaveATopic() {
        queues.create("mail", Map.of("topic", "misspelt"));
        assertThat(findings("no-topic")).extracting(Finding::name).containsExactly("mail");
        queues.set("mail", Map.of("topic", "orders"));
        assertThat(findings("no-topic")).isEmpty();
        topics.publish("orders", "kept", Map.of());
        queues.set("mail", Map.of("topic", ""));
        topics.publish("orders", "missed", Map.of());

        assertThat(queues.browse("mail", 0, 10)).containsExactly("kept");
        queues.set("mail", queues.settings("mail")); // as a form submits them
        assertThat(queues.storedSettings("mail").deliveries().topic()).isNull();
    }

    @Test
    void findingsNameQueuesAndTopicsAsApplicationsDo() {
        queues.create("mail_x2F_eu", Map.of("topic", "news/eu"));

        assertThat(findings("no-topic")).singleElement().satisfies(finding -> {
            assertThat(finding.name()).isEqualTo("mail_x2F_eu");
            assertThat(finding.summary()).contains("mail/eu", "topic news/eu").doesNotContain("_x2F_");
        });
    }

    @Test
    @Observes(findings = "subscription-full")
    void namesTheSubscriptionsThatRefusePublications() throws InterruptedException {
        String body = "x".repeat(400);
        topics.subscribe("orders", "bytes", Map.of("capacity.bytes", "1000"));
        topics.subscribe("orders", "count", Map.of("capacity", "2"));
        topics.subscribe("orders", "drops", Map.of("capacity", "1", "full.policy", "drop-oldest"));
        topics.publish("orders", body, Map.of());
        assertThat(findings("subscription-full")).isEmpty();
        topics.publish("orders", body, Map.of());
        assertThatThrownBy(() -> topics.publish("orders", body, Map.of()))
                .isInstanceOf(SubscriptionFullException.class);

        assertThat(findings("subscription-full"))
                .allMatch(finding -> finding.summary().contains("topic orders refuses"))
                .satisfiesExactly(
                        bytes -> assertThat(bytes.advice()).contains("raise its capacity.bytes."),
                        count -> assertThat(count.advice()).contains("raise its capacity. "));
        assertThat(findings("queue-full")).extracting(Finding::name).containsExactly("orders.drops");

        queues.purge("orders.bytes");
        queues.purge("orders.count");
        assertThat(findings("subscription-full")).isEmpty();
        assertThat(node.queue("orders.drops", Codecs.string()).receive(Duration.ZERO, Duration.ofHours(1)))
                .isPresent();
        assertThatThrownBy(() -> topics.publish("orders", body, Map.of()))
                .isInstanceOf(SubscriptionFullException.class);
        assertThat(findings("subscription-full")).extracting(Finding::name).containsExactly("orders.drops");
    }

    @Test
    void namesTheTopicOfASubscriptionAtItsMemoryShare() {
        topics.subscribe("orders", "slow", Map.of());
        fillMemory(i -> OfferOptions.NONE.withOrderingKey("key-" + i));

        assertThat(findings("queue-memory")).singleElement().satisfies(finding -> {
            assertThat(finding.name()).isEqualTo("orders.slow");
            assertThat(finding.advice()).contains("publications of topic orders are rejected");
        });
    }

    @Test
    void namesATopicWhoseKeysFillTheMemory() {
        fillMemory(i -> OfferOptions.NONE.withDeduplicationKey("key-" + i));

        assertThat(findings("queue-memory"))
                .extracting(Finding::subject, Finding::name)
                .containsExactly(tuple(Finding.Subject.TOPIC, "orders"));
    }

    private void fillMemory(IntFunction<OfferOptions> options) {
        DistributedTopic<String> topic = node.topic("orders", Codecs.string());
        assertThatThrownBy(() -> IntStream.range(0, 5_000).forEach(i -> topic.publish("x", options.apply(i))))
                .isInstanceOf(StorageFullException.class);
    }

    @Test
    void aTemporaryQueueIsListedApartAndNeedsNoDeadLetterQueue() throws InterruptedException {
        try (TemporaryQueue<String> temporary =
                node.topic("orders", Codecs.string()).subscribeTemporarily(HeaderFilter.ALL, 1_000)) {
            String name = temporary.queue().name();
            topics.publish("orders", "rejected", Map.of());
            topics.publish("orders", "ready", Map.of());
            temporary
                    .queue()
                    .receive(Duration.ZERO, Duration.ofHours(1))
                    .orElseThrow()
                    .reject("bad");

            assertThat(topics.summary("orders").subscriptions()).singleElement().satisfies(queue -> {
                assertThat(queue.name()).isEqualTo(name);
                assertThat(queue.ready()).isEqualTo(1);
                assertThat(queue.dropped()).isEqualTo(1);
                assertThat(queue.temporary()).isTrue();
            });
            assertThat(monitoring.temporaryQueues())
                    .extracting(QueueSummary::topic)
                    .containsExactly("orders");
            assertThat(monitoring.queues()).isEmpty();
            assertThat(monitoring.histograms())
                    .noneMatch(histogram -> histogram.subject().equals(name));
            assertThat(monitoring.events(100)).noneMatch(event -> event.target().equals(name));

            assertThat(queues.browse(name, 0, 10)).containsExactly("ready");
            assertThat(queues.elements(name, ElementState.READY, 0, 10).elements())
                    .hasSize(1);
            assertThat(queues.elements(name, ElementState.DEAD, 0, 10).elements())
                    .isEmpty();
            assertThat(queues.deadLetters(name, 0, 10)).isEmpty();
            assertThat(queues.redrive(name, 10).count()).isZero();
            assertThat(queues.settings(name)).containsEntry("dead.letters", "");
            queues.purge(name);
            queues.delete(name, false);
            assertThatThrownBy(() -> queues.deadLetters(name, 0, 10)).isInstanceOf(NotFoundException.class);
        }
    }

    @Test
    void offersWithOptionsAndListsBySequenceButBrowsesInDeliveryOrder() {
        queues.create("work", Map.of());
        queues.offer("work", "low", Map.of("priority", "0"));
        queues.offer("work", "plain");
        Map<String, String> urgent = Map.of("priority", "9", "ttl", "1h", "dedup.key", "k");
        assertThat(queues.offer("work", "urgent", urgent).status()).isEqualTo(OfferResult.Status.ADDED);
        assertThat(queues.offer("work", "urgent", urgent).status()).isEqualTo(OfferResult.Status.DUPLICATE);

        assertThat(queues.browse("work", 0, 2)).containsExactly("urgent", "plain");
        assertThat(queues.browse("work", 2, 2)).containsExactly("low");
        QueueOperations.Page first = queues.elements("work", ElementState.READY, 0, 2);
        assertThat(first.elements())
                .extracting(ElementView::priority, ElementView::ttlMillis)
                .containsExactly(tuple(0, -1L), tuple(4, -1L));
        assertThat(queues.elements("work", ElementState.READY, first.next(), 2).elements())
                .extracting(ElementView::priority, ElementView::ttlMillis)
                .containsExactly(tuple(9, 3_600_000L));

        assertThatThrownBy(() -> queues.offer("work", "a", Map.of("priority", "10")))
                .hasMessageContainingAll("priority '10'", "0 to 9");
        assertThatThrownBy(() -> queues.offer("work", "a", Map.of("ttl", "0")))
                .hasMessageContaining("1 ms to 3660 days");
        assertThatThrownBy(() -> queues.offer("work", "a", Map.of("prio", "1")))
                .hasMessageStartingWith("there is no option prio");
    }

    @Test
    void saysWhenANameBelongsToTheOtherKind() {
        queues.create("mail", Map.of());
        assertThatThrownBy(() -> queues.offer("orders", "a"))
                .hasMessageStartingWith("there is no queue orders, but a topic of that name");
        assertThatThrownBy(() -> topics.publish("mail", "a", Map.of()))
                .hasMessageStartingWith("there is no topic mail, but a queue of that name");
        assertThatThrownBy(() -> topics.summary("mail")).hasMessageContainingAll("topic mail", "queue");
    }

    @Test
    void aRefusedListenerHasItsOwnFindingAndLeavesTheNodeReady() {
        service.close();
        service = new ManagementService((NodeAdmin) node, new Container() {
            @Override
            public List<Refusal> refusals() {
                return List.of(new Refusal(Cause.LISTENER, "listener com.acme.Billing: no such topic"));
            }
        });
        monitoring = service.monitoring();

        assertThat(findings("listener-refused")).hasSize(1);
        assertThat(findings("file-refused")).isEmpty();
        assertThat(monitoring.checks().toString()).contains("FAIL files listener com.acme.Billing");
        assertThat(monitoring.readiness()).allMatch(check -> check.ok());
    }

    @Test
    void theConsumerOfATemporaryQueueIsListedUntilTheQueueIsGone() {
        try (TemporaryQueue<String> temporary =
                node.topic("orders", Codecs.string()).subscribeTemporarily(HeaderFilter.ALL, 1_000)) {
            assertThat(temporary.queue().poll()).isNull();
            await().atMost(Timeouts.HANG).until(() -> !monitoring.consumers().isEmpty());
            assertThat(monitoring.consumers().get(0).queue())
                    .isEqualTo(temporary.queue().name());
            assertThat(topics.summary("orders").subscriptions().get(0).consumers())
                    .isEqualTo(1);
            assertThat(monitoring.temporaryQueues().get(0).consumers()).isEqualTo(1);
        }
        // Another consumer would be listed for a minute after its last call.
        await().atMost(Duration.ofSeconds(50))
                .until(() -> monitoring.consumers().isEmpty());
    }
}
