package io.ngrid.amqp.destination;

import static io.ngrid.amqp.Refusals.ADMINISTRATOR_ONLY;
import static io.ngrid.amqp.Refusals.FILTER_IS_KEPT;
import static io.ngrid.amqp.Refusals.HAS_CONSUMER;
import static io.ngrid.amqp.Refusals.NO_PERMISSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.Permission;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.gateway.GatewayHost;
import io.ngrid.spi.view.Selection;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.qpid.jms.JmsTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What no client can do to a subscription, whatever its permissions. */
@Tag("jms")
@Timeout(120)
class SubscriptionSafetyTest extends ClientsOnThreeNodes {
    private static long size(String queue) {
        return Catalog.open(((GatewayHost) node(0)).gateway(), settings(queue).orElseThrow())
                .sizeAsLong();
    }

    private static void assertKept(Session session, Topic topic, String name) {
        assertThatThrownBy(() -> session.createSharedDurableConsumer(topic, name, "a = 1"))
                .hasMessageContaining(HAS_CONSUMER);
        assertThatThrownBy(() -> session.createSharedDurableConsumer(new JmsTopic("refunds"), name))
                .hasMessageContaining(HAS_CONSUMER);
        assertThatThrownBy(() -> session.unsubscribe(name)).hasMessageContaining(HAS_CONSUMER);
    }

    @Test
    void aDeclaredSubscriptionWithASelectorIsJoinedButNeverChanged() throws Exception {
        DistributedTopic<String> declared = node(0).topic("declared", Codecs.string());
        DistributedQueue<String> queue = declared.subscribe("eu", HeaderFilter.selector("text = 'eu'"));
        Session session = session(1, null);
        Topic topic = session.createTopic("declared");
        send(session, topic, "eu", "us", "eu", "eu");

        assertThatThrownBy(() -> session.createSharedDurableConsumer(topic, "eu", "text = 'us'"))
                .hasMessageContaining(FILTER_IS_KEPT);
        assertThatThrownBy(() -> session.unsubscribe("eu")).hasMessageContaining(ADMINISTRATOR_ONLY);
        session.createSharedDurableConsumer(session.createTopic("undeclared"), "eu")
                .close();
        assertThat(queue).hasSize(3);
        try (MessageConsumer plain = session.createSharedDurableConsumer(topic, "eu")) {
            assertThat(text(plain)).isEqualTo("eu");
        }
        assertThat(text(session.createSharedDurableConsumer(topic, "eu", "text='eu'")))
                .isEqualTo("eu");
    }

    @Test
    void anIdleWorkerOnAnotherNodeKeepsItsSubscription() throws Exception {
        Session session = session(0, null);
        Topic topic = session.createTopic("worked");
        session.createSharedDurableConsumer(topic, "worker").close();
        QueueSettings before = settings("worked.worker").orElseThrow();
        QueueConsumer worker =
                node(2).queue(before, new RawCodec(before.codec())).consume(ConsumerSettings.DEFAULT, element -> {});
        try (worker) {
            await().atMost(PATIENCE)
                    .until(() -> ((NodeAdmin) node(0))
                            .reports().stream()
                                    .filter(report -> report.ageMillis() > 0) // its own lists the closed client
                                    .flatMap(report -> report.consumers().stream())
                                    .anyMatch(consumer -> consumer.queue().equals(before.name())));
            assertKept(session, topic, "worker");
        }
        assertThat(settings("worked.worker")).contains(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".dlq"})
    void anIdleClientOfItsQueueKeepsASubscriptionUntilItCloses(String suffix) throws Exception {
        String name = "reader" + suffix.length();
        Session session = session(0, null);
        Topic topic = session.createTopic("read");
        session.createSharedDurableConsumer(topic, name).close();
        Session other = session(2, null);
        try (MessageConsumer reader = other.createConsumer(other.createQueue("read." + name + suffix))) {
            assertKept(session, topic, name);
            assertThat(reader.receiveNoWait()).isNull();
        }
        session.unsubscribe(name);
        assertThat(settings("read." + name)).isEmpty();
    }

    @Test
    void anotherSpellingOfTheSelectorJoinsWithAndWithoutAConsumer() throws Exception {
        Session session = session(0, null);
        Topic topic = session.createTopic("spelled");
        session.createSharedDurableConsumer(topic, "spelled", "text IN ('a', 'b') AND n IS NULL")
                .close();
        send(session, topic, "a");

        assertThat(text(session.createSharedDurableConsumer(topic, "spelled", "(n is null) and text in ('b','a')")))
                .isEqualTo("a");
        session(1, null).createSharedDurableConsumer(topic, "spelled", "text IN('a','b') AND n IS NULL");
    }

    @Test
    void theServerChecksEveryConsumerOfADeclaredSubscription() throws Exception {
        node(0).topic("guarded", Codecs.string()).subscribe("audit", HeaderFilter.ALL);
        AmqpServer server = extraServer(node(1), config -> config.role("reader", Permission.CONSUME, "guarded"));
        Topic topic = new JmsTopic("guarded");
        session(0, null).createSharedDurableConsumer(topic, "audit");

        assertThatThrownBy(() -> connect(url(server), "reader", null)
                        .createSession()
                        .createSharedDurableConsumer(topic, "audit"))
                .hasMessageContaining(NO_PERMISSION + " consume for guarded.audit");
    }

    @Test
    void aClientDoesNotSilentlyBypassItsDeclaredSubscription() throws Exception {
        DistributedTopic<String> bypassed = node(0).topic("bypassed", Codecs.string());
        bypassed.subscribe("archive.all", HeaderFilter.ALL);
        Topic topic = new JmsTopic("bypassed");
        AmqpServer server = extraServer(node(0), config -> config.role("reader", Permission.CONSUME, "bypassed"));
        Session session = connect(url(server), "reader", "archive").createSession();

        assertThatThrownBy(() -> session.createDurableConsumer(topic, "all"))
                .isInstanceOf(JMSSecurityException.class)
                .hasMessageContaining(NO_PERMISSION + " consume for bypassed.archive.all");
        assertThat(bypassed.subscriptions()).hasSize(1);
    }

    @Test
    void thePermissionOnItsNameLetsAClientJoinADeclaredSubscription() throws Exception {
        DistributedTopic<String> granted = node(0).topic("granted", Codecs.string());
        granted.subscribe("report", HeaderFilter.ALL);
        granted.publish("allowed");
        AmqpServer server =
                extraServer(node(1), config -> config.role("reader", Permission.CONSUME, "granted", "granted.report"));

        assertThat(text(connect(url(server), "reader", null)
                        .createSession()
                        .createSharedDurableConsumer(new JmsTopic("granted"), "report")))
                .isEqualTo("allowed");
    }

    @Test
    void onlyAnOperatorsDeletionKeepsClientsFromRecreatingASubscription() throws Exception {
        Session session = session(1, null);
        Topic topic = session.createTopic("barred");
        session.createSharedDurableConsumer(topic, "barred").close();
        session.unsubscribe("barred");
        session.createSharedDurableConsumer(topic, "barred").close();
        node(0).deleteTopic("barred", true);
        node(0).createTopic(TopicSettings.of("barred", "string"));
        session.createSharedDurableConsumer(topic, "barred").close();

        node(0).deleteQueue("barred.barred", true);
        assertThatThrownBy(() -> session.createSharedDurableConsumer(topic, "barred"))
                .hasMessageContaining("ngrid:queue-create --codec string --topic barred barred.barred");
        assertThatThrownBy(() -> session.createSharedDurableConsumer(topic, "barred", "price = '$1'"))
                .hasMessageContaining("--filter \"selector(price = '\\$1')\" barred.barred");
        assertThat(settings("barred.barred")).isEmpty();
    }

    @Test
    void aRestoredCopyHasItsOwnIdentityAndARestoredOriginalItsCreator(@TempDir Path directory) throws Exception {
        AmqpServer server = extraServer(
                node(0),
                config -> config.role("ann", Permission.CONSUME, "news", "monday")
                        .role("bob", Permission.CONSUME, "news"));
        node(0).createTopic(TopicSettings.of("news", "string"));
        Session ann = connect(url(server), "ann", null).createSession();
        ann.createSharedDurableConsumer(new JmsTopic("news"), "all").close();
        node(0).topic("news", Codecs.string()).publish("saved");
        NodeAdmin view = (NodeAdmin) node(0);
        view.backup(directory.resolve("backup"), line -> {});
        view.restore(directory.resolve("backup"), new Selection("topic:news", null, "monday"), false, line -> {});

        try (MessageConsumer copy = ann.createSharedDurableConsumer(new JmsTopic("monday"), "all")) {
            assertThat(text(copy)).isEqualTo("saved");
        }
        assertThat(size("news.all")).isEqualTo(1);
        ann.unsubscribe("all");
        assertThat(settings("news.all")).isEmpty();
        assertThat(settings("monday.all")).isPresent();

        view.restore(directory.resolve("backup"), new Selection("topic:news", null, null), false, line -> {});
        assertThatThrownBy(
                        () -> connect(url(server), "bob", null).createSession().unsubscribe("all"))
                .hasMessageContaining(NO_PERMISSION);
        ann.unsubscribe("all");
        assertThat(settings("news.all")).isEmpty();
    }

    @Test
    void aSubscriptionOfUnknownOriginNeedsOnlyTheTopicsPermissionIfItHasASelector(@TempDir Path directory)
            throws Exception {
        Path export = Files.writeString(directory.resolve("old.jsonl"), """
        {"topic":"old","codec":"string"}
        {"queue":"old.client","codec":"string","topic":"old","filter":"selector(TRUE)"}
        {"queue":"old.worker","codec":"string","topic":"old"}
        """);
        ((NodeAdmin) node(0)).importLines(export, false, line -> {});
        AmqpServer server = extraServer(node(1), config -> config.role("reader", Permission.CONSUME, "old"));
        Session session = connect(url(server), "reader", null).createSession();

        assertThatThrownBy(() -> session.createSharedDurableConsumer(new JmsTopic("old"), "worker"))
                .hasMessageContaining(NO_PERMISSION + " consume for old.worker");
        session.unsubscribe("client");
        assertThat(settings("old.client")).isEmpty();
    }

    @Test
    void theAuditTrailOfEveryNodeNamesTheUser() throws Exception {
        Session session = connect(url(server(1)), AmqpCluster.USER, null).createSession();
        send(session, session.createQueue("audited-queue"), "x");
        session.createSharedDurableConsumer(session.createTopic("audited"), "trail")
                .close();
        session.unsubscribe("trail");

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(((NodeAdmin) node(2)).events())
                        .filteredOn(event -> event.target().startsWith("audited"))
                        .extracting(event ->
                                event.user() + " " + event.channel() + " " + event.action() + " " + event.target())
                        .containsExactlyInAnyOrder(
                                "tester AMQP queue-create audited-queue",
                                "tester AMQP topic-create audited",
                                "tester AMQP queue-create audited.trail",
                                "tester AMQP queue-delete audited.trail"));
    }
}
