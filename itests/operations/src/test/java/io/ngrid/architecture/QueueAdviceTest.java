package io.ngrid.architecture;

import static io.ngrid.architecture.OperatorShell.printed;
import static io.ngrid.architecture.OperatorShell.refusal;
import static io.ngrid.architecture.WatchedNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.entry;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.Authenticator;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.Durability;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.HeldLock;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.SingletonRegistration;
import io.ngrid.jms.client.NGridConnectionFactory;
import io.ngrid.management.service.FastMonitoring;
import io.ngrid.management.service.ManagementService;
import io.ngrid.node.NGridNodes;
import io.ngrid.runtime.BundleAware;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.MemoryDisk;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import io.ngrid.testlog.LogCapture;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Provokes messages about queues, maps and locks, runs the commands that they print, and expects the problem to end without other losses. */
@Tag("manual")
class QueueAdviceTest {
    private static final String AMQP_BUNDLE = "io.ngrid.amqp [57]";
    private static final int MIB = 1 << 20;
    private static final Duration HOUR = Duration.ofHours(1);
    private static final long WAIT = Timeouts.HANG.toMillis();

    @TempDir
    Path directory;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private NGridNode node;
    private ManagementService management;
    private Monitoring monitoring;

    @BeforeEach
    void start() {
        node = NGridNodes.start(Timeouts.config()
                .port(Ports.free(1)[0])
                .durability(Durability.OS)
                .mapsMemoryMax(MIB)
                .dataDirectory(directory.resolve("data"))
                .build());
        opened.push(node);
        management = new ManagementService((NodeAdmin) node);
        opened.push(management);
        monitoring = FastMonitoring.of((NodeAdmin) node);
        queue("unrelated").add("kept");
        map("unrelated").put("key", "kept");
    }

    @AfterEach
    void checkUnrelatedDataAndStop() throws Exception {
        try {
            assertThat(queue("unrelated")).containsExactly("kept");
            assertThat(map("unrelated")).containsOnly(entry("key", "kept"));
        } finally {
            for (AutoCloseable each : opened) {
                each.close();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders_x2F_eu", "007"})
    void restoreSucceedsAfterPurgingTheQueue(String name) throws Exception {
        DistributedQueue<String> queue = queue(name);
        addDeadLetter(queue, "dead", "invalid");
        queue.add("saved");
        String restore = backUp("--queue '" + name + "'");
        queue.offer("delayed", OfferOptions.NONE.withDelay(HOUR));
        assertThat(queue.receive(Duration.ZERO, HOUR)).isPresent();

        run(printed(refusal(management, restore), "queue-purge"));
        assertThat(queue(name + ".dlq")).containsExactly("dead");
        run(restore);

        assertThat(queue).containsExactly("saved");
        assertThat(queue(name + ".dlq")).containsExactly("dead");
    }

    @Test
    void restoreSucceedsAfterEmptyingTheMap() throws Exception {
        DistributedMap<String, String> map = map("prices");
        map.put("tea", "saved");
        String restore = backUp("--map prices");
        map.put("coffee", "later");

        run(printed(refusal(management, restore), "map-"));
        run(restore);

        assertThat(map).containsOnly(entry("tea", "saved"));
    }

    @Test
    void emptyingAMapForARestoreKeepsItUsableWithItsSettings() throws Exception {
        DistributedMap<String, String> map = map("prices");
        map.put("tea", "saved");
        String restore = backUp("--map prices");
        run("ngrid:map-set --ttl 1h prices");
        List<MapSettings> settings = List.copyOf(node.maps());

        run(printed(refusal(management, restore), "map-"));

        assertThat(map.get("tea")).isNull();
        run(restore);
        assertThat(node.maps()).containsExactlyInAnyOrderElementsOf(settings);
    }

    @Test
    void restoreKeepsExistingElementsWithAnotherNameOrAppend() throws Exception {
        queue("orders").add("saved");
        String restore = backUp("--queue orders");
        queue("orders").add("later");
        assertThat(refusal(management, restore)).contains("load into another name, or use --append");

        run(restore.replace("--queue", "--as copy --queue"));
        run(restore.replace("--queue", "--append --queue"));

        assertThat(queue("copy")).containsExactly("saved");
        assertThat(queue("orders")).containsExactly("saved", "later", "saved");
    }

    @Test
    void directoryThatCannotBeImportedIsRestoredAndResumed() throws Exception {
        queue("orders").add("saved");
        queue("orders").admin().pause();
        backUp("");
        node.deleteQueue("orders", true);

        String message = refusal(management, "ngrid:import " + backup());
        String output = run(printed(message, "restore") + " --queue orders " + backup());
        run(printed(lineWith(output, "is paused"), "queue-resume"));

        assertThat(queue("orders").pollBatch(10)).containsExactly("saved");
    }

    @Test
    void clearingTheLargestMapFreesMemory() throws Exception {
        map("large").put("key", "x".repeat(MIB * 95 / 100));
        Finding finding = awaitFinding("maps-memory");
        assertThat(finding.summary()).contains("Largest maps: large (");

        run(printed(finding.advice(), "map-clear") + " large");

        awaitEndOf("maps-memory");
        map("large").put("other", "x".repeat(MIB / 2));
        assertThat(map("large")).containsOnlyKeys("other");
    }

    @Test
    void redriveReturnsAnElementThatArrivedTooLate() throws Exception {
        NGridConfig config = Timeouts.config()
                .port(Ports.free(1)[0])
                .dataDirectory(directory.resolve("slow"))
                .build();
        try (LogCapture log = LogCapture.start();
                WatchedNode slow = new WatchedNode(config, new MemoryDisk(1))) {
            DistributedQueue<String> queue = slow.node.queue("orders", Codecs.string());
            queue.addAll(List.of("late", "next"));
            slow.disk.holdForces();
            try {
                CompletableFuture<?> poll = queue.pollAsync();
                eventually().until(() -> slow.disk.heldForces() > 0);
                assertThat(poll.completeExceptionally(new TimeoutException())).isTrue();
            } finally {
                slow.disk.releaseForces();
            }
            eventually()
                    .untilAsserted(() -> assertThat(log.linesWith("queue=orders dead_letters=1"))
                            .anyMatch(line -> line.contains("ngrid:queue-redrive")));

            OperatorShell.run(slow.management, "ngrid:queue-redrive orders");

            assertThat(queue).containsExactly("next", "late");
            assertThat(slow.node.queue("orders.dlq", Codecs.string())).isEmpty();
        }
    }

    @Test
    void deadLettersAreRetriedMovedAndDeletedByTheirPrintedCause() throws Exception {
        DistributedQueue<String> queue = queue("orders");
        addDeadLetter(queue, "retried", "timeout");
        addDeadLetter(queue, "moved", "foreign");
        addDeadLetter(queue, "deleted", "invalid");
        queue.add("ready");
        queue("parked").add("first");
        assertThat(awaitFinding("dead-letters").advice()).contains("retry or delete them");
        String causes = run("ngrid:cause-list --no-format orders");

        run("ngrid:element-delete-all --cause " + causeId(causes, "invalid") + " orders");
        run("ngrid:element-move-all --to parked --cause " + causeId(causes, "foreign") + " orders");
        run("ngrid:element-retry-all --cause " + causeId(causes, "timeout") + " orders");

        awaitEndOf("dead-letters");
        assertThat(queue).containsExactly("retried", "ready");
        assertThat(queue("parked")).containsExactly("first", "moved");
    }

    @ParameterizedTest
    @ValueSource(strings = {"purge", "delete"})
    void topicAcceptsPublicationsOnceItsFullSubscriptionIsPurgedOrDeleted(String verb) throws Exception {
        DistributedTopic<String> topic = node.topic("news", Codecs.string());
        DistributedQueue<String> other = topic.subscribe("other", HeaderFilter.ALL);
        run("ngrid:topic-subscribe --capacity 1 news full");
        topic.publish("first");
        Finding finding = awaitFinding("subscription-full");
        assertThat(finding.advice()).contains(verb);

        run("ngrid:queue-" + verb + " " + finding.name());

        awaitEndOf("subscription-full");
        topic.publish("second");
        assertThat(other).containsExactly("first", "second");
    }

    @Test
    void breakingTheLockOfAnOverdueSingletonStartsAnotherInstance() throws Exception {
        Semaphore mayStop = new Semaphore(0);
        BlockingQueue<Long> tokens = new LinkedBlockingQueue<>();
        SingletonRegistration blocked = singleton(tokens, mayStop::acquireUninterruptibly);
        long first = tokens.take();
        CompletableFuture<Void> closing = CompletableFuture.runAsync(blocked::close);
        try {
            Finding finding = awaitFinding("singleton-overdue");
            opened.push(singleton(tokens, () -> {}));

            run(printed(finding.advice(), "lock-break"));

            assertThat(tokens.poll(WAIT, TimeUnit.MILLISECONDS)).isGreaterThan(first);
        } finally {
            mayStop.release();
        }
        closing.join();
    }

    private SingletonRegistration singleton(BlockingQueue<Long> tokens, Runnable onStop) {
        return node.singleton("daily.report", Duration.ofSeconds(3), Duration.ZERO, new ClusterSingleton() {
            @Override
            public void start(HeldLock lock) {
                tokens.add(lock.token());
            }

            @Override
            public void stop() {
                onStop.run();
            }
        });
    }

    @Test
    void closingTheConnectionOfAHungClientRedeliversItsMessage() throws Exception {
        NGridConnectionFactory factory = serve(AmqpConfig.builder());
        JMSContext healthy = connect(factory, JMSContext.AUTO_ACKNOWLEDGE);
        JMSContext hung = connect(factory, JMSContext.CLIENT_ACKNOWLEDGE);
        Queue orders = healthy.createQueue("orders/eu");
        healthy.createProducer().send(orders, "held");
        assertThat(hung.createConsumer(orders).receiveBody(String.class, WAIT)).isEqualTo("held");
        hung.stop();
        String advice = awaitFinding("handler-hung").advice();

        String element = run(printed(advice.substring(0, advice.indexOf(" to see")), "element-get"));
        Matcher connection = Pattern.compile("amqp-\\d+(@[\\w.-]+)?").matcher(element);
        assertThat(connection.find()).as(element).isTrue();
        run(printed(advice, "connection-close") + " " + connection.group());

        assertThat(healthy.createConsumer(orders).receiveBody(String.class, WAIT))
                .isEqualTo("held");
        awaitEndOf("handler-hung");
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders/eu", "Consumer.billing.VirtualTopic.orders"})
    void clientUsesTheQueueThatItsRefusalCreates(String address) throws Exception {
        JMSContext jms = connect(
                serve(AmqpConfig.builder().settings(Map.of("auto.create", "false"))), JMSContext.AUTO_ACKNOWLEDGE);
        Queue queue = jms.createQueue(address);

        run(printed(catchThrowable(() -> jms.createConsumer(queue)).getMessage(), "queue-create"));

        jms.createProducer().send(queue, "sent");
        assertThat(jms.createConsumer(queue).receiveBody(String.class, WAIT)).isEqualTo("sent");
    }

    @ParameterizedTest
    @ValueSource(strings = {"$1 ${user} \"it's\"", "C:\\new\\users; a | (b), [c] `d`"})
    void deletedSubscriptionIsRecreatedWithItsSelector(String label) throws Exception {
        JMSContext jms = connect(serve(AmqpConfig.builder()), JMSContext.AUTO_ACKNOWLEDGE);
        Topic topic = jms.createTopic("news");
        String selector = "label = '" + label.replace("'", "''") + "'";
        jms.createSharedDurableConsumer(topic, "reader", selector).close();
        node.deleteQueue("news.reader", true);
        Throwable refused = catchThrowable(() -> jms.createSharedDurableConsumer(topic, "reader", selector));

        run(printed(refused.getMessage(), "queue-create"));

        jms.createProducer().setProperty("label", "other").send(topic, "skipped");
        jms.createProducer().setProperty("label", label).send(topic, "selected");
        assertThat(jms.createSharedDurableConsumer(topic, "reader", selector).receiveBody(String.class, WAIT))
                .isEqualTo("selected");
    }

    private NGridConnectionFactory serve(AmqpConfig.Builder config) {
        AmqpServer server = AmqpServers.start(
                ((BundleAware) node).forBundle(AMQP_BUNDLE),
                config.port(0)
                        .authenticator(Authenticator.of("app", "secret", "admin"))
                        .build());
        opened.push(server);
        management.addGateway(server, AMQP_BUNDLE);
        return new NGridConnectionFactory("amqp://127.0.0.1:" + server.port(), "app", "secret");
    }

    private JMSContext connect(NGridConnectionFactory factory, int mode) {
        JMSContext context = factory.createContext(mode);
        opened.push(context);
        return context;
    }

    private static void addDeadLetter(DistributedQueue<String> queue, String element, String reason)
            throws InterruptedException {
        queue.add(element);
        queue.receive(Duration.ZERO, HOUR).orElseThrow().reject(reason);
    }

    private static String causeId(String causes, String cause) {
        return lineWith(causes, cause).split("\t", 2)[0];
    }

    private static String lineWith(String output, String part) {
        assertThat(output).contains(part);
        return output.lines().filter(line -> line.contains(part)).findFirst().orElseThrow();
    }

    /** Returns the command that restores this selection. */
    private String backUp(String selection) throws Exception {
        run("ngrid:backup " + backup());
        return "ngrid:restore " + selection + " " + backup();
    }

    private String backup() {
        return "'" + directory.resolve("backup") + "'";
    }

    private Finding awaitFinding(String code) {
        return eventually().until(() -> finding(code), Optional::isPresent).orElseThrow();
    }

    private void awaitEndOf(String code) {
        eventually().untilAsserted(() -> assertThat(finding(code)).isEmpty());
    }

    private Optional<Finding> finding(String code) {
        monitoring.statusNow();
        return monitoring.allFindings().stream()
                .filter(finding -> finding.code().equals(code))
                .findFirst();
    }

    private String run(String line) throws Exception {
        return OperatorShell.run(management, line);
    }

    private DistributedQueue<String> queue(String name) {
        return node.queue(name, Codecs.string());
    }

    private DistributedMap<String, String> map(String name) {
        return node.map(name, Codecs.string(), Codecs.string());
    }
}
