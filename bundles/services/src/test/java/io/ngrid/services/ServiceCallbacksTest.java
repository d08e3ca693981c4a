package io.ngrid.services;

import static io.ngrid.services.TestFiles.file;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.MapEventListener;
import io.ngrid.api.MapListener;
import io.ngrid.api.MapSettings;
import io.ngrid.api.MapSubscription;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueSettings;
import io.ngrid.testkit.Timeouts;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.BundleListener;

/** Tests application callbacks across restarts of nodes and bundles. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@SuppressWarnings("unchecked")
class ServiceCallbacksTest {
    private static final Duration LONG = Timeouts.HANG;

    @TempDir
    Path directory;

    private final CurrentNode nodes = new CurrentNode();
    private final ClientBundle client = new ClientBundle("consumer", getClass().getClassLoader());
    private final GridServiceFactory maps = factory(ObjectKind.MAP, MapSettings.of("m", "string", "string"));
    private final DistributedMap<String, String> map = (DistributedMap<String, String>) maps.serviceFor(client);
    private final CompletableFuture<Boolean> gate = new CompletableFuture<>();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final MapListener<String, String> listener = new MapListener<>() {
        @Override
        public void onPut(String key, String value, long index) {
            boolean hangs = value.equals("hang") && !gate.isDone();
            events.add(key);
            if (hangs) {
                gate.join();
                events.add("returned");
            }
        }

        @Override
        public void onClear(long index) {
            events.add("clear");
        }
    };

    private <S> GridServiceFactory factory(ObjectKind<S> kind, S settings) {
        GridObject<S> object = new GridObject<>(kind, kind.name(settings));
        object.declare(file(settings, "test.cfg"));
        return new GridServiceFactory(object, nodes);
    }

    private static <T> T implement(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private void expect(String... expected) throws InterruptedException {
        for (String event : expected) {
            assertThat(events.take()).isEqualTo(event);
        }
    }

    @AfterEach
    void close() {
        gate.complete(true);
        nodes.close();
    }

    @Test
    void restartDuringReplayLosesNothingAndCallsDoNotOverlap() throws Exception {
        try (SingleNodeFixture first = new SingleNodeFixture(directory)) {
            nodes.bind(first.node(), LONG);
            map.putAll(Map.of("a", "hang", "b", "1"));
            map.addListener(listener, 0);
            expect("a");
        }
        try (SingleNodeFixture second = new SingleNodeFixture(directory)) {
            nodes.bind(second.node(), LONG);
            map.put("c", "1");
            gate.complete(true);
            expect("returned", "clear", "a", "b", "c");
        }
    }

    @Test
    void resetsListenerWhenNextNodeBelongsToAnotherCluster() throws Exception {
        try (SingleNodeFixture first = new SingleNodeFixture(directory.resolve("1"));
                SingleNodeFixture second = new SingleNodeFixture(directory.resolve("2"))) {
            nodes.bind(first.node(), LONG);
            MapSubscription subscription = map.addListener(listener);
            second.map("m").put("early", "1");
            for (int i = 0; i < subscription.index(); i++) {
                second.map("m").put("late", "1");
            }
            nodes.bind(second.node(), LONG);
            expect("clear", "early", "late");
        }
    }

    @Test
    void releasingAServiceClosesItsListenersAndWorkers() throws Exception {
        try (SingleNodeFixture node = new SingleNodeFixture(directory)) {
            nodes.bind(node.node(), LONG);
            MapSubscription subscription = map.addListener(listener);
            maps.ungetService(null, null, map);
            map.put("a", "1");
            assertThat(subscription.awaitTermination(LONG)).isTrue();
            assertThat(events).isEmpty();
            assertThatIllegalStateException().isThrownBy(() -> map.addListener(listener));

            GridServiceFactory queues = factory(ObjectKind.QUEUE, QueueSettings.of("q", "string"));
            DistributedQueue<String> queue = (DistributedQueue<String>) queues.serviceFor(client);
            CompletableFuture<Thread> worker = new CompletableFuture<>();
            QueueConsumer.start(queue, ConsumerSettings.DEFAULT, element -> worker.complete(Thread.currentThread()));
            queue.add("first");
            Thread thread = worker.get();
            queues.ungetService(null, null, queue);
            thread.join();
            queue.add("second");
            assertThat(queue.poll()).isEqualTo("second");
        }
    }

    @Test
    void listenersOfDeletedMapRunUntilTheirBundleStops() throws Exception {
        List<BundleListener> observers = new ArrayList<>();
        BundleContext context =
                implement(BundleContext.class, (proxy, method, args) -> observers.add((BundleListener) args[0]));
        Bundle bundle = implement(Bundle.class, (proxy, method, args) -> switch (method.getName()) {
            case "getBundleContext" -> context;
            case "getState" -> Bundle.ACTIVE;
            default -> proxy == args[0];
        });
        try (SingleNodeFixture node = new SingleNodeFixture(directory)) {
            nodes.bind(node.node(), LONG);
            MapSubscription subscription = map.addListener(listener);
            map.put("a", "hang");
            node.node().deleteMap("m", true);
            new GridServiceFactory(new GridObject<>(ObjectKind.MAP, "m"), nodes).ungetService(bundle, null, map);
            expect("a");
            gate.complete(true);
            expect("returned", "clear");
            observers.get(0).bundleChanged(new BundleEvent(BundleEvent.STOPPING, bundle));
            assertThat(subscription.awaitTermination(LONG)).isTrue();
        }
    }

    private CompletableFuture<?> defer(Duration timeout, AsyncCall.Body body, Runnable completion) {
        AsyncCall call = new AsyncCall(nodes, body, timeout.toNanos());
        CompletableFuture<?> completed = call.result().whenComplete((result, error) -> completion.run());
        nodes.submit(call, null);
        return completed;
    }

    @Test
    void hungCallbackDelaysNeitherTimeoutsNorShutdown() {
        var hungAtTimeout = defer(Duration.ofSeconds(1), node -> gate, gate::join);
        var hungAtStop = defer(LONG, node -> gate, gate::join);
        var expiring = defer(Duration.ofSeconds(1), node -> gate, () -> {});
        assertThat(expiring).failsWithin(LONG).withThrowableThat().withCauseInstanceOf(NodeClosedException.class);
        nodes.close();
        assertThat(List.of(hungAtTimeout, hungAtStop)).noneMatch(CompletableFuture::isDone);
    }

    @Test
    void deferredCallThatHangsInCodecDoesNotBlockOthers() {
        var hung = defer(LONG, node -> CompletableFuture.completedFuture(gate.join()), () -> {});
        var next = defer(LONG, node -> CompletableFuture.completedFuture(true), () -> {});
        nodes.bind(new FakeNode((method, args) -> true), Duration.ofMillis(1));
        assertThat(next).succeedsWithin(LONG);
        assertThat(hung).isNotDone();
    }

    @Test
    void listenerWithoutOnClearKeepsItsKeysAcrossNodes() throws Exception {
        MapEventListener<String, String> lambda =
                event -> events.add((event.value() == null ? "-" : "+") + event.key());
        try (SingleNodeFixture first = new SingleNodeFixture(directory.resolve("1"));
                SingleNodeFixture second = new SingleNodeFixture(directory.resolve("2"))) {
            nodes.bind(first.node(), LONG);
            map.addListener(lambda);
            map.put("a", "1");
            expect("+a");
            second.node().map("m", Codecs.string(), Codecs.string()).put("b", "1");

            nodes.bind(second.node(), LONG);

            expect("-a", "+b");
        }
    }
}
