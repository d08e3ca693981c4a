package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.PlainCluster.LONG;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Expiry;
import io.ngrid.api.HeldEntry;
import io.ngrid.api.HeldLock;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.gateway.GatewayDelivery;
import io.ngrid.spi.gateway.GatewayHost;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.gateway.Settlement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** The data that feature level 12 adds, except for the {@link ScheduleFixture}, and its probe. It is also written twice. */
final class CoordinationFixture {
    static final Duration HOLD_LEASE = Duration.ofHours(1);
    static final Duration COUNTER_TTL = Duration.ofDays(6);
    static final Duration TOUCH_TTL = Duration.ofDays(7);

    private final NGridNode node;
    private final GatewayNode gateway;
    private final String prefix;

    CoordinationFixture(NGridNode node, String prefix) {
        this.node = node;
        this.gateway = ((GatewayHost) node).gateway();
        this.prefix = prefix;
    }

    /** No call shows the queue of a lock, so {@link Level12IT} checks that the waiter has joined it. */
    void write() throws InterruptedException {
        assertThat(lock("-awaited").tryAcquire()).isPresent();
        Future<HeldLock> waiting = acquireInBackground(lock("-awaited"));
        HeldLock first = lock("-passed").tryAcquire().orElseThrow();
        Future<HeldLock> second = acquireInBackground(lock("-passed"));
        counters();
        heldEntries();
        limitedDeadLetters();
        expiredLeases();
        first.close();
        assertThat(second).succeedsWithin(LONG);
        assertThat(waiting).isNotDone();
    }

    List<String> probe() throws InterruptedException {
        List<String> lines = new ArrayList<>();
        DistributedMap<String, String> counters = map("-counters");
        for (String key : List.of("sum", "negative", "highest", "expiring")) {
            lines.add("decremented " + counters.name() + " " + key + " " + counters.addAndGet(key, -1));
        }
        String limited = prefix + "-limited";
        DeliverySettings settings =
                gateway.origin(limited + ".dlq").orElseThrow().deliveries();
        reject(node.queue(limited, Codecs.string()), "probe");
        lines.add("limited " + limited + " " + new TreeMap<>(settings.options()) + " "
                + node.queue(limited + ".dlq", Codecs.string()).browse(0, 10));
        for (String name : List.of(prefix + "-excused", prefix + "-unexcused")) {
            Delivery<byte[]> next = receive(gateway.queue(name, Codecs.bytes()), Delivery.MAX_LEASE);
            lines.add("losses " + name + " " + ((GatewayDelivery) next).lostDeliveries());
            next.ack();
        }
        return lines;
    }

    private void counters() {
        DistributedMap<String, String> map = map("-counters");
        map.addAndGet("sum", 40);
        node.atomically(map.adding("sum", 2), map.adding("negative", -7));
        map.addAndGet("expiring", 1, Expiry.after(COUNTER_TTL));
        map.addAndGet("expiring", 1, Expiry.keepOrAfter(TOUCH_TTL));
        map.addAndGet("highest", Long.MAX_VALUE);
        assertThatThrownBy(() -> node.atomically(map.adding("sum", 1), map.adding("highest", 1)))
                .isInstanceOf(ArithmeticException.class);
        map.put("touched", "007");
        assertThatThrownBy(() -> map.addAndGet("touched", 1)).isInstanceOf(ArithmeticException.class);
        long version = map.getVersioned("touched").version();
        assertThat(map.touch("touched", TOUCH_TTL)).isTrue();
        assertThat(map.touch("absent", TOUCH_TTL)).isFalse();
        assertThat(node.atomically(map.expecting("touched", version)).status())
                .isNotEqualTo(node.atomically(map.expecting("touched", 0)).status());
    }

    /** Two of the entries are never closed: their process is killed. */
    private void heldEntries() {
        DistributedMap<String, String> map = map("-members");
        map.hold("held", "first", HOLD_LEASE);
        assertThat(map.hold("updated", "first", HOLD_LEASE).update("second")).isTrue();
        map.hold("closed", "first", HOLD_LEASE).close();
        try (HeldEntry<String> lost = map.hold("replaced", "first", HOLD_LEASE)) {
            map.put("replaced", "of another writer");
            assertThat(lost.update("second")).isFalse();
        }
    }

    private void limitedDeadLetters() throws InterruptedException {
        DeliverySettings settings =
                DeliverySettings.UNSET.withOption("dead.letters.max", "2").withOption("redelivery.delay.first", "3s");
        DistributedQueue<String> queue =
                node.queue(QueueSettings.of(prefix + "-limited", "string").with(settings), Codecs.string());
        for (String element : List.of("dropped", "older", "newer")) {
            reject(queue, element);
        }
    }

    /** The settlement of a stale delivery excuses its expiry [Q45]. */
    private void expiredLeases() throws InterruptedException {
        loseAndExpire(prefix + "-unexcused");
        String name = prefix + "-excused";
        assertThat(settle(name, loseAndExpire(name), Settlement.Kind.RELEASE)).isFalse();
    }

    private Delivery<byte[]> loseAndExpire(String name) throws InterruptedException {
        DistributedQueue<byte[]> queue = gateway.queue(QueueSettings.of(name, "bytes"), Codecs.bytes());
        queue.add("lost".getBytes(UTF_8));
        for (int i = 0; i < GatewayDelivery.SUSPECT_LOSSES - 1; i++) {
            assertThat(settle(name, receive(queue, Delivery.MAX_LEASE), Settlement.Kind.LOSE))
                    .isTrue();
        }
        Delivery<byte[]> expiring = receive(queue, Duration.ofSeconds(1));
        await().atMost(LONG).until(() -> !queue.isEmpty());
        return expiring;
    }

    private boolean settle(String queue, Delivery<byte[]> delivery, Settlement.Kind kind) {
        List<Settlement> settlements = List.of(new Settlement(delivery, kind, Duration.ZERO, ""));
        return gateway.settle(queue, settlements, false).join().get(0).applied();
    }

    private DistributedMap<String, String> map(String suffix) {
        return node.map(MapSettings.of(prefix + suffix, "string", "string"), Codecs.string(), Codecs.string());
    }

    private DistributedLock lock(String suffix) {
        return node.lock(prefix + suffix, DistributedLock.MAX_LEASE);
    }

    private static Future<HeldLock> acquireInBackground(DistributedLock lock) {
        FutureTask<HeldLock> acquisition = new FutureTask<>(lock::acquire);
        Thread waiter = new Thread(acquisition, "waiter");
        waiter.setDaemon(true);
        waiter.start();
        return acquisition;
    }

    private static void reject(DistributedQueue<String> queue, String element) throws InterruptedException {
        queue.add(element);
        receive(queue, Delivery.MAX_LEASE).reject(element);
    }

    private static <E> Delivery<E> receive(DistributedQueue<E> queue, Duration lease) throws InterruptedException {
        return queue.receive(LONG, lease).orElseThrow();
    }
}
