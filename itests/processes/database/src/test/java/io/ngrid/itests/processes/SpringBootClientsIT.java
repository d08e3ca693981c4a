package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.OrderInstances.await;
import static io.ngrid.itests.processes.RelayKarafs.USER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ngrid.api.Codecs;
import io.ngrid.api.NGridClient;
import io.ngrid.demo.KarafInstance;
import io.ngrid.json.JsonCodecs;
import io.ngrid.management.ClusterMXBean;
import io.ngrid.management.ConnectionInfo;
import io.ngrid.management.EventInfo;
import io.ngrid.management.FindingInfo;
import io.ngrid.management.MapMXBean;
import io.ngrid.management.QueueMXBean;
import io.ngrid.testkit.DatabaseServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The example in bundles/examples/orders as clients of three Karafs, with TLS and PostgreSQL. Its instances replace each other under load, as in
 * a rolling deployment, while relays and leaders are killed.
 */
@Tag("database")
class SpringBootClientsIT {
    private static final int INSTANCES = 20;
    private static final int ORDERS_PER_FAULT = 200;
    private static final int PRICE = 300;
    private static final int EXIT_BY_SIGKILL = 137;
    private static final int EXIT_BY_SIGTERM = 143;

    /** These depend on the machine's disk and load. */
    private static final Set<String> FINDINGS_OF_THE_MACHINE =
            Set.of("disk-low", "disk-slow", "node-slow", "voter-behind", "writes-throttled", "leases-endangered");

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @AutoClose
    private DatabaseServer database;

    @AutoClose
    private OrderInstances instances;

    @AutoClose
    private OrderLoad load;

    private RelayKarafs nodes;

    /** The instances that get requests, oldest first. */
    private final List<Integer> serving = new CopyOnWriteArrayList<>();

    /** The client ID of each instance that has started. */
    private final List<String> names = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        nodes = new RelayKarafs(karafs);
        nodes.start();
        database = DatabaseServer.postgresql();
        String url = database.createDatabase();
        List<String> properties = new ArrayList<>(nodes.clientProperties(directory));
        properties.add("--spring.datasource.url=" + url);
        properties.add("--spring.sql.init.platform=postgresql");
        // Several killed instances can have held the same element.
        properties.add("--ngrid.queue.orders.max.deliveries=100");
        instances = new OrderInstances(directory, INSTANCES, properties.toArray(String[]::new));
        load = new OrderLoad(instances, url, () -> List.copyOf(serving));
    }

    /** Precedes the end of the Karafs, unlike {@link AutoClose}. */
    @AfterEach
    void disconnect() throws IOException {
        if (nodes != null) {
            nodes.close();
        }
    }

    @Test
    void eachCommittedRowGetsOneElementWhileInstancesRelaysAndLeadersAreKilled() throws Exception {
        startInstance();
        assertThat(instances.put(0, "/prices/tea?cents=" + PRICE)).isEqualTo(200);
        load.orderEvery(Duration.ofMillis(100));
        startInstance();
        operatorsSeeAndCloseClients();

        for (int i = 0; i < 2; i++) {
            replaceInstanceWithout(follower());
            replaceInstance();
            replaceInstanceWithout(nodes.leader());
            replaceInstance();
        }
        load.during(ORDERS_PER_FAULT, this::backUp);
        replaceRemainingInstancesUnnoticed();

        int committed = load.awaitPrices();
        assertOneElementPerRow(committed);
        assertReport(committed);
        assertThat(findings()).isEmpty();
        assertAuditTrail();

        List.copyOf(serving).forEach(this::end);
        await().untilAsserted(() -> assertThat(nodes.connections()).isEmpty());
        assertThatAllInstancesTookPart();
        assertThat(events())
                .as("docs/operate/audit.md: the queues that clients create are recorded with the login name")
                .extracting(EventInfo::user, EventInfo::channel, EventInfo::action, EventInfo::target)
                .contains(tuple(USER, "AMQP", "queue-create", "orders"));
    }

    private void operatorsSeeAndCloseClients() throws Exception {
        ConnectionInfo connection = connectionOf(0);
        assertThat(connection.user()).isEqualTo(USER);
        assertThat(connection.product()).startsWith("ngrid-client");
        // Any node lists the connections of all nodes, except for those that answer too late.
        KarafInstance other = successorOf(nodes.relayOf(connection));
        await().untilAsserted(() -> assertThat(new ShopContainer(other).table("ngrid:connection-list --no-format"))
                .map(row -> row.subList(0, 3))
                .containsExactlyInAnyOrder(
                        List.of(connection.id(), names.get(0), USER),
                        List.of(connectionOf(1).id(), names.get(1), USER)));
        await().untilAsserted(() -> assertThat(nodes.gateway(other).showConnections())
                .contains(connection.id(), names.get(0), names.get(1)));
        await().untilAsserted(() -> assertThat(new ShopContainer(other).run("ngrid:consumer-list --no-format orders"))
                .contains(USER));

        int failed = load.during(ORDERS_PER_FAULT, () -> {
            reconnect(0, this::closeInShell);
            reconnect(1, this::closeThroughJmx);
        });
        assertThat(failed).as("requests that a closed connection has failed").isZero();
        // A killed node can lose its last events, so these are checked first.
        await().untilAsserted(() -> assertThat(events())
                .filteredOn(event -> event.action().equals("connection-close"))
                .extracting(EventInfo::user, EventInfo::channel)
                .containsOnly(tuple("karaf", "SHELL"), tuple("karaf", "JMX")));
    }

    /** Kills a node that is the relay of one of two instances, and replaces an instance before that node returns. */
    private void replaceInstanceWithout(KarafInstance victim) throws Exception {
        boolean isLeader = victim == nodes.leader();
        long epoch = epoch();
        int relayed = serving.getLast();
        moveTo(relayed, victim);
        moveTo(serving.getFirst(), successorOf(victim));

        int failed = load.during(ORDERS_PER_FAULT, () -> nodes.kill(victim));
        assertThat(failed).as("requests that the loss of a node has failed").isZero();
        assertThat(nodes.relayOf(connectionOf(relayed))).isNotSameAs(victim);
        assertThat(epoch() > epoch).as("a new leader was elected").isEqualTo(isLeader);
        // The pending orders also need the outbox and the workers to continue.
        int placed = load.size();
        await().untilAsserted(
                        () -> assertThat(load.query("SELECT id FROM orders WHERE price IS NULL AND id < " + placed))
                                .isEmpty());

        replaceInstance();
        nodes.start();
    }

    /** While all nodes run, instances that start, stop and are killed cause no finding and no election. */
    private void replaceRemainingInstancesUnnoticed() throws Exception {
        await().alias("the findings about killed nodes have ended")
                .untilAsserted(() -> assertThat(findings()).isEmpty());
        long epoch = epoch();
        while (names.size() < INSTANCES) {
            replaceInstance();
            assertThat(findings()).isEmpty();
        }
        assertThat(epoch()).isEqualTo(epoch);
    }

    private void replaceInstance() throws Exception {
        startInstance();
        load.during(ORDERS_PER_FAULT, () -> {
            end(serving.getFirst());
            serving.removeFirst();
        });
    }

    private void startInstance() throws IOException {
        int instance = names.size();
        instances.startClient(instance);
        instances.awaitReady(instance);
        List<String> unknown = await().until(
                        () -> nodes.connections().stream()
                                .map(ConnectionInfo::clientId)
                                .filter(name -> !names.contains(name))
                                .distinct()
                                .toList(),
                        found -> !found.isEmpty());
        assertThat(unknown).as("the new names after the start of %d", instance).hasSize(1);
        names.add(unknown.getFirst());
        serving.add(instance);
    }

    /** Stops two instances and kills the next two, so that both happen with and without a missing node. */
    private void end(int instance) {
        if (instance % 4 < 2) {
            instances.stop(instance);
        } else {
            instances.kill(instance);
        }
    }

    /** A client starts at a random address, and moves to the next one when its connection is closed. */
    private void moveTo(int instance, KarafInstance relay) {
        for (int moves = 0; nodes.relayOf(connectionOf(instance)) != relay; moves++) {
            assertThat(moves).as("moves to %s", relay.nodeId()).isLessThan(10);
            reconnect(instance, this::closeThroughJmx);
        }
    }

    private void reconnect(int instance, Consumer<ConnectionInfo> close) {
        ConnectionInfo old = connectionOf(instance);
        close.accept(old);
        await().untilAsserted(() -> assertThat(connectionOf(instance).id()).isNotEqualTo(old.id()));
        instances.awaitReady(instance);
    }

    private void closeInShell(ConnectionInfo connection) {
        new ShopContainer(nodes.relayOf(connection)).run("ngrid:connection-close --force " + connection.id());
    }

    private void closeThroughJmx(ConnectionInfo connection) {
        nodes.gateway(nodes.relayOf(connection)).closeConnection(connection.id());
    }

    private ConnectionInfo connectionOf(int instance) {
        return await().alias("one connection of instance " + instance)
                .until(
                        () -> nodes.connections().stream()
                                .filter(connection -> connection.clientId().equals(names.get(instance)))
                                .toList(),
                        found -> found.size() == 1)
                .getFirst();
    }

    private void backUp() throws IOException {
        KarafInstance node = follower();
        Path backup = karafs.directory().resolve("backup");
        assertThat(new ShopContainer(node).run("ngrid:backup " + backup))
                .contains("holds everything", "queue orders = ", "map prices = 1");
        assertThat(KarafNodes.run(node.script("ngrid-verify", backup.toString())))
                .contains("verify: OK");
    }

    /** See {@link OrderLoad} for why the counts prove it. */
    private void assertOneElementPerRow(int committed) throws Exception {
        // One burst for each replaced instance, each killed node, the closed connections and the backup.
        assertThat(load.size()).isGreaterThan((INSTANCES - 2 + 4 + 2) * ORDERS_PER_FAULT);
        assertThat(load.query("SELECT nextval('ngrid_outbox_id_seq')").getFirst())
                .as("the refused orders have also called the outbox")
                .isGreaterThan(load.size());
        // MBeans lag. A node that shows this write also shows all offers.
        assertThat(instances.put(serving.getLast(), "/prices/coffee?cents=500")).isEqualTo(200);
        for (KarafInstance node : nodes.all()) {
            await().until(() ->
                    nodes.bean(node, MapMXBean.class, "type=Map,name=prices").getSize() == 2);
            QueueMXBean orders = nodes.bean(node, QueueMXBean.class, "type=Queue,name=orders");
            await().untilAsserted(() -> assertThat(List.of(orders.getOffered(), orders.getAcknowledged()))
                    .as("offered and acknowledged on %s", node.nodeId())
                    .containsOnly((long) committed));
        }
    }

    /** The nodes declare the schedule, and a client writes its report under a lock. */
    private void assertReport(int committed) {
        cluster().runSchedule("report");
        await().untilAsserted(() -> assertThat(
                        instances.get(serving.getLast(), "/report").body())
                .isEqualTo(committed + " orders for " + committed * PRICE + " cents\n"));
    }

    private void assertAuditTrail() {
        // The example makes no administrative call.
        try (NGridClient client = nodes.client()) {
            client.map("prices", Codecs.string(), JsonCodecs.of(Long.class)).clear();
        }
        await().untilAsserted(() -> assertThat(events())
                .extracting(EventInfo::user, EventInfo::channel, EventInfo::action, EventInfo::target)
                .contains(tuple(USER, "AMQP", "map-clear", "prices")));
        assertThat(events())
                .as("a client is not reported as a node")
                .filteredOn(event -> event.channel().equals("CLUSTER"))
                .isNotEmpty()
                .allSatisfy(event -> assertThat(event.toString()).doesNotContain(names));
    }

    private void assertThatAllInstancesTookPart() {
        assertThat(names).hasSize(INSTANCES).doesNotHaveDuplicates();
        assertThat(load.committers()).hasSize(INSTANCES);
        List<Integer> exits = IntStream.range(0, INSTANCES)
                .mapToObj(instance -> instances.process(instance).exitValue())
                .toList();
        assertThat(exits).filteredOn(exit -> exit == EXIT_BY_SIGKILL).hasSize(INSTANCES / 2);
        assertThat(exits).filteredOn(exit -> exit == EXIT_BY_SIGTERM).hasSize(INSTANCES / 2);
        for (int instance = 0; instance < INSTANCES; instance++) {
            assertThat(directory.resolve(instance + ".log")).content().doesNotContain("lacks the permission");
        }
        assertThat(directory).as("a client has no data directory").isDirectoryNotContaining(Files::isDirectory);
    }

    private List<FindingInfo> findings() {
        return cluster().getFindingData().stream()
                .filter(finding -> !FINDINGS_OF_THE_MACHINE.contains(finding.code()))
                .toList();
    }

    private List<EventInfo> events() {
        return cluster().readEvents(2_500);
    }

    private ClusterMXBean cluster() {
        return nodes.bean(nodes.leader(), ClusterMXBean.class, "type=Cluster");
    }

    private long epoch() {
        return nodes.node(nodes.leader()).getEpoch();
    }

    private KarafInstance follower() {
        return successorOf(nodes.leader());
    }

    private KarafInstance successorOf(KarafInstance node) {
        return nodes.all().get((nodes.all().indexOf(node) + 1) % nodes.all().size());
    }
}
