package io.ngrid.amqp.server;

import static io.ngrid.amqp.Refusals.NO_PERMISSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.Permission;
import io.ngrid.api.ClientConnection;
import io.ngrid.api.ClientGateway.Counter;
import io.ngrid.api.Codecs;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.gateway.GatewayHealth;
import io.ngrid.testkit.Observes;
import io.ngrid.testkit.Timeouts;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.jms.JmsQueue;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What open connections notice when roles, users or the realm change. */
@Tag("jms")
class ChangedAccessTest {
    private final Map<String, Set<String>> users =
            new ConcurrentHashMap<>(Map.of("ann", Set.of("shop"), "bob", Set.of("admin")));
    private final AtomicInteger checks = new AtomicInteger();
    private volatile boolean realmIsDown;
    private volatile boolean realmHangs;
    private AmqpCluster cluster;

    @BeforeEach
    void start(@TempDir Path directory) {
        cluster = AmqpCluster.start(
                directory,
                1,
                config -> shop(config, "orders", "invoices")
                        .settings(Map.of("login.check.interval", "20ms", "handshake.timeout", "3s"))
                        .authenticator((user, password) -> {
                            checks.incrementAndGet();
                            if (realmHangs) {
                                new CountDownLatch(1).await();
                            }
                            if (realmIsDown) {
                                throw new IOException("no directory");
                            }
                            return users.getOrDefault(user, Set.of());
                        }));
        Stream.of("orders", "invoices").forEach(name -> cluster.node(1).createQueue(QueueSettings.of(name, "string")));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static AmqpConfig.Builder shop(AmqpConfig.Builder config, String... patterns) {
        return config.role("shop", Permission.SEND, patterns).role("shop", Permission.CONSUME, patterns);
    }

    private Session session(String user) throws JMSException {
        return cluster.jms(cluster.uri(1), user).createSession();
    }

    private List<String> connectedUsers() {
        return cluster.server(1).connections().stream()
                .map(ClientConnection::user)
                .toList();
    }

    private List<String> findings() {
        return ((GatewayHealth) cluster.server(1))
                .health().warnings().stream().map(NodeCondition::code).toList();
    }

    private static void assertEnds(ThrowingCallable use) {
        await().atMost(Timeouts.HANG)
                .untilAsserted(() -> assertThatThrownBy(use).hasStackTraceContaining(NO_PERMISSION));
    }

    @Test
    void aChangeOfRolesEndsOnlyTheLinksThatItAffects() throws Exception {
        Session session = session("ann");
        MessageProducer orders = session.createProducer(new JmsQueue("orders"));
        MessageConsumer ordersReader = session.createConsumer(new JmsQueue("orders"));
        MessageProducer invoices = session.createProducer(new JmsQueue("invoices"));
        MessageConsumer invoicesReader = session.createConsumer(new JmsQueue("invoices"));
        MessageProducer anonymous = session.createProducer(null);
        anonymous.send(new JmsQueue("invoices"), session.createTextMessage("before"));

        cluster.server(1).updateAccess(shop(AmqpCluster.config(), "orders").build());

        assertEnds(invoices::getDestination);
        assertEnds(invoicesReader::getMessageSelector);
        assertThatThrownBy(() -> anonymous.send(new JmsQueue("invoices"), session.createTextMessage("after")))
                .hasMessageContaining(NO_PERMISSION);
        orders.send(session.createTextMessage("kept"));
        assertThat(ordersReader.receive(Timeouts.HANG.toMillis())).isNotNull();
        await().atMost(Timeouts.HANG)
                .untilAsserted(() -> assertThat(cluster.node(1).queue("invoices", Codecs.string()))
                        .containsExactly("before"));
    }

    @Test
    @Observes(findings = "logins-failing")
    void repeatedFailedLoginsRaiseAFinding() {
        for (int i = 0; i < LoginFailures.REPEATED; i++) {
            assertThat(findings()).isEmpty();
            assertThatThrownBy(() -> session("nobody")).isInstanceOf(JMSException.class);
        }

        assertThat(findings()).containsExactly("logins-failing");
    }

    @Test
    void aUserWithoutAnyPermissionLosesItsConnections() throws Exception {
        session("ann");
        session("bob");
        cluster.server(1).updateAccess(AmqpCluster.config().build());
        await().atMost(Timeouts.HANG).until(() -> connectedUsers().equals(List.of("bob")));
    }

    @Test
    void aRemovedUserLosesOpenAndUnusedConnections() throws Exception {
        session("ann");
        session("bob");
        try (Connection unused = new JmsConnectionFactory("ann", "any", cluster.uri(1)).createConnection()) {
            users.remove("ann");
            await().atMost(Timeouts.HANG).until(() -> connectedUsers().equals(List.of("bob")));
            assertThatThrownBy(unused::createSession).isInstanceOf(JMSException.class);
        }
    }

    @Test
    void theRolesOfTheRealmApplyToOpenConnections() throws Exception {
        MessageProducer producer = session("bob").createProducer(new JmsQueue("payroll"));
        users.put("bob", Set.of("shop"));
        assertEnds(producer::getDestination);
        assertThat(connectedUsers()).containsExactly("bob");
    }

    @Test
    void aCheckThatTheRealmNeverAnswersDoesNotStopLaterChecks() throws Exception {
        session("ann");
        realmHangs = true;
        await().atMost(Timeouts.HANG).until(() -> findings().contains("realm-unavailable"));

        realmHangs = false;
        users.remove("ann");

        await().atMost(Timeouts.HANG).until(() -> connectedUsers().isEmpty());
    }

    @Test
    @Observes(findings = "realm-unavailable")
    void anOutageOfTheRealmClosesNothingAndAFailoverClientOutlastsIt() throws Exception {
        Session session = session("ann");
        realmIsDown = true;
        int before = checks.get();
        await().atMost(Timeouts.HANG).until(() -> checks.get() > before + 5);
        session.createProducer(new JmsQueue("orders")).send(session.createTextMessage("during"));
        assertThat(findings()).containsExactly("realm-unavailable");

        FutureTask<Connection> late = new FutureTask<>(() -> cluster.jms(cluster.failoverUri(1), "bob"));
        new Thread(late).start();
        await().atMost(Timeouts.HANG).until(() -> cluster.server(1).count(Counter.LOGINS_FAILED) > 1);
        realmIsDown = false;
        late.get().createSession();
        assertThat(findings()).isEmpty();
    }
}
