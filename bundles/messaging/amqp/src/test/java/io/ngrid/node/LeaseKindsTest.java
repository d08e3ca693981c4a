package io.ngrid.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.HeldEntry;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NodeState;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.SingletonRegistration;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.node.client.Operation;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.lock.LockState;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.spi.callback.CallbackExecutor;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.testkit.TestCluster;
import io.ngrid.transport.NettyTransportFactory;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs every kind of lease through each scenario. A follower holds them all, and the test reads their deadlines from its replica, which is
 * accessible only in this package.
 */
@Tag("jms")
class LeaseKindsTest {
    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final long ENDED = -1;

    /** A backlog of this many windows takes at least 24 s on slow disks, in which even a temporary queue is renewed four times. */
    private static final int WINDOWS = 60;

    private static final Duration SLOW_SYNC = Duration.ofMillis(400);

    /**
     * @param givesUp whether the holder ends the lease by its own clock, even if the cluster would still renew it
     * @param deadline in log time, or {@link #ENDED}
     */
    private record Kind(String name, boolean givesUp, LongSupplier deadline, AutoCloseable holder) {
        @Override
        public String toString() {
            return name;
        }
    }

    private final Set<String> lost = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Boolean> finishWork = new CompletableFuture<>();
    private volatile boolean slowDisks;
    private TestCluster cluster;
    private RunningNode node;
    private AmqpServer server;
    private DistributedMap<String, byte[]> load;
    private List<Kind> kinds = List.of();

    @BeforeEach
    void holdEveryKind(@TempDir Path directory) throws Exception {
        cluster = new TestCluster(
                        directory,
                        3,
                        config -> NGridNodes.start(
                                config,
                                new NettyTransportFactory(),
                                new CoreElectionFactory(),
                                new CoreReplicationFactory(),
                                (StorageFactory) slowed(StorageFactory.class, new NqueueStorageFactory())))
                .with(config -> config.operationTimeout(Duration.ofHours(1)))
                .start()
                .awaitReady();
        await().until(() -> cluster.node(3).state() == NodeState.LEADER);
        node = (RunningNode) cluster.node(1);
        server = AmqpServers.start(node, AmqpCluster.config().build());
        load = node.map("load", Codecs.string(), Codecs.bytes());
        load.put("large", new byte[1 << 20]);
        kinds = List.of(
                amqpDelivery(), clientId(), workerDelivery(), lock(), singleton(), heldEntry(), temporaryQueue());
        node.catchUp();
    }

    @AfterEach
    void stop() throws Exception {
        slowDisks = false;
        try (TestCluster nodes = cluster;
                AmqpServer amqp = server) {
            closeHolders();
        }
    }

    // ---- scenarios

    /** A window has 1,024 writes, or 16 MiB of results. */
    @ParameterizedTest(name = "{0} answers")
    @CsvSource({"small, 1024", "large, 16"})
    void renewalsOvertakeABacklog(String key, int callsPerWindow) {
        slowDisks = true;
        List<Operation<?, ?>> backlog = new ArrayList<>();
        for (int i = 0; i < WINDOWS * callsPerWindow; i++) {
            backlog.add((Operation<?, ?>) load.putIfAbsentAsync(key, new byte[1]));
        }

        assertRenewed(kinds);

        assertThat(backlog.get(backlog.size() - 1)).isNotDone();
        assertThat(lost).isEmpty();
        backlog.forEach(Operation::withdraw); // closing the holders would wait for them
    }

    @Test
    void anElectionEndsNoLeaseEvenIfAllCallbackThreadsAreBlocked() {
        blockCallbacks();
        cluster.stop(3);
        node.catchUp();

        assertRenewed(kinds);
        assertThat(lost).isEmpty();
    }

    @Test
    void anOutageEndsOnlyTheLeasesWhoseHoldersGiveUp() {
        List<String> expected =
                kinds.stream().filter(Kind::givesUp).map(Kind::name).toList();
        cluster.stop(2);
        cluster.stop(3);
        try {
            await().untilAsserted(() -> assertThat(lost).containsAll(expected));
        } finally {
            cluster.start(2);
            cluster.start(3);
        }

        assertRenewed(kinds.stream().filter(kind -> !kind.givesUp()).toList());
        assertThat(lost).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void aCloseEndsEveryLeaseWithoutALoss() throws Exception {
        closeHolders();

        await().untilAsserted(
                        () -> assertThat(kinds).allMatch(kind -> kind.deadline().getAsLong() == ENDED));
        assertThat(lost).isEmpty();
    }

    /** Each call has another thread, because the node isolates a caller whose callback blocks. */
    private void blockCallbacks() {
        await().pollInterval(Duration.ofMillis(10)).until(() -> {
            Thread caller = new Thread(() -> {
                var _ = load.getAsync("small")
                        .thenApply(value -> CallbackExecutor.isCallbackThread() && finishWork.join());
            });
            caller.start();
            caller.join();
            return node.parts.callbacks.isCongested();
        });
    }

    private void closeHolders() throws Exception {
        finishWork.complete(true);
        for (Kind kind : kinds) {
            kind.holder().close();
        }
    }

    private static void assertRenewed(List<Kind> renewed) {
        Map<Kind, Long> before = renewed.stream()
                .collect(Collectors.toMap(kind -> kind, kind -> kind.deadline().getAsLong()));
        await().untilAsserted(() ->
                assertThat(renewed).allMatch(kind -> kind.deadline().getAsLong() != before.get(kind)));
        assertThat(renewed).allMatch(kind -> kind.deadline().getAsLong() > before.get(kind), "renewed");
    }

    // ---- kinds

    private Kind lock() throws InterruptedException {
        HeldLock lock = node.lock("lock", LEASE).acquire();
        lock.onLost(() -> lost.add("lock"));
        return new Kind("lock", true, () -> lockDeadline(lock), lock);
    }

    private Kind singleton() throws Exception {
        CompletableFuture<HeldLock> started = new CompletableFuture<>();
        SingletonRegistration registration = node.singleton("singleton", LEASE, new ClusterSingleton() {
            @Override
            public void start(HeldLock lock) {
                started.complete(lock);
            }

            @Override
            public void stop() {
                if (!finishWork.isDone()) {
                    lost.add("singleton");
                }
            }
        });
        HeldLock lock = started.get();
        return new Kind("singleton", true, () -> lockDeadline(lock), registration);
    }

    private Kind heldEntry() {
        HeldEntry<String> entry =
                node.map("members", Codecs.string(), Codecs.string()).hold("a", "up", LEASE);
        entry.onLost(() -> lost.add("held entry"));
        return new Kind("held entry", true, () -> entryDeadline("members", "a"), entry);
    }

    private Kind workerDelivery() {
        DistributedQueue<String> jobs = node.queue("jobs", Codecs.string());
        jobs.add("job");
        QueueConsumer worker = jobs.consume(ConsumerSettings.DEFAULT.withLease(LEASE), job -> finishWork.get());
        await().until(() -> firstDeliveryDeadline("jobs") != ENDED);
        return new Kind("worker delivery", false, () -> firstDeliveryDeadline("jobs"), worker);
    }

    private Kind amqpDelivery() throws JMSException {
        node.queue("orders", Codecs.string()).add("order");
        Connection connection = connect("AMQP delivery", "");
        Session session = connection.createSession(Session.CLIENT_ACKNOWLEDGE);
        session.createConsumer(session.createQueue("orders")).receive();
        return new Kind("AMQP delivery", false, () -> firstDeliveryDeadline("orders"), connection);
    }

    private Kind temporaryQueue() {
        TemporaryQueue<String> temporary = node.temporaryQueue(Codecs.string());
        temporary.onMissed(() -> lost.add("temporary queue"));
        LongSupplier deadline = () -> {
            ReadOnlyQueue queue = node.applied().queue(temporary.queue().name());
            return queue == null ? ENDED : queue.ownerDeadline();
        };
        return new Kind("temporary queue", false, deadline, temporary);
    }

    private Kind clientId() throws JMSException {
        Connection connection = connect("client ID", "?jms.clientID=billing");
        String heartbeat = node.map(GatewayNode.CLAIMS, Codecs.string(), Codecs.string()).keySet().stream()
                .filter(key -> key.startsWith("server "))
                .findAny()
                .orElseThrow();
        LongSupplier deadline = () -> entryDeadline(GatewayNode.CLAIMS, "client =billing") == ENDED
                ? ENDED
                : entryDeadline(GatewayNode.CLAIMS, heartbeat);
        return new Kind("client ID", false, deadline, connection);
    }

    private Connection connect(String kind, String options) throws JMSException {
        Connection connection = new JmsConnectionFactory("amqp://127.0.0.1:" + server.port() + options)
                .createConnection(AmqpCluster.USER, AmqpCluster.PASSWORD);
        connection.setExceptionListener(failure -> lost.add(kind));
        connection.start();
        return connection;
    }

    private long lockDeadline(HeldLock held) {
        LockState lock = node.applied().locks().get(held.name());
        return lock == null || lock.isReleased() || lock.token() != held.token() ? ENDED : lock.deadline();
    }

    private long entryDeadline(String map, String key) {
        GridState state = node.applied();
        StoredValue value = state.value(map, key.getBytes(UTF_8));
        return value == null ? ENDED : state.map(map).deadline(new ByteKey(key.getBytes(UTF_8)), value);
    }

    private long firstDeliveryDeadline(String name) {
        ReadOnlyQueue queue = node.applied().queue(name);
        return queue == null || queue.totals().receipts() != 1 || queue.held().inFlight() == 0
                ? ENDED
                : queue.leasesFrom(0).next().record().deadline();
    }

    /** Wraps the factory, its disks and their files. */
    private Object slowed(Class<?> type, Object target) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (slowDisks
                    && method.getName().equals("force")
                    && Thread.currentThread().getName().endsWith("-log")) {
                Thread.sleep(SLOW_SYNC.toMillis());
            }
            try {
                Object result = method.invoke(target, arguments);
                Class<?> returned = method.getReturnType();
                return returned == Disk.class || returned == DiskFile.class ? slowed(returned, result) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }
}
