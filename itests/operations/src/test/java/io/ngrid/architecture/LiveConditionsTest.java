package io.ngrid.architecture;

import static io.ngrid.architecture.WatchedNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.Authenticator;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.Codecs;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.Handback;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeState;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.Schedule;
import io.ngrid.api.SingletonRegistration;
import io.ngrid.metrics.Scrape;
import io.ngrid.outbox.Outbox;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.message.ReplicationRequest;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.testkit.MembershipChanges;
import io.ngrid.testkit.MemoryDisk;
import io.ngrid.testkit.Observes;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Causes the conditions that the manual describes on running nodes, and expects their events, findings and metrics. */
@Tag("manual")
class LiveConditionsTest {
    private static final long MIB = 1 << 20;

    @TempDir
    Path directory;

    private final int[] ports = Ports.free(3);
    private final List<WatchedNode> started = new ArrayList<>();

    @AfterEach
    void stop() {
        started.forEach(WatchedNode::close);
    }

    @Test
    @Observes(
            events = {"node-started", "node-lost", "node-returned", "quorum-lost", "quorum-restored"},
            findings = {"forming", "no-leader", "node-unreachable", "node-not-serving"})
    void lostNodesAndQuorum() throws IOException {
        WatchedNode third = start(config(3, 3).electionTimeout(Timeouts.SHORT_ELECTION));
        third.awaitFinding("forming", "");
        WatchedNode first = start(config(1, 3).electionTimeout(Timeouts.SHORT_ELECTION));
        WatchedNode second = start(config(2, 3).electionTimeout(Timeouts.SHORT_ELECTION));
        eventually().until(() -> started.stream().allMatch(each -> each.node.canServe()));
        third.awaitEvent("node-started", "node-1");

        first.node.close();
        first.awaitFinding("node-not-serving", "node-1");
        third.awaitFinding("node-unreachable", "node-1");
        third.awaitEvent("node-lost", "node-1");
        second.node.close();
        third.awaitFinding("no-leader", "");
        third.awaitEvent("quorum-lost", "cluster");

        WatchedNode returned = start(config(1, 3).electionTimeout(Timeouts.SHORT_ELECTION), first.disk);
        returned.awaitEvent("quorum-restored", "cluster");
        returned.awaitEvent("node-returned", "node-1");
        assertThat(returned.view.events())
                .filteredOn(event -> event.target().equals("node-1"))
                .extracting(ClusterEvent::action)
                .as("newest first, including the event that it missed")
                .containsSubsequence("node-returned", "node-lost");
    }

    @Test
    @Observes(
            events = {"leader-elected", "learner-joined", "voter-added", "voter-replaced", "voter-removed"},
            findings = {"membership", "node-refused"})
    void membershipChanges() throws IOException {
        WatchedNode leader = start(config(1, 1).handback(Handback.OFF));
        leader.awaitEvent("leader-elected", "node-1");
        leader.node.queue("q", Codecs.string()).add("x"); // a single node without data admits no learners
        WatchedNode second = start(config(2, 1));
        WatchedNode third = start(config(3, 1));
        leader.awaitEvent("learner-joined", "node-2");
        leader.awaitEvent("learner-joined", "node-3");
        leader.awaitFinding("membership", "");

        promote(leader, second);
        leader.awaitEvent("voter-added", "node-2");
        leader.awaitEndOf("membership");
        promote(leader, third);
        leader.awaitEvent("voter-added", "node-3");

        third.close();
        WatchedNode newDisk = start(config(3, 1));
        // The leader derives a replacement from two of its statuses, so it must first have seen the learner.
        eventually()
                .untilAsserted(() -> assertThat(leader.view.events())
                        .filteredOn(event -> event.action().equals("learner-joined"))
                        .hasSizeGreaterThan(2));
        promote(leader, newDisk);
        leader.awaitEvent("voter-replaced", "node-3");

        leader.view.remove(newDisk.node.id());
        leader.awaitEvent("voter-removed", "node-3");
        eventually().until(() -> newDisk.node.state() == NodeState.REFUSED);
        newDisk.awaitFinding("node-refused", "node-3");
    }

    /** The leader refuses until the learner has caught up. */
    private static void promote(WatchedNode leader, WatchedNode learner) {
        eventually().until(learner.node::canServe);
        eventually()
                .ignoreExceptionsMatching(MembershipChanges::isPrematureOrMeetsElection)
                .untilAsserted(() -> leader.view.promote(learner.node.id()));
    }

    @Test
    @Observes(
            events = "node-degraded",
            findings = {
                "disk-low",
                "queue-disk",
                "disk-full",
                "writes-refused",
                "shortage",
                "disk-slow",
                "node-degraded"
            })
    void failingDisk() throws IOException {
        WatchedNode watched = start(config(1, 1).electionTimeout(Timeouts.SHORT_ELECTION));
        DistributedQueue<byte[]> queue = watched.node.queue("large", Codecs.bytes());
        IntStream.range(0, 20).forEach(i -> queue.add(new byte[(int) MIB]));

        watched.freeBytes = 1_024 * MIB;
        watched.awaitFinding("disk-low", "node-1");
        watched.freeBytes = 135 * MIB;
        watched.awaitFinding("queue-disk", "large");
        watched.freeBytes = 100 * MIB;
        watched.awaitFinding("disk-full", "node-1");
        watched.awaitFinding("writes-refused", "");
        watched.freeBytes = 1_024 * MIB;
        watched.awaitEndOf("disk-full");

        watched.disk.planShortage(Shortage.PROCESS_FILES, 1, Integer.MAX_VALUE);
        watched.awaitFinding("shortage", "node-1");
        watched.disk.clearFaults();
        watched.awaitEndOf("shortage");

        watched.disk.holdForces();
        var _ = queue.offerAsync(new byte[1]);
        watched.awaitFinding("disk-slow", "node-1");
        watched.disk.releaseForces();

        watched.disk.failForce(path -> true, 1);
        eventually().until(() -> {
            var ignored = queue.offerAsync(new byte[1]);
            return watched.node.state() == NodeState.DEGRADED;
        });
        watched.awaitFinding("node-degraded", "node-1");
        watched.awaitEvent("node-degraded", "node-1");
    }

    @Test
    @Observes(findings = "node-lagging")
    void laggingFollower() throws IOException {
        WatchedNode lagging = start(config(1, 3));
        start(config(2, 3));
        WatchedNode leader = start(config(3, 3));
        eventually().until(() -> lagging.node.canServe() && leader.node.state() == NodeState.LEADER);
        DistributedMap<String, String> map = leader.node.map("m", Codecs.string(), Codecs.string());

        lagging.disk.holdForces();
        IntStream.range(0, 10_000).forEach(i -> map.put("k", "v")); // one call at a time, so that each is an entry
        leader.awaitFinding("node-lagging", "node-1");

        lagging.disk.releaseForces();
        leader.awaitEndOf("node-lagging");
    }

    @Test
    @Observes(findings = "learner-behind")
    void learnerBeyondTheRetainedLog() throws IOException {
        WatchedNode leader = start(config(1, 1).replicationLagMax(MIB).electionTimeout(Timeouts.SHORT_ELECTION));
        DistributedQueue<byte[]> queue = leader.node.queue("q", Codecs.bytes());
        queue.add(new byte[1]);
        WatchedNode learner = start(config(2, 1));
        eventually().until(() -> leader.view.status().peers().stream().anyMatch(peer -> peer.matchIndex() > 0));

        learner.dropped = (sender, message) -> message instanceof ReplicationRequest;
        for (int i = 0; i < 140; i++) { // more than two segments
            queue.add(new byte[(int) MIB]);
            queue.clear();
        }
        learner.awaitFinding("learner-behind", "node-2");

        learner.dropped = (sender, message) -> false;
        leader.awaitEndOf("learner-behind");
    }

    @Test
    @Observes(findings = "link-broken")
    void brokenLink() throws IOException {
        startThree(config -> config.electionTimeout(Timeouts.SHORT_ELECTION));
        WatchedNode first = started.get(0);
        WatchedNode second = started.get(1);

        first.dropped = (sender, message) -> sender.equals("node-3");
        second.awaitFinding("link-broken", "node-1");
        eventually().until(() -> second.node.state() == NodeState.LEADER && first.node.canServe());

        first.dropped = (sender, message) -> false;
        second.awaitEndOf("link-broken");
    }

    @Test
    @Observes(findings = "writes-throttled")
    void throttlingVoter() throws IOException {
        WatchedNode leader = startThree(config -> config.replicationLagMax(MIB));
        DistributedQueue<byte[]> queue = leader.node.queue("q", Codecs.bytes());
        queue.add(new byte[1]);
        // Writes do not wait for a voter whose position is unknown.
        eventually().until(() -> leader.view.status().peers().stream().allMatch(peer -> peer.matchIndex() > 0));

        leader.dropped = (sender, message) -> sender.equals("node-1") && message instanceof ReplicationAck;
        queue.add(new byte[2 * (int) MIB]);

        started.get(1).awaitFinding("writes-throttled", "node-1");
    }

    @Test
    @Observes(findings = "voter-behind")
    void voterThatWritesDoNotWaitFor() throws IOException {
        WatchedNode leader = startThree(config -> config.replicationLagMax(1L << 40));

        started.get(0).dropped = (sender, message) -> message instanceof ReplicationRequest;
        leader.node.queue("q", Codecs.string()).add("x");

        started.get(1).awaitFinding("voter-behind", "node-1");
        assertThat(leader.view.status().reason()).isEqualTo("node-1 is far behind: no other voter may fail");
    }

    @Test
    @Observes(findings = "leases-endangered")
    void slowRenewals() throws Exception {
        WatchedNode watched = start(config(1, 1));
        var _ = watched.node.lock("job").acquire();

        watched.disk.holdForces();

        watched.awaitFinding("leases-endangered", "node-1");
        watched.disk.releaseForces();
    }

    /** Returns node-3, once it leads and all nodes serve. */
    private WatchedNode startThree(UnaryOperator<NGridConfig.Builder> settings) throws IOException {
        for (int number = 1; number <= 3; number++) {
            start(settings.apply(config(number, 3)));
        }
        WatchedNode leader = started.get(2);
        eventually()
                .until(() -> leader.node.state() == NodeState.LEADER
                        && started.stream().allMatch(each -> each.node.canServe()));
        return leader;
    }

    @Test
    @Observes(findings = {"node-memory", "maps-memory", "queue-full", "paused", "singleton-overdue", "more"})
    void applicationsAtTheirLimits() throws Exception {
        WatchedNode watched = start(config(1, 1).mapsMemoryMax(MIB).option("queues.memory.max", "1024G"));
        NGridNode node = watched.node;
        watched.awaitFinding("node-memory", "node-1");

        node.map("m", Codecs.string(), Codecs.bytes()).put("k", new byte[(int) (MIB * 95 / 100)]);
        watched.awaitFinding("maps-memory", "");

        DistributedQueue<String> queue = node.queue(bounded("q"), Codecs.string());
        queue.add("only");
        watched.awaitFinding("queue-full", "q");
        queue.admin().pause();
        watched.awaitFinding("paused", "q");
        queue.redrive(1);
        queue.clear();
        assertThat(watched.view.events())
                .filteredOn(event -> event.channel() == Actor.Channel.JAVA)
                .extracting(ClusterEvent::action)
                .contains("queue-pause", "queue-redrive", "queue-purge");

        CountDownLatch running = new CountDownLatch(1);
        Semaphore mayStop = new Semaphore(0);
        SingletonRegistration registration =
                node.singleton("report", DistributedLock.DEFAULT_LEASE, Duration.ZERO, new ClusterSingleton() {
                    @Override
                    public void start(HeldLock lock) {
                        running.countDown();
                    }

                    @Override
                    public void stop() {
                        mayStop.acquireUninterruptibly();
                    }
                });
        running.await();
        CompletableFuture<Void> closing = CompletableFuture.runAsync(registration::close);
        try {
            watched.awaitFinding("singleton-overdue", "node-1");
        } finally {
            mayStop.release();
        }
        closing.join();
        watched.awaitEndOf("singleton-overdue");

        IntStream.range(0, 100)
                .forEach(i -> node.queue("paused-" + i, Codecs.string()).admin().pause());
        eventually()
                .untilAsserted(() -> assertThat(watched.management.monitoring().findings())
                        .map(Finding::code)
                        .endsWith("more"));
    }

    @Test
    @Observes(findings = {"certificate", "queue-memory", "gateway"})
    void everyMetricOfTheManualHasASeries() throws Exception {
        Path store = certificateForThreeDays();
        for (int number = 1; number <= 2; number++) {
            start(config(number, 2)
                    .tlsCertificate(store)
                    .tlsKey(store)
                    .tlsTrusted(directory.resolve("trusted.pem"))
                    .tlsPasswordFile(directory.resolve("password"))
                    .option("queues.memory.max", "64K"));
        }
        WatchedNode leader = started.get(1);
        NGridNode node = leader.node;
        eventually().until(() -> node.state() == NodeState.LEADER);
        leader.awaitFinding("certificate", "node-1");

        node.map("m", Codecs.string(), Codecs.string()).put("k", "v");
        node.createQueue(
                QueueSettings.of("limited", "string").with(DeliverySettings.UNSET.withOption("dead.letters.max", "1")));
        DistributedQueue<String> slow = node.queue(
                QueueSettings.of("slow", "string").with(DeliverySettings.UNSET.withOption("delivery.rate", "1/1d")),
                Codecs.string());
        slow.addAll(List.of("granted", "waiting"));
        assertThat(slow.poll()).isEqualTo("granted");
        node.topic("t", Codecs.string()).subscribe("s", HeaderFilter.ALL);
        DistributedQueue<String> queue = node.queue(bounded("q"), Codecs.string());
        node.schedule(Schedule.of("leap", "0 0 29 2 *", ZoneOffset.UTC), queue.offering("x"));
        eventually().until(() -> {
            for (int i = 0; i < 20; i++) {
                queue.offer(
                        "x",
                        OfferOptions.NONE.withDeduplicationKey(UUID.randomUUID().toString()));
                queue.receive(Timeouts.HANG, Timeouts.HANG).orElseThrow().ack();
            }
            return leader.management
                            .monitoring()
                            .statusNow()
                            .applied()
                            .queueResources()
                            .memoryBytes()
                    > 48_000;
        });
        leader.awaitFinding("queue-memory", "q");

        DataSource unreachable = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    throw new SQLException("the database is down");
                });
        try (Outbox unused = Outbox.start(node, unreachable);
                ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                AmqpServer server = AmqpServers.start(
                        node,
                        AmqpConfig.builder()
                                .port(busy.getLocalPort())
                                .authenticator(Authenticator.of("user", "password", "admin"))
                                .build())) {
            leader.management.addGateway(server, "");
            leader.awaitFinding("gateway", "node-2");

            Pattern series = Pattern.compile("(?m)^(ngrid_\\w+?)(?:_bucket)?[ {]");
            eventually()
                    .untilAsserted(() -> assertThat(Manual.matches(series, Scrape.of(leader.management.monitoring())))
                            .map(match -> match.group(1))
                            .containsAll(ObservationsTest.documentedMetrics()));
        }
    }

    private Path certificateForThreeDays() throws IOException, InterruptedException {
        Files.writeString(directory.resolve("password"), "password");
        keytool("-genkeypair -keyalg EC -dname CN=node -validity 3 -ext san=ip:127.0.0.1");
        keytool("-exportcert -rfc -file trusted.pem");
        return directory.resolve("store.p12");
    }

    private void keytool(String arguments) throws IOException, InterruptedException {
        List<String> command = Stream.concat(
                        Stream.of(Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString()),
                        Stream.of((arguments + " -keystore store.p12 -storepass:file password").split(" ")))
                .toList();
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        List<String> output = process.inputReader().lines().toList();
        assertThat(process.waitFor()).as("%s", output).isZero();
    }

    private static QueueSettings bounded(String name) {
        return new QueueSettings(name, "string", List.of(), 1, FullPolicy.REJECT);
    }

    /** A node whose peers are the first nodes. If it is not among them, it joins their cluster as a learner. */
    private NGridConfig.Builder config(int number, int peers) {
        return Timeouts.config()
                .nodeId("node-" + number)
                .port(ports[number - 1])
                .peers(IntStream.of(ports)
                        .limit(peers)
                        .mapToObj(port -> "127.0.0.1:" + port)
                        .toArray(String[]::new))
                .insecure(peers == 1) // a single node admits no learner otherwise
                .heartbeat(Duration.ofMillis(50))
                .dataDirectory(directory.resolve("node-" + number));
    }

    private WatchedNode start(NGridConfig.Builder config) throws IOException {
        return start(config, new MemoryDisk(1));
    }

    private WatchedNode start(NGridConfig.Builder config, MemoryDisk disk) throws IOException {
        WatchedNode node = new WatchedNode(config.build(), disk);
        started.add(node);
        return node;
    }
}
