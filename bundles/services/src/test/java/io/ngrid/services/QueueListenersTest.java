package io.ngrid.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Durability;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueListener;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.FeatureLevel;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Dictionary;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.wiring.BundleWiring;

/** Registers and unregisters listener services against a real node. */
class QueueListenersTest {
    @TempDir
    Path directory;

    private final List<String> received = Collections.synchronizedList(new ArrayList<>());
    private final CompletableFuture<Boolean> gate = new CompletableFuture<>();
    private final QueueListener<Object> listener = element -> {
        received.add("" + element);
        if (element.equals("slow")) {
            gate.get();
        }
    };
    private NGridNode node;
    private GridServices grid;
    private QueueListeners listeners;

    @BeforeEach
    void start() throws Exception {
        node = NGridNodes.start(NGridConfig.builder()
                .nodeId("node-1")
                .port(0)
                .dataDirectory(directory)
                .durability(Durability.OS)
                .build());
        await().forever().until(() -> node.featureLevel() == FeatureLevel.LATEST);
        BundleContext context = fake(BundleContext.class, (method, args) -> switch (method) {
            case "getService" -> listener;
            case "registerService" -> fake(ServiceRegistration.class, (name, values) -> null);
            case "ungetService" -> true;
            default -> null;
        });
        grid = new GridServices(context);
        grid.bindNode(node, Map.of());
        listeners = new QueueListeners(context, grid);
    }

    @AfterEach
    void stop() throws Exception {
        listeners.deactivate();
        grid.deactivate();
        node.close();
    }

    @SuppressWarnings("unchecked")
    static <T> T fake(Class<?> type, FakeNode.Answers answers) {
        return (T) Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
            return switch (method.getName()) {
                case "hashCode" -> System.identityHashCode(proxy);
                case "equals" -> proxy == args[0];
                default -> answers.answer(method.getName(), args);
            };
        });
    }

    static ServiceReference<QueueListener<Object>> reference(Dictionary<String, Object> properties) {
        Bundle bundle = fake(Bundle.class, (method, args) -> switch (method) {
            case "getSymbolicName" -> "com.acme.shop";
            case "getBundleId" -> 12L;
            case "adapt" -> fake(BundleWiring.class, (name, values) -> QueueListenersTest.class.getClassLoader());
            default -> null;
        });
        return fake(ServiceReference.class, (method, args) -> method.equals("getBundle") ? bundle : properties);
    }

    private DistributedQueue<String> queue(String name) {
        return node.queue(name, Codecs.string());
    }

    @Test
    void listenerReceivesElementsUntilUnregistered() {
        Dictionary<String, Object> properties = new Hashtable<>(Map.of("ngrid.queue", "orders"));
        ServiceReference<QueueListener<Object>> reference = reference(properties);
        QueueListeners.Running running = listeners.addingService(reference);
        queue("orders").offer("a"); // creates the queue
        await().forever().until(() -> received.equals(List.of("a")));

        properties.put("ngrid.queue", "others");
        listeners.modifiedService(reference, running);
        queue("others").offer("b");
        await().forever().until(() -> received.equals(List.of("a", "b")));

        listeners.removedService(reference, running);
        queue("others").offer("c");
        assertThat(queue("others")).containsExactly("c");
        assertThat(queue("orders")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ngrid.lease, soon", "ngrid.batch.max, 100", "ngrid.batch.wait, 1s"})
    void invalidListenerReceivesNothingUntilCorrected(String key, String value) {
        Dictionary<String, Object> properties = new Hashtable<>(Map.of("ngrid.queue", "orders", key, value));
        ServiceReference<QueueListener<Object>> reference = reference(properties);
        QueueListeners.Running running = listeners.addingService(reference);
        queue("orders").offer("a");
        assertThat(queue("orders")).containsExactly("a");

        properties.remove(key);
        listeners.modifiedService(reference, running);
        await().forever().until(() -> received.equals(List.of("a")));
        listeners.removedService(reference, running);
    }

    @Test
    void listenerAddedWhileDrainingWaitsForNextNode() {
        grid.updatedNode(node, Map.of(GridServices.DRAINING, true));
        queue("late").offer("a");
        listeners.addingService(reference(FrameworkUtil.asDictionary(Map.of("ngrid.queue", "late"))));
        await().forever()
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                                .filter(thread -> thread.getName().startsWith("ngrid-consumer-late-"))
                                .filter(thread -> thread.getState() == Thread.State.WAITING)
                                .count()
                        == 2); // the worker and the receiver
        assertThat(queue("late")).containsExactly("a");

        grid.unbindNode(node);
        grid.bindNode(node, Map.of());
        await().forever().until(() -> received.equals(List.of("a")));
    }

    @Test
    @Tag("hosts")
    void slowListenerBlocksNeitherNodeStopNorUnregistration() {
        grid.unbindNode(node);
        grid.bindNode(
                node, Map.of(GridServices.OPERATION_TIMEOUT, Duration.ofHours(1).toMillis()));
        var reference = reference(FrameworkUtil.asDictionary(Map.of("ngrid.queue", "orders")));
        QueueListeners.Running running = listeners.addingService(reference);
        queue("orders").offer("slow");
        await().forever().until(() -> received.equals(List.of("slow")));

        grid.unbindNode(node);
        gate.complete(true); // its acknowledgement now waits for a node
        listeners.removedService(reference, running);
        assertThat(queue("orders")).as("the element is still in flight").isEmpty();
    }

    @Test
    void modificationAfterRemovalStartsNoConsumer() {
        ServiceReference<QueueListener<Object>> reference =
                reference(FrameworkUtil.asDictionary(Map.of("ngrid.queue", "raced")));
        QueueListeners.Running running = listeners.addingService(reference);
        listeners.removedService(reference, running);
        listeners.modifiedService(reference, running);
        await().forever()
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().startsWith("ngrid-consumer-raced-")));
    }
}
