package io.ngrid.amqp.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.Intercepted;
import io.ngrid.amqp.Permission;
import io.ngrid.api.Codecs;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import jakarta.jms.Connection;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.qpid.protonj2.client.ReceiverOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Addresses, roles and temporary destinations, with real clients on three nodes. */
@Tag("jms")
@Timeout(120)
class DestinationsTest extends ClientsOnThreeNodes {
    @Test
    void createsQueuesAndTopicsOnFirstUse() throws Exception {
        Session sender = session(0, null);
        Session receiver = session(1, null);
        MessageConsumer subscriber = receiver.createConsumer(receiver.createTopic("first/use"));
        send(sender, sender.createQueue("first/use"), "queued");
        send(sender, sender.createTopic("first/use"), "published");
        assertThat(text(subscriber)).isEqualTo("published");
        assertThat(text(receiver.createConsumer(receiver.createQueue("first/use"))))
                .isEqualTo("queued");
        assertThat(settings("first_x2F_use").orElseThrow().codec()).isEqualTo("ngrid.amqp");
    }

    @Test
    void createsNoDestinationFromTheSyntaxOfAnotherBroker() throws Exception {
        Session session = session(0, null);
        for (String address : List.of("a,b", "news.>", "news.*.eu", "news.#", "slow?consumer.prefetchSize=1")) {
            assertThatThrownBy(() -> session.createConsumer(session.createTopic(address)))
                    .isInstanceOf(InvalidDestinationException.class)
                    .hasMessageContaining("wildcards");
        }
        node(0).createQueue(QueueSettings.of("a_x2C_b", "string"));
        send(session, session.createQueue("a,b"), "declared");
        assertThat(node(0).queue("a_x2C_b", Codecs.string())).containsExactly("declared");
    }

    @Test
    void consumerOfDeadLettersCanStartFirst() throws Exception {
        Session session = session(1, null);
        MessageConsumer letters = session.createConsumer(session.createQueue("early.dlq"));
        send(session, session.createQueue("early"), "bad");
        cluster.proton(2)
                .openReceiver("early", new ReceiverOptions().autoAccept(false))
                .receive(30, TimeUnit.SECONDS)
                .reject("test:bad", "bad");
        assertThat(text(letters)).isEqualTo("bad");
    }

    @Test
    void oversizedMessageLeavesTheProducerUsableAndFailsItsTransaction() throws Exception {
        String url = "amqp://127.0.0.1:"
                + extraServer(node(1), config -> config.settings(Map.of("message.size.max", "100000")))
                        .port();
        Session session = connect(url, "admin", null).createSession();
        MessageProducer producer = session.createProducer(session.createQueue("sizes"));
        String large = "x".repeat(500_000);
        assertThatThrownBy(() -> producer.send(session.createTextMessage(large)))
                .hasMessageContaining("message.size.max");

        Session transacted = connect(url, "admin", null).createSession(Session.SESSION_TRANSACTED);
        MessageProducer parts = transacted.createProducer(session.createQueue("sizes"));
        parts.send(session.createTextMessage("first part"));
        parts.send(session.createTextMessage(large));
        assertThatThrownBy(transacted::commit).hasMessageContaining("message.size.max");

        producer.send(session.createTextMessage("small"));
        assertThat(text(session.createConsumer(session.createQueue("sizes")))).isEqualTo("small");
    }

    @Test
    void usesTheCodecOfAQueueThatAnotherNodeHasJustCreated() throws Exception {
        for (int i = 0; i < 3; i++) {
            Session session = session(i, null);
            String name = "native" + i;
            node((i + 1) % 3).createQueue(QueueSettings.of(name, "string").withCapacity(10));
            send(session, session.createQueue(name), "text");
            assertThat(node(0).queue(name, Codecs.string()).poll()).isEqualTo("text");
        }
    }

    @Test
    void resolvesAnAddressWithoutAKind() throws Exception {
        DistributedQueue<String> onlyTopic =
                node(0).topic("bare", Codecs.string()).subscribe("s", HeaderFilter.ALL);
        DistributedQueue<String> bothTopic =
                node(0).topic("both", Codecs.string()).subscribe("s", HeaderFilter.ALL);
        node(0).createQueue(QueueSettings.of("both", "string"));
        var connection = cluster.proton(2);
        for (String address : List.of("bare", "both", "topic:both", "topic://both")) {
            connection
                    .openSender(address)
                    .send(org.apache.qpid.protonj2.client.Message.create(address))
                    .awaitAccepted();
        }
        var replies = connection.openDynamicReceiver();
        connection
                .openSender(replies.address())
                .send(org.apache.qpid.protonj2.client.Message.create("reply"))
                .awaitAccepted();
        assertThat(replies.receive(30, TimeUnit.SECONDS).message().body()).isEqualTo("reply");
        assertThat(onlyTopic).containsExactly("bare");
        assertThat(node(0).queue("both", Codecs.string())).containsExactly("both");
        assertThat(bothTopic).containsExactly("topic:both", "topic://both");
    }

    @Test
    void refusesADeletedQueueUntilItIsCreatedAgain() throws Exception {
        Session session = session(1, null);
        Queue queue = session.createQueue("deleted");
        MessageProducer open = session.createProducer(queue);
        node(0).deleteQueue("deleted", true);
        node(1).catchUp(); // until then, the link would open, and fail like the open one
        assertThatThrownBy(() -> session.createProducer(queue))
                .isInstanceOf(InvalidDestinationException.class)
                .hasMessageContaining("was deleted")
                .hasMessageContaining("ngrid:queue-create");
        assertThatThrownBy(() -> open.send(session.createTextMessage("lost")))
                .hasStackTraceContaining("ngrid:queue-create");
        node(2).createQueue(QueueSettings.of("deleted", "string"));
        send(session, queue, "again");
        assertThat(text(session.createConsumer(queue))).isEqualTo("again");
    }

    @Test
    void rolesApplyToEveryNameOfTheSameMessages() throws Exception {
        AmqpServer guarded = extraServer(node(1), config -> {
            for (Permission permission : List.of(Permission.SEND, Permission.CONSUME)) {
                config.role("guest", permission, "secret.*", "secret_*", "open*", "ngrid.*");
            }
        });
        Session admin = session(0, null);
        send(admin, admin.createQueue("secret"), "s");
        send(admin, admin.createQueue("secret/eu"), "s");
        send(admin, admin.createQueue("open"), "o");
        node(0).createQueue(QueueSettings.of("hidden", "ngrid.amqp")
                .with(DeliverySettings.UNSET.withDeadLetters("open.letters")));
        admin.createSharedDurableConsumer(admin.createTopic("secret"), "copy").close();
        admin.createConsumer(admin.createTopic("secret"));
        String temporary = node(0).topic("secret", new RawCodec("ngrid.amqp")).subscriptions().stream()
                .map(QueueSettings::name)
                .filter(Names::isTemporary)
                .findFirst()
                .orElseThrow();

        Session guest =
                connect("amqp://127.0.0.1:" + guarded.port(), "guest", null).createSession();
        assertThat(text(guest.createConsumer(guest.createQueue("open")))).isEqualTo("o");
        guest.createConsumer(guest.createQueue("open.dlq"));
        for (String alias : List.of(
                "secret",
                "secret.dlq",
                "secret_x2F_eu",
                "secret.copy",
                "secret.copy.dlq",
                "open.letters",
                temporary,
                "open.new")) {
            Queue queue = guest.createQueue(alias);
            assertThatThrownBy(() -> guest.createConsumer(queue), alias).isInstanceOf(JMSSecurityException.class);
            assertThatThrownBy(() -> guest.createProducer(queue), alias).isInstanceOf(JMSException.class);
            assertThatThrownBy(() -> guest.createProducer(null).send(queue, guest.createMessage()), alias)
                    .isInstanceOf(JMSException.class);
        }
        assertThatThrownBy(() -> guest.createConsumer(guest.createTopic(TemporaryTopics.CARRIER)))
                .hasMessageContaining("reserved");
        assertThatThrownBy(() -> guest.unsubscribe("copy")).isInstanceOf(JMSSecurityException.class);
        assertThatThrownBy(() -> guest.createSharedDurableConsumer(guest.createTopic("open"), "copy"))
                .isInstanceOf(JMSSecurityException.class);
        assertThat(settings("secret.copy")).isPresent();
        assertThat(settings("open.new")).isEmpty();

        TemporaryQueue replies = admin.createTemporaryQueue();
        send(guest, guest.createQueue(replies.getQueueName()), "reply");
        assertThat(text(admin.createConsumer(replies))).isEqualTo("reply");
    }

    @Test
    void anAnonymousProducerReachesMoreQueuesThanAreCached() throws Exception {
        Session session = session(2, null);
        MessageProducer producer = session.createProducer(null);
        for (int i = 0; i <= 260; i++) {
            producer.send(session.createQueue("many" + i % 260), session.createTextMessage("m"));
        }
        assertThat(node(0).queue("many0", new RawCodec("ngrid.amqp"))).hasSize(2);
    }

    @Test
    void onlyItsConnectionConsumesATemporaryQueueWhichEndsWithIt() throws Exception {
        Connection owner = connect(0, null);
        Session session = owner.createSession();
        TemporaryQueue deleted = session.createTemporaryQueue();
        TemporaryQueue kept = session.createTemporaryQueue();
        Session other = session(1, null);
        send(other, other.createQueue(kept.getQueueName()), "reply");
        for (Session foreign : List.of(other, session(0, null))) {
            assertThatThrownBy(() -> foreign.createConsumer(foreign.createQueue(kept.getQueueName())))
                    .isInstanceOf(JMSSecurityException.class);
        }
        assertThat(text(session.createConsumer(kept))).isEqualTo("reply");

        deleted.delete();
        assertThatThrownBy(() -> send(other, other.createQueue(deleted.getQueueName()), "late"))
                .isInstanceOf(InvalidDestinationException.class);
        owner.close();
        assertThat(settings(kept.getQueueName())).isEmpty();
    }

    @Test
    void temporaryTopicsAreSeparateAndReachEveryConsumer() throws Exception {
        Session owner = session(0, null);
        TemporaryTopic first = owner.createTemporaryTopic();
        TemporaryTopic second = owner.createTemporaryTopic();
        MessageConsumer all = owner.createConsumer(first);
        MessageConsumer some = owner.createConsumer(first, "text = 'b'");
        MessageConsumer separate = owner.createConsumer(second);
        Session other = session(2, null);
        send(other, other.createTopic(first.getTopicName()), "a", "b");
        send(other, other.createTopic(second.getTopicName()), "c");
        assertThat(List.of(text(all), text(all), text(some), text(separate))).containsExactly("a", "b", "b", "c");
        assertThatThrownBy(() -> other.createConsumer(other.createTopic(first.getTopicName())))
                .isInstanceOf(JMSSecurityException.class);
        separate.close();
        second.delete();
        assertThatThrownBy(() -> send(other, other.createTopic(second.getTopicName()), "late"))
                .isInstanceOf(InvalidDestinationException.class);
    }

    @Test
    void laggingNodeRefusesANewProducersSendToADeletedTemporaryTopic() throws Exception {
        TemporaryTopic topic = session(0, null).createTemporaryTopic();
        AtomicReference<Object> stale = new AtomicReference<>();
        NGridNode lagging = Intercepted.node(
                Intercepted.node(node(0), "catchUp", done -> stale.getAndSet(null)),
                "queueSettings",
                current -> Optional.of(current)
                        .filter(Optional.empty()::equals)
                        .map(absent -> stale.get())
                        .orElse(current));
        Session other =
                connect(url(extraServer(lagging, config -> {})), "admin", null).createSession();
        node(0).catchUp();
        Object before = Optional.of(node(0).queueSettings(topic.getTopicName()).orElseThrow());
        topic.delete();
        node(0).catchUp();
        stale.set(before);

        assertThatThrownBy(() -> send(other, other.createTopic(topic.getTopicName()), "late"))
                .isInstanceOf(InvalidDestinationException.class);
    }

    @Test
    void limitsTheTemporaryDestinationsOfAConnection() throws Exception {
        Session session = connect(
                        url(extraServer(node(0), config -> config.settings(Map.of("temporary.max", "2")))),
                        "admin",
                        null)
                .createSession();
        TemporaryQueue first = session.createTemporaryQueue();
        session.createConsumer(session.createTopic("limited"));
        assertThatThrownBy(session::createTemporaryTopic)
                .isInstanceOf(ResourceAllocationException.class)
                .hasMessageContaining("temporary.max");
        first.delete();
        session.createTemporaryTopic();
    }

    @Test
    void endsTheConnectionThatHasLostATemporaryQueue() throws Exception {
        Connection connection = connect(1, null);
        CompletableFuture<JMSException> failure = new CompletableFuture<>();
        connection.setExceptionListener(failure::complete);
        node(0).deleteQueue(connection.createSession().createTemporaryQueue().getQueueName(), true);
        assertThat(failure.get())
                .hasMessageContaining("messages are lost")
                .hasMessageContaining("amqp:connection:forced");
    }
}
