package io.ngrid.services;

import static io.ngrid.services.QueueListenersTest.fake;
import static io.ngrid.services.TestFiles.file;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.ClusterReady;
import io.ngrid.api.Codecs;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.Durability;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.node.NGridNodes;
import io.ngrid.runtime.BundleAware;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.Timeouts;
import io.ngrid.testlog.LogCapture;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.hooks.bundle.EventHook;

/** Topic files, and listener services that name a topic, against a real node. */
class TopicListenersTest {
    private static final String MISSED = "(missed)";

    @TempDir
    Path directory;

    /** The properties of the registered services. */
    private final List<Object> services = new CopyOnWriteArrayList<>();

    private final List<Probe> probes = new CopyOnWriteArrayList<>();
    private final CompletableFuture<List<QueueSettings>> queuesWhenReady = new CompletableFuture<>();

    @AutoClose
    private final LogCapture log = LogCapture.start();

    private volatile NGridNode node;
    private BundleContext context;
    private EventHook stopHook;
    private GridServices grid;
    private QueueListeners listeners;

    /** A listener service. It blocks in the element {@code slow} until its gate opens. */
    private final class Probe implements QueueListener<Object> {
        final BlockingQueue<Object> events = new LinkedBlockingQueue<>();
        final CompletableFuture<Boolean> gate = new CompletableFuture<>();
        final Hashtable<String, Object> properties = new Hashtable<>(Map.of("ngrid.topic", "orders"));
        final ServiceReference<QueueListener<Object>> reference = QueueListenersTest.reference(properties);
        final QueueListeners.Running running;

        Probe(Map<String, String> more) {
            properties.putAll(more);
            if (more.containsKey("ngrid.queue")) {
                properties.remove("ngrid.topic");
            }
            probes.add(this);
            running = listeners.addingService(reference);
        }

        @Override
        public void onElement(Object element) {
            events.add(element);
            if (element.equals("slow")) {
                gate.join();
            }
        }

        @Override
        public void onMissed() {
            events.add(MISSED);
        }

        void set(String key, String value) {
            properties.put(key, value);
            listeners.modifiedService(reference, running);
        }

        void unregister() {
            gate.complete(true);
            listeners.removedService(reference, running);
        }
    }

    @BeforeEach
    void start() throws Exception {
        context = fake(BundleContext.class, (method, args) -> switch (method) {
            case "getService" -> probes.get(probes.size() - 1);
            case "registerService" -> register(args[0], args[1], args[2]);
            case "ungetService" -> true;
            default -> null;
        });
        grid = new GridServices(context);
        listeners = new QueueListeners(context, grid);
    }

    private Object register(Object type, Object service, Object properties) {
        if (type == ClusterReady.class) {
            queuesWhenReady.complete(node.queues());
        } else if (service instanceof EventHook hook) {
            stopHook = hook;
        }
        String[] current = {String.valueOf(properties)};
        services.add(current[0]);
        return fake(ServiceRegistration.class, (method, args) -> {
            String previous = current[0];
            if (method.equals("setProperties")) {
                current[0] = String.valueOf(args[0]);
                services.add(current[0]);
            }
            return services.remove(previous);
        });
    }

    private void openNode() {
        node = NGridNodes.start(Timeouts.config()
                .nodeId("node-1")
                .port(0)
                .dataDirectory(directory)
                .durability(Durability.OS)
                .build());
    }

    private void startNode() {
        openNode();
        grid.bindNode(node, Map.of(GridServices.OPERATION_TIMEOUT, Timeouts.HANG.toMillis()));
    }

    private List<String> refusals() {
        return services.stream()
                .map(String::valueOf)
                .filter(properties -> properties.contains("ngrid.refused"))
                .toList();
    }

    private void awaitRefusal(String... parts) {
        await().atMost(Timeouts.HANG)
                .untilAsserted(
                        () -> assertThat(refusals()).singleElement().asString().contains(parts));
    }

    private void awaitNoRefusal() {
        await().atMost(Timeouts.HANG).untilAsserted(() -> assertThat(refusals()).isEmpty());
    }

    /** Returns when a refresh that started after this call has ended. */
    private void awaitRefresh() {
        for (String name : List.of("first", "second")) {
            grid.queues().declare(file(QueueSettings.of(name, "string"), name + ".cfg"));
            await().atMost(Timeouts.HANG).until(() -> services.toString().contains("ngrid.queue=" + name));
        }
    }

    private void startWithTopic() {
        grid.topics().declare(file(TopicSettings.of("orders", "string"), "orders.cfg"));
        startNode();
        queuesWhenReady.join();
    }

    private void stopNode() {
        grid.unbindNode(node);
        node.close();
    }

    @AfterEach
    void stop() throws Exception {
        probes.forEach(Probe::unregister);
        listeners.deactivate();
        grid.deactivate();
        node.close();
    }

    private DistributedTopic<String> topic() {
        return node.topic("orders", Codecs.string());
    }

    private void publishFrom(String region) {
        topic().publish(region, OfferOptions.NONE.withHeader("region", region));
    }

    private static QueueSettings subscription(String name, String codec) {
        return QueueSettings.of(name, codec).with(DeliverySettings.UNSET.withTopic("orders"));
    }

    @Test
    void eachInstanceGetsEveryPublicationFromItsRegistrationAndAcrossARestart() throws Exception {
        startWithTopic();
        await().atMost(Timeouts.HANG).until(() -> !node.topics().isEmpty());
        List<Object> before = List.copyOf(services);
        List<Probe> both = List.of(new Probe(Map.of()), new Probe(Map.of()));
        topic().publish("first");
        grid.unbindNode(node);
        topic().publish("while unbound");
        node.close();
        startNode();
        topic().publish("last");

        for (Probe probe : both) {
            assertThat(List.of(probe.events.take(), probe.events.take(), probe.events.take()))
                    .containsExactly("first", "while unbound", "last");
        }
        assertThat(services).as("temporary queues are not services").isEqualTo(before);
        both.forEach(Probe::unregister);
        await().atMost(Timeouts.HANG).until(() -> topic().subscriptions().isEmpty());
        both.forEach(probe -> assertThat(probe.events).isEmpty());
    }

    @Test
    void slowListenerIsNotifiedOfDrops() throws Exception {
        startWithTopic();
        Probe probe = new Probe(Map.of("ngrid.capacity.bytes", "150"));
        topic().publish("slow");
        assertThat(probe.events.take()).isEqualTo("slow");

        topic().publish("a".repeat(100));
        topic().publish("b".repeat(100));

        assertThat(probe.events.take()).isEqualTo(MISSED);
        probe.gate.complete(true);
        assertThat(probe.events.take()).isEqualTo("b".repeat(100));
    }

    @Test
    void listenerThatLosesItsSubscriptionIsNotifiedOnceItHasAnother() throws Exception {
        startWithTopic();
        Probe probe = new Probe(Map.of());

        node.deleteQueue(topic().subscriptions().get(0).name(), true);

        assertThat(probe.events.take()).isEqualTo(MISSED);
        topic().publish("later");
        assertThat(probe.events.take()).isEqualTo("later");
    }

    @Test
    void listenerWaitsForItsTopicWithoutCreatingIt() throws Exception {
        startNode();
        queuesWhenReady.join();
        Probe temporary = new Probe(Map.of());
        Probe durable = new Probe(Map.of("ngrid.subscription", "billing"));
        assertThat(node.topics()).isEmpty();
        assertThat(node.queues()).isEmpty();

        node.createTopic(TopicSettings.of("orders", "string"));

        assertThat(temporary.events.take()).isEqualTo(MISSED);
        await().atMost(Timeouts.HANG).until(() -> topic().subscriptions().size() == 2);
        topic().publish("first");
        assertThat(temporary.events.take()).isEqualTo("first");
        assertThat(durable.events.take()).isEqualTo("first");
    }

    @Test
    void temporarySubscriptionIsReplacedOnlyIfItsOwnPropertiesChange() throws Exception {
        startWithTopic();
        Probe probe = new Probe(Map.of());
        List<QueueSettings> original = topic().subscriptions();

        probe.set("ngrid.concurrency", "2");
        publishFrom("us");
        assertThat(probe.events.take()).isEqualTo("us");
        assertThat(topic().subscriptions()).isEqualTo(original);

        probe.set("ngrid.filter", "region=eu");
        assertThat(probe.events.take()).isEqualTo(MISSED);
        publishFrom("us");
        publishFrom("eu");
        assertThat(probe.events.take()).isEqualTo("eu");
        assertThat(topic().subscriptions()).hasSize(1).isNotEqualTo(original);
    }

    @Test
    void durableSubscriptionOutlivesItsListenersAndKeepsTheLastFilter() throws Exception {
        startWithTopic();
        Probe first = new Probe(Map.of("ngrid.subscription", "billing", "ngrid.filter", "region=us"));
        Probe second = new Probe(Map.of("ngrid.subscription", "billing", "ngrid.filter", "region=eu"));
        second.unregister();
        stopNode();
        startNode();
        publishFrom("us");
        publishFrom("eu");
        assertThat(first.events.take()).isEqualTo("eu");
        first.unregister();

        topic().publish("kept", OfferOptions.NONE.withHeader("region", "eu"));
        Probe withoutFilter = new Probe(Map.of("ngrid.subscription", "billing"));

        assertThat(withoutFilter.events.take()).isEqualTo("kept");
        assertThat(topic().subscriptions()).singleElement().satisfies(queue -> {
            assertThat(queue.name()).isEqualTo("orders.billing");
            assertThat(queue.deliveries().filter()).isEqualTo(HeaderFilter.parse("region=eu"));
        });
    }

    @Test
    void registrationRecreatesADeletedSubscription() throws Exception {
        startWithTopic();
        new Probe(Map.of("ngrid.subscription", "billing")).unregister();
        node.deleteQueue("orders.billing", true);

        Probe again = new Probe(Map.of("ngrid.subscription", "billing"));
        topic().publish("first");

        assertThat(again.events.take()).isEqualTo("first");
    }

    @Test
    void declaredSubscriptionsExistWithTheirFilesSettingsBeforeTheClusterIsReady() {
        grid.topics().declare(file(TopicSettings.of("orders", "string"), "orders.cfg"));
        grid.queues().declare(file(QueueSettings.of("orders.billing", "string").withCapacity(7), "billing.cfg"));
        grid.queues().declare(file(subscription("audit", "string"), "audit.cfg"));
        new Probe(Map.of("ngrid.subscription", "billing"));

        startNode();

        assertThat(queuesWhenReady.join())
                .contains(
                        subscription("audit", "string"),
                        subscription("orders.billing", "string").withCapacity(7));
    }

    @Test
    void subscriptionFileWithAnotherCodecIsReportedUntilItIsCorrected() {
        startWithTopic();

        grid.queues().declare(file(subscription("audit", "bytes"), "audit.cfg"));
        await().atMost(Timeouts.HANG)
                .until(() -> services.toString()
                        .contains("audit.cfg: a topic and its subscriptions must have the same codec"));

        grid.queues().declare(file(subscription("audit", "string"), "audit.cfg"));
        await().atMost(Timeouts.HANG)
                .until(() -> topic().subscriptions().size() == 1
                        && !services.toString().contains("audit.cfg"));
    }

    @Test
    void invalidListenerIsReportedUntilItIsCorrectedOrUnregistered() {
        startWithTopic();
        Probe probe = new Probe(Map.of("ngrid.filter", "region"));
        awaitRefusal("listener ", "ngrid.filter = region is not allowed", "gets no elements");
        probe.set("ngrid.filter", "region=eu");
        assertThat(refusals()).isEmpty();
        probe.set("ngrid.filter", "region");
        awaitRefusal("previous settings");
        probe.set("ngrid.filter", "region=eu");
        assertThat(refusals()).isEmpty();

        Probe ofQueue = new Probe(Map.of("ngrid.queue", "mail", "ngrid.leas", "1s"));
        awaitRefusal("ngrid.leas");
        ofQueue.unregister();
        assertThat(refusals()).isEmpty();
    }

    @Test
    void unknownTopicIsReportedOnlyOnceTheClusterIsAvailable() {
        Probe probe = new Probe(Map.of());
        awaitRefresh();
        assertThat(refusals()).isEmpty();

        startNode();
        awaitRefusal("cannot subscribe to topic orders");
        node.createTopic(TopicSettings.of("orders", "string"));
        awaitNoRefusal();

        probe.set("ngrid.topic", "first");
        awaitRefusal("first is a queue");
        probe.unregister();
        assertThat(refusals()).isEmpty();
    }

    @Test
    void topicInPlaceOfAQueueIsReported() {
        startWithTopic();
        new Probe(Map.of("ngrid.queue", "orders"));
        awaitRefusal("orders is a topic", "ngrid.topic");

        node.createQueue(QueueSettings.of("orders", "string"));
        awaitNoRefusal();
    }

    @Test
    void deadLetterQueueIsNoSubscription() {
        startWithTopic();
        topic().subscribe("z", HeaderFilter.ALL);
        node.createQueue(QueueSettings.of("mail", "string").with(DeliverySettings.UNSET.withDeadLetters("orders.bad")));

        for (String name : List.of("z.dlq", "bad")) {
            Probe probe = new Probe(Map.of("ngrid.subscription", name));
            awaitRefusal("dead-letter queue");
            probe.unregister();
        }
        assertThat(((NodeAdmin) node).events())
                .noneMatch(event -> event.target().matches("orders.(bad|z.dlq)"));
    }

    @Test
    void listenerSaysHowToRestoreItsDeletedSubscription() throws Exception {
        startWithTopic();
        Probe probe = new Probe(Map.of("ngrid.subscription", "billing"));

        node.deleteQueue("orders.billing", true);
        awaitRefusal("ngrid:topic-subscribe orders billing");
        node.createQueue(QueueSettings.of("orders.billing", "bytes"));
        awaitRefusal("queue orders.billing has the codec bytes", "ngrid:queue-set --codec string");
        node.changeQueue(QueueSettings.of("orders.billing", "string"));
        awaitNoRefusal();

        topic().publish("again");
        assertThat(probe.events.take()).isEqualTo("again");
        assertThat(log.text()).doesNotContain("ngrid:queue-create");
    }

    @Test
    void listenerDoesNotSubscribeAUsedQueueAgain() throws Exception {
        startWithTopic();
        Probe probe = new Probe(Map.of("ngrid.subscription", "billing"));
        topic().publish("first");
        assertThat(probe.events.take()).isEqualTo("first");

        node.changeQueue(QueueSettings.of("orders.billing", "string"));

        awaitRefusal("Probe of bundle", "ngrid:queue-set --topic orders orders.billing");
        assertThat(topic().subscriptions()).isEmpty();
        node.changeQueue(subscription("orders.billing", "string"));
        awaitNoRefusal();
    }

    @Test
    void filterOfAListenerIsADeclaration() {
        startWithTopic();
        Probe probe = new Probe(Map.of("ngrid.subscription", "billing", "ngrid.filter", "region=eu"));
        probe.set("ngrid.filter", "region=us");
        assertThat(filter()).isEqualTo("region=us");
        probe.set("ngrid.filter", "region=eu");
        assertThat(filter()).as("after a rollback").isEqualTo("region=eu");
        probe.unregister();

        new Probe(Map.of("ngrid.subscription", "billing")).unregister();
        assertThat(filter()).as("after the deletion of the property").isEqualTo("all");

        new Probe(Map.of("ngrid.subscription", "billing", "ngrid.filter", "region=eu", "service.pid", "old"));
        assertThat(filter()).as("after the start of an old instance").isEqualTo("all");
    }

    private String filter() {
        node.catchUp();
        HeaderFilter filter =
                node.queueSettings("orders.billing").orElseThrow().deliveries().filter();
        return Objects.requireNonNullElse(filter, HeaderFilter.ALL).toString();
    }

    @Test
    void warnsOfARepeatedTopicName() {
        startWithTopic();
        node.createQueue(subscription("orders.orders.billing", "string"));

        new Probe(Map.of("ngrid.subscription", "orders.billing", "ngrid.filter", "region=eu"));

        assertThat(log.text()).contains("ngrid.subscription = billing");
    }

    @Test
    void temporarySubscriptionIsDeletedWhenTheFrameworkBeginsToStop() {
        startWithTopic();
        new Probe(Map.of());
        new Probe(Map.of("ngrid.subscription", "billing"));

        Bundle system = fake(Bundle.class, (method, args) -> 0L);
        stopHook.event(new BundleEvent(BundleEvent.STOPPING, system), List.of());

        await().atMost(Timeouts.HANG)
                .untilAsserted(() -> assertThat(topic().subscriptions())
                        .extracting(QueueSettings::name)
                        .containsExactly("orders.billing"));
    }

    @Test
    void restartedNodeCatchesUpBeforeASubscriptionIsProposed() throws Exception {
        openNode();
        node.createTopic(TopicSettings.of("orders", "string"));
        node.createQueue(subscription("orders.late", "string"));
        AtomicBoolean current = new AtomicBoolean();
        Class<?>[] types = {NGridNode.class, BundleAware.class};
        Object behind = Proxy.newProxyInstance(getClass().getClassLoader(), types, (self, method, args) -> {
            if (method.getName().equals("awaitCatalog")) {
                current.set(true);
            } else if (method.getName().equals("queues") && !current.get()) {
                return List.of();
            } else if (method.getName().equals("queueSettings") && args[0].equals("orders.late") && !current.get()) {
                return Optional.empty();
            }
            try {
                return method.invoke(node, args);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
        grid.queues().declare(file(subscription("orders.late", "string").withCapacity(50), "late.cfg"));
        Probe probe = new Probe(Map.of("ngrid.subscription", "late"));
        topic().publish("first");

        grid.bindNode((NGridNode) behind, Map.of());

        assertThat(probe.events.take()).isEqualTo("first");
        await().atMost(Timeouts.HANG)
                .until(() -> node.queueSettings("orders.late").orElseThrow().capacity() == 50);
        assertThat(log.text().lines().filter(line -> line.contains("orders.late") && line.contains("WARN")))
                .isEmpty();
        assertThat(((NodeAdmin) node).events()).allMatch(event -> event.succeeded());
    }

    /** A visit of an object reads the node's name for its service, and a listener's attempt asks whether the node can serve. */
    @Test
    void aDeclarationOrDeletionVisitsOnlyItsOwnObjects() throws Exception {
        openNode();
        node.createTopic(TopicSettings.of("orders", "string"));
        for (int i = 0; i < 200; i++) {
            node.createQueue(QueueSettings.of("stored-" + i, "string"));
            node.createMap(MapSettings.of("stored-" + i, "string", "string"));
        }
        Map<String, Integer> calls = new ConcurrentHashMap<>();
        Class<?>[] types = {NGridNode.class, BundleAware.class};
        Object counting = Proxy.newProxyInstance(getClass().getClassLoader(), types, (self, method, args) -> {
            calls.merge(method.getName(), 1, Integer::sum);
            try {
                return method.invoke(node, args);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
        ((BundleAware) node).awaitCatalog();
        grid.bindNode((NGridNode) counting, Map.of());
        for (int i = 0; i < 50; i++) {
            var _ = new Probe(Map.of("ngrid.subscription", "s" + i));
        }
        await().atMost(Timeouts.HANG).until(() -> topic().subscriptions().size() == 50);
        node.createQueue(QueueSettings.of("last", "string"));
        await().atMost(Timeouts.HANG).until(() -> isRegistered("ngrid.queue", "last"));
        calls.clear();

        for (int i = 0; i < 10; i++) {
            String name = "new-" + i;
            grid.queues().declare(file(QueueSettings.of(name, "string"), name + ".cfg"));
            grid.maps().declare(file(MapSettings.of(name, "string", "string"), name + ".cfg"));
            grid.topics().declare(file(TopicSettings.of(name, "string"), name + ".cfg"));
            node.deleteQueue("stored-" + i, true);
            String deleted = "stored-" + i;
            await().atMost(Timeouts.HANG)
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> isRegistered("ngrid.queue", name + ".dlq")
                            && grid.maps().object(name).clusterSettings() != null
                            && grid.topics().object(name).clusterSettings() != null
                            && !isRegistered("ngrid.queue", deleted));
        }

        assertThat(calls).doesNotContainKeys("queues", "topics", "maps");
        assertThat(calls.get("id")).isLessThan(200);
        assertThat(calls.get("canServe")).isLessThan(500);
    }

    private boolean isRegistered(String property, String name) {
        return services.stream()
                .map(String::valueOf)
                .anyMatch(text ->
                        text.contains(property + "=" + name + ",") || text.contains(property + "=" + name + "}"));
    }

    /** Services before 1.9 call {@code catchUp} in the same places, which throws on a node that lags. */
    @Test
    @Tag("hosts")
    void subscriptionsAreRetriedIfTheWaitForTheCatalogThrows() throws Exception {
        openNode();
        node.createTopic(TopicSettings.of("orders", "string"));
        Set<String> callers = ConcurrentHashMap.newKeySet();
        Class<?>[] types = {NGridNode.class, BundleAware.class};
        Object lagging = Proxy.newProxyInstance(getClass().getClassLoader(), types, (self, method, args) -> {
            if (method.getName().equals("awaitCatalog") && callers.add(callerOfCurrentNode())) {
                throw new OverloadedException("not executed: this node lags");
            }
            try {
                return method.invoke(node, args);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
        grid.queues().declare(file(subscription("orders.filed", "string"), "filed.cfg"));
        Probe probe = new Probe(Map.of("ngrid.subscription", "billing"));

        grid.bindNode((NGridNode) lagging, Map.of());

        await().until(() -> topic().subscriptions().size() == 2);
        topic().publish("first");
        assertThat(probe.events.take()).isEqualTo("first");
        assertThat(callers)
                .containsExactlyInAnyOrder(
                        GridObjects.class.getName(),
                        TopicConsumer.class.getName(),
                        ListenerSubscription.class.getName());
    }

    private static String callerOfCurrentNode() {
        List<String> stack = StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName).toList());
        return stack.get(stack.indexOf(CurrentNode.class.getName()) + 1);
    }

    @Test
    void queueFileWithoutACodecInheritsThatOfItsTopic() {
        startNode();
        Map<String, String> file = Map.of("name", "orders.audit", "topic", "orders", "capacity", "3");
        ObjectFiles<QueueSettings> files = GridFiles.queues(context, grid);
        files.update(Map.of("audit", file));
        files.close();
        awaitRefusal("topic orders does not exist", "codec");
        assertThat(node.queues()).isEmpty();

        List<String> classes = List.of("com.acme.Order");
        node.createTopic(TopicSettings.of("orders", "kryo").withClasses(classes));

        await().atMost(Timeouts.HANG)
                .untilAsserted(() -> assertThat(node.queues())
                        .contains(subscription("orders.audit", "kryo")
                                .withClasses(classes)
                                .withCapacity(3)));
        awaitNoRefusal();
    }

    @Test
    void clusterIsNotReadyBeforeTheRegisteredListenersAreKnown() throws Exception {
        listeners.deactivate();
        openNode();
        node.createTopic(TopicSettings.of("orders", "string"));
        await().atMost(Timeouts.HANG).until(node::canServe);
        grid.bindNode(node, Map.of(GridServices.OPERATION_TIMEOUT, Timeouts.HANG.toMillis()));
        awaitRefresh();
        assertThat(queuesWhenReady).isNotDone();

        listeners = new QueueListeners(context, grid);

        assertThat(queuesWhenReady).succeedsWithin(Timeouts.HANG);
    }

    @Test
    void fileOfADeletedSubscriptionSaysHowToRestoreIt() {
        startWithTopic();
        node.createQueue(subscription("audit", "string"));
        node.deleteQueue("audit", true);

        grid.queues().declare(file(subscription("audit", "string"), "audit.cfg"));

        awaitRefusal("ngrid:queue-create --topic orders --codec string audit");
    }
}
