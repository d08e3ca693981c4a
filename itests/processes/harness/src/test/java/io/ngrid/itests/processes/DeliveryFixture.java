package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OperationId;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.view.NodeStatus;
import java.time.Duration;
import java.util.List;

/**
 * The data of the fixtures since {@link Release#LEVEL_5}: every setting and every element state of that level. It is written twice, before and after the
 * checkpoint, with a different name prefix each time. The text of an element names its state.
 */
final class DeliveryFixture {
    static final String CHECKPOINT = "checkpoint";
    static final String TAIL = "tail";
    static final List<String> PREFIXES = List.of(CHECKPOINT, TAIL);

    /** The name suffix of Kryo queues and maps that use {@link Wares#ALL} without a recorded class list. */
    static final String UNLISTED = "-unlisted";

    static final long LAST_OPERATION = 7;

    // Long enough not to end during a test, and all different, so that a mix-up shows.
    static final Duration RETRY_WAIT = Duration.ofDays(1);
    static final Duration DELAY = Duration.ofDays(2);
    static final Duration ELEMENT_TTL = Duration.ofDays(3);
    static final Duration MAP_TTL = Duration.ofDays(4);
    static final Duration ENTRY_TTL = Duration.ofDays(5);

    private static final Duration SHORT_TTL = Duration.ofSeconds(3);

    private final NGridNode node;
    private final String prefix;

    DeliveryFixture(NGridNode node, String prefix) {
        this.node = node;
        this.prefix = prefix;
    }

    void write() throws InterruptedException {
        expiryDuringRetry();
        elementStates();
        queueSettings();
        maps();
        producers();
        deletedNames();
        kryo();
    }

    /** Up to level 5 the element is dropped, and replaying those entries must not make it a dead letter. */
    private void expiryDuringRetry() throws InterruptedException {
        DistributedQueue<String> queue = queue("-expired", DeliverySettings.UNSET.withElementTtl(SHORT_TTL));
        deliver(queue, "expired during its retry wait").nack(SHORT_TTL, "failed once");
        assertThat(counts(queue).delayed()).as("waiting for a retry").isOne();
        queue.add("expired while ready");
        await().atMost(PlainCluster.LONG)
                .until(() -> counts(queue).delayed() == 0 && counts(queue).expired() > 0 && queue.isEmpty());
    }

    private void elementStates() throws InterruptedException {
        DistributedQueue<String> queue =
                queue("-orders", DeliverySettings.UNSET.withMaxDeliveries(3).withElementTtl(ELEMENT_TTL));
        deliver(queue, "acknowledged").ack();
        deliver(queue, "redriven").reject("rejected by mistake");
        deliver(queue, "rejected").reject("no \"Größe\" in the order");
        deliver(queue, "out of attempts").nack();
        receive(queue).nack();
        receive(queue).nack(Duration.ZERO, "third failure");
        deliver(queue, "in flight").nack();
        receive(queue).extend(Delivery.MAX_LEASE);
        deliver(queue, "waiting for a retry").nack(RETRY_WAIT, "failed once");
        queue.offerDelayed("delayed", DELAY);
        Delivery<String> released = deliver(queue, "released");
        deliver(queue, "retried").nack();
        released.release();
        queue.add("ready");
        queue.redrive(1);

        queue("-delayed", DeliverySettings.UNSET).offerDelayed("delayed", DELAY);
    }

    private void queueSettings() throws InterruptedException {
        DistributedQueue<String> strict = node.queue(
                new QueueSettings(
                        prefix + "-strict",
                        "string",
                        List.of(),
                        10,
                        FullPolicy.REJECT,
                        DeliverySettings.UNSET
                                .withMaxDeliveries(0)
                                .withCapacityBytes(1_000L)
                                .withStrict(true)
                                .withDeadLetters(prefix + "-failed")),
                Codecs.string());
        deliver(strict, "rejected").reject("for the named dead-letter queue");
        deliver(strict, "waiting for a retry").nack(RETRY_WAIT);
        strict.add("blocked by the retry");

        String name = prefix + "-newest";

        node.createQueue(QueueSettings.of(name, "bytes"));
        node.changeQueue(new QueueSettings(
                name,
                "bytes",
                List.of(),
                3,
                FullPolicy.DROP_OLDEST,
                DeliverySettings.UNSET.withStrict(false).withElementTtl(ELEMENT_TTL)));
        for (byte i = 1; i <= 5; i++) {
            node.queue(name, Codecs.bytes()).add(new byte[] {i, 0, -1});
        }
    }

    private void maps() {
        DistributedMap<String, String> sessions = node.map(
                MapSettings.of(prefix + "-sessions", "string", "string").withTtl(MAP_TTL),
                Codecs.string(),
                Codecs.string());
        sessions.put("expired", "gone", Duration.ofSeconds(1));
        sessions.put("map TTL", "default");
        sessions.put("entry TTL", "explicit", ENTRY_TTL);
        await().atMost(PlainCluster.LONG).until(() -> !sessions.containsKey("expired"));

        prices().put("no TTL", "first");
        prices().replaceIfVersion("no TTL", prices().getVersioned("no TTL").version(), "second");
        prices().put("entry TTL", "explicit", ENTRY_TTL);
        prices().put("removed", "gone");
        prices().remove("removed");
    }

    /** Three producers, whose last results are true, false and that of an atomic step. */
    private void producers() throws InterruptedException {
        DistributedQueue<String> queue = node.queue(
                new QueueSettings(prefix + "-produced", "string", List.of(), 2, FullPolicy.REJECT), Codecs.string());
        node.atomically(
                new OperationId(prefix + "-atomic", LAST_OPERATION),
                List.of(
                        deliver(queue, "acknowledged").acking(),
                        queue.offering("atomic"),
                        prices().expecting("atomic", 0),
                        prices().putting("atomic", "done")));
        queue.offer("accepted", new OperationId(prefix + "-accepted", LAST_OPERATION));
        queue.offer("refused", new OperationId(prefix + "-refused", LAST_OPERATION));
    }

    private void deletedNames() {
        for (String name : List.of(prefix + "-deleted", prefix + "-recreated")) {
            node.queue(name, Codecs.bytes()).add(new byte[1]);
            node.deleteQueue(name, true);
            node.map(name, Codecs.bytes(), Codecs.bytes()).put(new byte[1], new byte[1]);
            node.deleteMap(name, true);
        }
        node.createQueue(QueueSettings.of(prefix + "-recreated", "string"));
        node.createMap(MapSettings.of(prefix + "-recreated", "string", "bytes"));
        queue("-recreated", DeliverySettings.UNSET).add("ready");
    }

    private void kryo() {
        Codec<Object> codec = Format1Fixture.kryo(Wares.ALL);
        List<String> classes = Format1Fixture.names(Wares.ALL);
        String listed = prefix + "-listed";
        DistributedQueue<Object> queue =
                node.queue(QueueSettings.of(listed, "kryo").withClasses(classes), codec);
        queue.addAll(Wares.later());
        node.queue(prefix + UNLISTED, codec).addAll(Wares.later());
        DistributedMap<Object, Object> map =
                node.map(new MapSettings(listed, "kryo", classes, "kryo", classes), codec, codec);
        map.put(Wares.Colour.RED, Wares.later().get(0));
        node.map(prefix + UNLISTED, codec, codec)
                .put(Wares.Colour.RED, Wares.later().get(0));
        if (prefix.equals(CHECKPOINT)) { // one copy of every type is enough
            queue.addAll(Wares.first());
            Wares.keys().forEach(key -> map.put(key, Wares.Colour.GREEN));
        }
    }

    private DistributedMap<String, String> prices() {
        return node.map(prefix + "-prices", Codecs.string(), Codecs.string());
    }

    private DistributedQueue<String> queue(String suffix, DeliverySettings settings) {
        return node.queue(QueueSettings.of(prefix + suffix, "string").with(settings), Codecs.string());
    }

    private NodeStatus.DeliveryView counts(DistributedQueue<?> queue) {
        return ClusterDump.view(NodeAccess.of(node).statusNow(), queue.name()).deliveries();
    }

    /** Offers an element to a queue that has no ready element, and receives it. */
    private static Delivery<String> deliver(DistributedQueue<String> queue, String element)
            throws InterruptedException {
        queue.add(element);
        Delivery<String> delivery = receive(queue);
        assertThat(delivery.element()).isEqualTo(element);
        return delivery;
    }

    private static Delivery<String> receive(DistributedQueue<String> queue) throws InterruptedException {
        return queue.receive(Duration.ZERO, Delivery.MAX_LEASE).orElseThrow();
    }
}
