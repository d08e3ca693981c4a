package io.ngrid.amqp.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.ElementState;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.StorageFullException;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.node.NGridNodes;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.runtime.BundleAware;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.testkit.Timeouts;
import io.ngrid.transport.NettyTransportFactory;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.protonj2.types.transport.Role;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Fills each limit in docs/internals/limits.md, and shows that a lock, a worker, a bundle's callbacks and JMS clients
 * on other queues continue. Calls time out only after the test does, so a call that is queued behind the limit fails it.
 */
@Tag("jms")
@Timeout(100)
class SharedLimitsTest {
    private static final int MIB = 1 << 20;
    private static final int BUFFER = 16 * MIB;
    private static final Duration LEASE = Duration.ofSeconds(10);

    /** Fills a limit, and returns what must hold afterwards. */
    private interface Filler {
        Callable<?> fill(SharedLimitsTest test) throws Exception;
    }

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<AutoCloseable> opened = new CopyOnWriteArrayList<>();
    private final AtomicBoolean lowDisk = new AtomicBoolean();
    private NGridNode node;
    private RunningServer server;

    static Stream<Named<Filler>> limits() {
        return Stream.of(
                Named.of("pending bytes: blocked puts", SharedLimitsTest::blockedPuts),
                Named.of("pending bytes: a step with many copies", SharedLimitsTest::largePublication),
                Named.of("pending calls: a flood of offers", SharedLimitsTest::flood),
                Named.of("waiting calls", SharedLimitsTest::waitingReceives),
                Named.of("callback threads", SharedLimitsTest::blockedCallbacks),
                Named.of("maps.memory.max", SharedLimitsTest::fullMaps),
                Named.of("disk space", SharedLimitsTest::lowDisk),
                Named.of(
                        "buffer.max: senders to a full queue",
                        test -> test.blockedSenders(1, Session.AUTO_ACKNOWLEDGE)),
                Named.of(
                        "buffer.max: senders to many full queues",
                        test -> test.blockedSenders(18, Session.AUTO_ACKNOWLEDGE)),
                Named.of(
                        "buffer.max: commits to a full queue",
                        test -> test.blockedSenders(1, Session.SESSION_TRANSACTED)),
                Named.of("buffer.max: an anonymous producer", SharedLimitsTest::anonymousProducer),
                Named.of("buffer.max: open transactions", SharedLimitsTest::openTransactions),
                Named.of("buffer.max: incomplete messages", SharedLimitsTest::incompleteMessages),
                Named.of("buffer.max: consumers that do not read", SharedLimitsTest::stalledConsumers));
    }

    @BeforeEach
    void start(@TempDir Path directory) {
        StorageFactory storage = changing(
                StorageFactory.class,
                new NqueueStorageFactory(),
                "disk",
                disk -> changing(
                        Disk.class, (Disk) disk, "usableBytes", free -> lowDisk.get() ? (Object) (100L * MIB) : free));
        node = NGridNodes.start(
                Timeouts.config()
                        .nodeId("node-1")
                        .port(0)
                        .dataDirectory(directory)
                        .mapsMemoryMax(MIB)
                        .build(),
                new NettyTransportFactory(),
                new CoreElectionFactory(),
                new CoreReplicationFactory(),
                storage);
        server = (RunningServer) AmqpServers.start(
                node,
                AmqpCluster.config()
                        .settings(Map.of(
                                "message.size.max", String.valueOf(2 * MIB), "buffer.max", String.valueOf(BUFFER)))
                        .build());
        eventually(node::canServe);
    }

    private static <T> T changing(Class<T> type, T target, String name, UnaryOperator<Object> change) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    try {
                        Object result = method.invoke(target, arguments);
                        return method.getName().equals(name) ? change.apply(result) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    @AfterEach
    void stop() {
        // Each step runs even if an earlier one throws, so that a failed case leaves no node running.
        assertAll(
                server::close,
                () -> assertAll(opened.stream().map(client -> client::close)),
                node::close,
                threads::shutdownNow);
        assertThat(memory()).isZero();
    }

    @ParameterizedTest
    @MethodSource("limits")
    void othersContinue(Filler limit) throws Exception {
        NGridNode bundle = ((BundleAware) node).forBundle("neighbour [2]");
        HeldLock lock = bundle.lock("unrelated", LEASE).tryAcquire().orElseThrow();
        DistributedQueue<String> jobs = bundle.queue("jobs", Codecs.string());
        DistributedQueue<String> orders = bundle.queue("orders", Codecs.string());
        bundle.queue("idle", Codecs.string()).consume(ConsumerSettings.DEFAULT, element -> {});
        try (Connection subscriber = connect("?jms.clientID=billing")) {
            Session session = subscriber.createSession();
            session.createDurableConsumer(session.createTopic("events"), "own");
        }
        jobs.add("job");
        orders.add("order");
        Session publisher = connect("").createSession();
        publisher.createProducer(publisher.createTopic("events")).send(publisher.createTextMessage("event"));

        Callable<?> afterwards = limit.fill(this);

        CompletableFuture<String> handled = new CompletableFuture<>();
        jobs.consume(ConsumerSettings.DEFAULT, handled::complete);
        assertThat(handled.get()).isEqualTo("job");
        assertThat(orders.peek()).isEqualTo("order");
        assertThat(bundle.queue("idle", Codecs.string()).pollAsync().get()).isNull();

        Session session = connect("?jms.clientID=billing").createSession();
        MessageConsumer consumer = session.createConsumer(session.createQueue("orders"));
        assertThat(consumer.receive().getBody(String.class)).isEqualTo("order");
        assertThat(session.createDurableConsumer(session.createTopic("events"), "own")
                        .receive()
                        .getBody(String.class))
                .isEqualTo("event");
        if (!lowDisk.get()) {
            session.createProducer(session.createQueue("orders")).send(session.createTextMessage("next"));
            assertThat(consumer.receive().getBody(String.class)).isEqualTo("next");
        }
        eventually(() -> isEmpty("jobs") && isEmpty("orders"));
        awaitRenewal();
        assertThat(lock.isHeld()).isTrue();
        assertThat(memory()).isLessThan(BUFFER * 3L / 2 + MIB);

        afterwards.call();
    }

    private boolean isEmpty(String name) {
        DistributedQueue<String> queue = node.queue(name, Codecs.string());
        return Stream.of(ElementState.values())
                .allMatch(state -> queue.admin().list(state, 0, 1).elements().isEmpty());
    }

    private void awaitRenewal() {
        long[] previous = {Long.MAX_VALUE};
        eventually(() -> {
            long before = previous[0];
            previous[0] = ((NodeAdmin) node)
                    .locks().stream()
                            .filter(lock -> lock.name().equals("unrelated"))
                            .findFirst()
                            .orElseThrow()
                            .remainingMillis();
            return previous[0] > before;
        });
    }

    // ---- the node

    private Callable<?> blockedPuts() {
        DistributedQueue<byte[]> full = fullQueue("full");
        byte[] element = new byte[2 * MIB];
        List<Future<?>> puts = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            puts.add(background(() -> full.put(element)));
        }
        eventually(() -> waiters("full") == 40);
        return () -> consumeUntilDone(List.of(full), puts);
    }

    private Callable<?> largePublication() throws Exception {
        DistributedTopic<String> topic = node.topic("wide", Codecs.string());
        for (int i = 0; i < 70; i++) {
            topic.subscribe("s" + i, HeaderFilter.ALL);
        }
        eventually(() -> waiters("idle") == 1);
        List<AtomicPart> step = Collections.nCopies(1_000, topic.publishing("x", OfferOptions.NONE));
        Future<?> published =
                background(() -> assertThat(node.atomically(step).isDone()).isTrue());
        return published::get;
    }

    private Callable<?> flood() {
        DistributedQueue<byte[]> sink =
                node.queue(QueueSettings.of("sink", "bytes").withCapacity(1), Codecs.bytes());
        AtomicBoolean done = new AtomicBoolean();
        AtomicInteger started = new AtomicInteger();
        opened.add(() -> done.set(true));
        Future<?> flood = background(() -> {
            while (!done.get()) {
                var _ = sink.offerAsync(new byte[1]);
                started.incrementAndGet();
            }
        });
        eventually(() -> started.get() > 100_000);
        return () -> {
            done.set(true);
            return flood.get();
        };
    }

    private Callable<?> waitingReceives() {
        DistributedQueue<String> empty = node.queue("empty", Codecs.string());
        empty.clear();
        CompletableFuture<?> last;
        int started = 0;
        do {
            last = empty.receiveAsync(1, Timeouts.HANG, LEASE);
        } while (!last.isDone() && ++started < 70_000);
        assertThat(last).failsWithin(Duration.ZERO).withThrowableThat().withCauseInstanceOf(OverloadedException.class);
        return () -> empty.offerAsync("frees a receive").get();
    }

    private Callable<?> blockedCallbacks() throws Exception {
        DistributedQueue<String> queue =
                ((BundleAware) node).forBundle("careless [1]").queue("careless", Codecs.string());
        CompletableFuture<Boolean> database = new CompletableFuture<>();
        AtomicBoolean refused = new AtomicBoolean();
        eventually(() -> {
            Thread request = new Thread(() -> {
                Thread caller = Thread.currentThread();
                var _ = queue.offerAsync("x")
                        .handle((added, failure) -> failure != null
                                ? refused.getAndSet(failure instanceof OverloadedException)
                                : caller.equals(Thread.currentThread()) || database.join());
            });
            request.start();
            request.join();
            return refused.get();
        });
        return () -> database.complete(true);
    }

    private Callable<?> fullMaps() {
        DistributedMap<String, byte[]> map = node.map("large", Codecs.string(), Codecs.bytes());
        map.put("first", new byte[MIB]);
        assertThatThrownBy(() -> map.put("second", new byte[1])).isInstanceOf(StorageFullException.class);
        return () -> map.remove("first");
    }

    private Callable<?> lowDisk() {
        DistributedQueue<String> probe = node.queue("probe", Codecs.string());
        lowDisk.set(true);
        eventually(() -> probe.offerAsync("x")
                .handle((added, failure) -> failure instanceof StorageFullException)
                .get());
        return probe::poll;
    }

    // ---- the AMQP server

    private Callable<?> blockedSenders(int queues, int mode) throws Exception {
        List<DistributedQueue<byte[]>> full = new ArrayList<>();
        List<Task> tasks = new ArrayList<>();
        Connection connection = connect("");
        for (int i = 0; i < 18; i++) {
            if (i < queues) {
                full.add(fullQueue("full" + i));
            }
            connection = i % 3 == 0 ? connect("") : connection;
            Session session = connection.createSession(mode);
            MessageProducer producer = session.createProducer(session.createQueue("full" + i % queues));
            BytesMessage message = message(session, MIB);
            tasks.add(() -> {
                producer.send(message);
                if (session.getTransacted()) {
                    session.commit();
                }
            });
        }
        // Each producer has its credit before the first message waits, so all messages arrive.
        eventually(() -> server.connections().stream()
                        .flatMap(client -> client.links().stream())
                        .filter(link -> link.address().startsWith("full") && link.credit() > 0)
                        .count()
                == tasks.size());
        List<Future<?>> sends = tasks.stream().<Future<?>>map(this::background).toList();
        eventually(() -> full.stream().mapToLong(queue -> waiters(queue.name())).sum() == sends.size());
        Connection shared = connection;
        return () -> {
            eventually(() -> memory() <= BUFFER / 4 + MIB / 2);
            Session other = shared.createSession(); // on a connection with blocked senders
            other.createProducer(other.createQueue("orders")).send(message(other, MIB));
            return consumeUntilDone(full, sends);
        };
    }

    private Callable<?> anonymousProducer() throws Exception {
        DistributedQueue<byte[]> full = fullQueue("full");
        Connection connection = connect("?jms.forceAsyncSend=true");
        CompletableFuture<JMSException> rejection = new CompletableFuture<>();
        connection.setExceptionListener(rejection::complete);
        Session session = connection.createSession();
        MessageProducer producer = session.createProducer(null);
        while (!rejection.isDone()) {
            producer.send(session.createQueue("full"), message(session, MIB / 2));
        }
        assertThat(rejection.get()).hasMessageContaining("queue full is full").hasMessageContaining("buffer.max");
        return () -> {
            assertThat(memory()).isLessThanOrEqualTo(BUFFER / 2);
            producer.send(session.createQueue("other"), session.createTextMessage("passes"));
            eventually(() ->
                    node.queueSettings("other").isPresent() && open("other").size() == 1);
            return full.take();
        };
    }

    private Callable<?> openTransactions() throws Exception {
        while (memory() < BUFFER || opened.size() < 3 * BUFFER / MIB) { // the first ones move to files
            Session session = connect("?jms.forceSyncSend=true").createSession(Session.SESSION_TRANSACTED);
            session.createProducer(session.createQueue("uncommitted")).send(message(session, MIB));
        }
        return () -> null;
    }

    private Callable<?> incompleteMessages() throws Exception {
        while (memory() < BUFFER) {
            long before = memory();
            RawClient client = raw();
            client.producer(0, "incomplete");
            var _ = background(() -> client.message(0, MIB, false));
            eventually(() -> memory() >= Math.min(BUFFER, before + MIB));
        }
        return () -> null;
    }

    private Callable<?> stalledConsumers() throws Exception {
        DistributedQueue<byte[]> backlog = node.queue("backlog", Codecs.bytes());
        for (int i = 0; i < 20; i++) {
            backlog.add(new byte[MIB]);
            RawClient client = raw();
            client.send(
                    RawClient.attachFrame(0, "backlog", Role.RECEIVER),
                    RawClient.flowFrame(0, 1).setIncomingWindow(1));
        }
        eventually(() -> memory() >= BUFFER);
        return () -> null;
    }

    private DistributedQueue<byte[]> fullQueue(String name) {
        DistributedQueue<byte[]> queue =
                node.queue(QueueSettings.of(name, "bytes").withCapacity(1), Codecs.bytes());
        queue.add(new byte[1]);
        return queue;
    }

    private DistributedQueue<byte[]> open(String name) {
        return node.queue(node.queueSettings(name).orElseThrow().with(DeliverySettings.UNSET), Codecs.bytes());
    }

    /** Shows that the senders have waited, and that each of their messages arrives once. */
    private static int consumeUntilDone(List<DistributedQueue<byte[]>> queues, List<Future<?>> sends) throws Exception {
        AtomicInteger handled = new AtomicInteger();
        queues.forEach(queue -> queue.consume(ConsumerSettings.DEFAULT, element -> handled.incrementAndGet()));
        for (Future<?> send : sends) {
            send.get();
        }
        eventually(() -> handled.get() == queues.size() + sends.size());
        return handled.get();
    }

    private long waiters(String queue) {
        return ((NodeAdmin) node)
                .status().queues().stream()
                        .filter(view -> view.name().equals(queue))
                        .mapToLong(view -> view.waiters())
                        .sum();
    }

    private long memory() {
        return server.context().memory().used();
    }

    private Connection connect(String options) throws JMSException {
        Connection connection = new JmsConnectionFactory(
                        AmqpCluster.USER, AmqpCluster.PASSWORD, "amqp://127.0.0.1:" + server.port() + options)
                .createConnection();
        opened.add(connection);
        connection.start();
        return connection;
    }

    private RawClient raw() throws Exception {
        RawClient client = new RawClient(server.port());
        opened.add(client);
        return client.login().open();
    }

    private static BytesMessage message(Session session, int bytes) throws JMSException {
        BytesMessage message = session.createBytesMessage();
        message.writeBytes(new byte[bytes]);
        return message;
    }

    private interface Task {
        void run() throws Exception;
    }

    private Future<?> background(Task task) {
        return threads.submit(() -> {
            task.run();
            return null;
        });
    }

    private static void eventually(Callable<Boolean> condition) {
        ScriptedServer.eventually(condition);
    }
}
