package io.ngrid.management.jmx;

import static io.ngrid.testkit.FakeGateway.blockedProducer;
import static io.ngrid.testkit.FakeGateway.consumer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Durability;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.QueueSettings;
import io.ngrid.management.ClusterMXBean;
import io.ngrid.management.ConnectionInfo;
import io.ngrid.management.ConsumerInfo;
import io.ngrid.management.GatewayMXBean;
import io.ngrid.management.LinkInfo;
import io.ngrid.management.service.ManagementService;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.ConnectionOperations;
import io.ngrid.spi.admin.ConnectionSummary;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.NotFoundException;
import io.ngrid.spi.admin.QueueSummary;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.HealthCheck;
import io.ngrid.testkit.FakeTlsGateway;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A gateway on the first of two real nodes, through the management service and an MBean server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GatewayTest {
    private static final String NAME = "io.ngrid:type=Gateway,node=node-1,name=fake";

    private static final Actor ANN = new Actor("ann", Actor.Channel.SHELL);

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final List<ManagementService> services = new ArrayList<>();
    private TestCluster nodes;
    private NodeBeans beans;
    private FakeTlsGateway gateway;
    private GatewayMXBean bean;

    @BeforeAll
    void start(@TempDir Path directory) {
        nodes = new TestCluster(directory, 2, NGridNodes::start)
                .with(config -> config.durability(Durability.OS))
                .start()
                .awaitReady();
        nodes.all().forEach(node -> services.add(new ManagementService((NodeAdmin) node)));
        ServerRegistry registry = new ServerRegistry(MBeanServerFactory.newMBeanServer());
        registry.add(server);
        beans = new NodeBeans(services.get(0), registry, registry);
        // A follower can serve before it has caught up.
        await().until(() -> monitoring(0).readiness().stream().allMatch(HealthCheck::ok));
        await().until(() -> services.get(0)
                        .connections(ANN)
                        .listAll("", "")
                        .missing()
                        .isEmpty()
                && services.get(1).connections(ANN).listAll("", "").missing().isEmpty());
    }

    @BeforeEach
    void addGateway() throws JMException {
        gateway = new FakeTlsGateway();
        services.get(0).addGateway(gateway, "server [9]");
        beans.refresh();
        bean = JMX.newMXBeanProxy(server, new ObjectName(NAME), GatewayMXBean.class);
    }

    @AfterEach
    void removeGateway() {
        services.get(0).removeGateway(gateway);
    }

    @AfterAll
    void stop() {
        beans.close();
        services.forEach(ManagementService::close);
        nodes.close();
    }

    private Monitoring monitoring(int node) {
        return services.get(node).monitoring();
    }

    private List<Integer> consumersOfOrders(int node) {
        return monitoring(node).queues().stream()
                .filter(queue -> queue.name().equals("orders"))
                .map(QueueSummary::consumers)
                .toList();
    }

    @Test
    void otherNodesCountConsumersThatHaveNeverReceived() throws JMException {
        nodes.node(1).createQueue(QueueSettings.of("orders", "string"));
        gateway.connect("shop", consumer("orders"), consumer("orders"));

        await().atMost(Timeouts.HANG).until(() -> consumersOfOrders(1), List.of(2)::equals);
        assertThat(monitoring(1).nodes().get(0).consumers()).isEqualTo(2);
        ClusterMXBean cluster =
                JMX.newMXBeanProxy(server, new ObjectName("io.ngrid:type=Cluster,node=node-1"), ClusterMXBean.class);
        assertThat(cluster.getConsumers()).containsExactly("orders: 2 fake consumers: shop on node-1");
        assertThat(cluster.getConsumerData()).extracting(ConsumerInfo::remote).containsExactly(2);

        removeGateway();
        await().atMost(Timeouts.HANG).until(() -> consumersOfOrders(1), List.of(0)::equals);
    }

    @Test
    void problemIsAFindingAndFailsACheckButNotReadiness() {
        assertThat(monitoring(0).checks())
                .last()
                .hasToString("OK   gateways fake at 127.0.0.1:5672 with TLS, 0 connections");
        assertThat(monitoring(0).findings()).extracting(Finding::code).doesNotContain("gateway");

        gateway.problem("The port is busy.");

        assertThat(bean.getProblem()).isEqualTo("The port is busy.");
        assertThat(monitoring(0).checks())
                .last()
                .hasToString("FAIL gateways fake at 127.0.0.1:5672 with TLS: The port is busy.");
        assertThat(monitoring(0).findings())
                .filteredOn(finding -> finding.code().equals("gateway"))
                .extracting(Finding::advice)
                .containsExactly("The port is busy.");
        assertThat(monitoring(0).readiness()).allMatch(HealthCheck::ok);
    }

    @ParameterizedTest
    @CsvSource({"-3, CRITICAL, has expired", "6, CRITICAL, expires in", "29, WARNING, expires in"})
    void expiringCertificateIsAFinding(long days, Finding.Severity severity, String text) {
        Instant expiry = Instant.now()
                .truncatedTo(ChronoUnit.SECONDS)
                .plus(Duration.ofDays(days).plusHours(12));
        gateway.certificateExpires(expiry);

        assertThat(bean.getCertificateExpiry()).isEqualTo(expiry.toString());
        assertThat(bean.getCertificateDaysLeft()).isEqualTo(days);
        assertThat(monitoring(0).findings())
                .filteredOn(finding -> finding.code().equals("certificate"))
                .singleElement()
                .returns(severity, Finding::severity)
                .asString()
                .contains("The fake gateway of node-1", text);
    }

    @Test
    void absentOrLastingCertificateIsNoFinding() {
        assertThat(bean.getCertificateExpiry()).isEmpty();
        assertThat(bean.getCertificateDaysLeft()).isNull();
        assertThat(monitoring(0).findings()).extracting(Finding::code).doesNotContain("certificate");

        gateway.certificateExpires(Instant.now().plus(Duration.ofDays(31)));
        assertThat(monitoring(0).findings()).extracting(Finding::code).doesNotContain("certificate");
    }

    @Test
    void nothingRemainsOfAGatewayThatHasStopped() throws JMException {
        removeGateway();
        beans.refresh();

        assertThat(server.isRegistered(new ObjectName(NAME))).isFalse();
        assertThat(monitoring(0).gateways()).isEmpty();
        assertThat(monitoring(0).checks()).extracting(HealthCheck::name).doesNotContain("gateways");
    }

    @Test
    void attributesSumUpTheConnections() {
        gateway.connect("a", consumer("q"), blockedProducer("q"));
        gateway.connect("b", consumer("q").withBlocked("the client does not read"));

        assertThat(List.of(
                        bean.getConnectionCount(),
                        bean.getProducerCount(),
                        bean.getBlockedProducerCount(),
                        bean.getConsumerCount(),
                        bean.getBrowserCount(),
                        bean.getOpenTransactions()))
                .containsExactly(2, 1, 1, 2, 0, 2);
        assertThat(List.of(
                        bean.getUnsettledMessages(),
                        bean.getConnectionsAccepted(),
                        bean.getConnectionsRefused(),
                        bean.getLoginsFailed(),
                        bean.getMessagesIn(),
                        bean.getMessagesOut(),
                        bean.getMessagesRejected(),
                        bean.getCommits(),
                        bean.getRollbacks()))
                .containsExactly(11L, 101L, 102L, 103L, 104L, 105L, 106L, 107L, 108L);
    }

    @Test
    void textOfAClientStaysText() {
        String id =
                gateway.connect("<html>\n" + "x".repeat(500), consumer("q").withSelector("<html>\u001b")) + "@node-1";

        assertThat(bean.readConnections("", 1).get(0).clientId())
                .startsWith(" <html>\\nx")
                .hasSizeLessThan(210);
        assertThat(bean.readLinks(id))
                .containsExactly(new LinkInfo("CONSUMER", "q", "q", "", " <html>\\u001b", 997, 3, ""));
        assertThat(bean.showConnection(id))
                .startsWith(id + ": user alice")
                .contains("consumer: q; queue q")
                .doesNotContain("\u001b");
    }

    @Test
    void listsOfManyConnectionsAreBoundedAndOldestFirst() {
        for (int i = 1; i <= 10_000; i++) {
            gateway.connect("Client-" + i, consumer("q"));
        }

        assertThat(bean.readConnections("", 11))
                .extracting(ConnectionInfo::id)
                .hasSize(11)
                .endsWith("fake-9@node-1", "fake-10@node-1", "fake-11@node-1");
        assertThat(bean.readConnections("client-9999", 11))
                .extracting(ConnectionInfo::id)
                .containsExactly("fake-9999@node-1");
        assertThat(bean.findConnections(""))
                .contains("fake-100@node-1:")
                .doesNotContain("fake-101@node-1:")
                .endsWith("and 9,900 other connections");
        assertThatThrownBy(() -> bean.readConnections("", -1)).hasMessageContaining("allowed: 0 or more");

        String blocked = gateway.connect("late", blockedProducer("q")) + "@node-1";
        ConnectionOperations.Listing remote = services.get(1).connections(ANN).listAll("", "");
        assertThat(remote.connections()).hasSize(2_000).last().returns(blocked, ConnectionSummary::id);
        assertThat(remote.missing()).singleElement().asString().contains("node-1", "2,000 of 10,001");
    }

    @Test
    void anotherNodeListsAndClosesAConnectionAndSparesItsOwnWithThatNumber() {
        FakeTlsGateway other = new FakeTlsGateway();
        String number = other.connect("innocent");
        gateway.connect("first");
        String id = gateway.connect("guilty", consumer("q")) + "@node-1";
        other.connect("innocent too");
        services.get(1).addGateway(other, "");
        ConnectionOperations connections = services.get(1).connections(ANN);
        try {
            assertThatThrownBy(() -> connections.close(number)).hasMessageContaining("does not name its node");
            assertThatThrownBy(() -> connections.close(number + "@node-9")).isInstanceOf(NotFoundException.class);
            assertThat(connections.listAll("", "").missing()).isEmpty();
            assertThat(connections.detail(id).links()).hasSize(1);

            assertThat(connections.close(id)).endsWith("client ID guilty");

            assertThat(connections.listAll("", "").connections())
                    .extracting(ConnectionSummary::id)
                    .containsExactly("fake-1@node-1", "fake-1@node-2", "fake-2@node-2");
            assertThat(monitoring(1).events(1_000))
                    .filteredOn(event -> event.target().equals(id))
                    .extracting(ClusterEvent::user)
                    .containsExactly("ann");
        } finally {
            services.get(1).removeGateway(other);
        }
    }

    @Test
    void aNodeThatCannotAnswerIsNamed() {
        services.get(1).close();
        try {
            assertThat(bean.findConnections("")).contains("connections of node-2 are missing", "not running");
            ((NodeAdmin) nodes.node(2)).answerPeers(question -> {
                throw new IllegalStateException("no answer");
            });
            assertThatThrownBy(() -> services.get(0).connections(ANN).close("fake-1@node-2"))
                    .isInstanceOf(OutcomeUnknownException.class);
        } finally {
            services.set(1, new ManagementService((NodeAdmin) nodes.node(2)));
        }
    }

    @Test
    void closingAConnectionIsAuditedAndLeavesTheOthers() {
        String closed = gateway.connect("a") + "@node-1";
        String kept = gateway.connect("b") + "@node-1";

        assertThat(bean.closeConnection(closed))
                .isEqualTo("closing the connection of user alice from 127.0.0.1:40001 with client ID a");
        assertThat(bean.readConnections("", 9)).extracting(ConnectionInfo::id).containsExactly(kept);
        assertThatThrownBy(() -> bean.closeConnection(closed))
                .isExactlyInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("there is no connection fake-1@node-1 on node-1");
        assertThat(monitoring(0).events(1_000))
                .filteredOn(event -> event.action().equals("connection-close")
                        && event.target().equals(closed))
                .extracting(ClusterEvent::succeeded)
                .containsExactlyInAnyOrder(true, false);
    }
}
