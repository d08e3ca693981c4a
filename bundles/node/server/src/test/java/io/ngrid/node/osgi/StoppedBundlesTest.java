package io.ngrid.node.osgi;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.MapListener;
import io.ngrid.api.NGridListener;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.node.NGridNodes;
import io.ngrid.node.client.ListenerHost;
import io.ngrid.testkit.Timeouts;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.BundleReference;

class StoppedBundlesTest {
    private static final class BundleLoader extends ClassLoader implements BundleReference {
        private final Bundle bundle = implement(Bundle.class, (proxy, method, args) -> switch (method.getName()) {
            case "getSymbolicName" -> "application";
            case "getBundleId" -> 1L;
            default -> proxy == args[0];
        });

        BundleLoader() {
            super(StoppedBundlesTest.class.getClassLoader());
        }

        @Override
        public Bundle getBundle() {
            return bundle;
        }

        <T> T implement(Class<T> type, InvocationHandler handler) {
            return type.cast(Proxy.newProxyInstance(this, new Class<?>[] {type}, handler));
        }

        <T> T listener(Class<T> type, CompletableFuture<Thread> calledOn) {
            return implement(type, (proxy, method, args) -> calledOn.complete(Thread.currentThread()));
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void closesOnlyListenersOfStoppedBundle(@TempDir Path directory) throws Exception {
        BundleLoader stopping = new BundleLoader();
        BundleLoader other = new BundleLoader();

        try (NGridNode node = NGridNodes.start(
                Timeouts.config().port(0).dataDirectory(directory).build())) {

            var map = node.map("m", Codecs.string(), Codecs.string());
            CompletableFuture<Thread> nodeListenerThread = new CompletableFuture<>();
            CompletableFuture<Thread> mapListenerThread = new CompletableFuture<>();
            CompletableFuture<Thread> survivor = new CompletableFuture<>();
            node.addListener(stopping.listener(NGridListener.class, nodeListenerThread));
            map.addListener(stopping.listener(MapListener.class, mapListenerThread));
            var queue = node.queue("q", Codecs.string());
            CompletableFuture<Thread> workerThread = new CompletableFuture<>();
            QueueConsumer.start(queue, ConsumerSettings.DEFAULT, stopping.listener(QueueListener.class, workerThread));
            queue.offer("job");
            map.put("a", "1");
            CompletableFuture.allOf(nodeListenerThread, mapListenerThread, workerThread)
                    .get();
            map.addListener(other.listener(MapListener.class, survivor));

            new StoppedBundles((ListenerHost) node)
                    .bundleChanged(new BundleEvent(BundleEvent.STOPPED, stopping.getBundle()));

            assertThat(workerThread.get().isAlive()).isFalse();
            nodeListenerThread.get().join();
            mapListenerThread.get().join();
            map.put("a", "2");
            assertThat(survivor.get().getContextClassLoader()).isSameAs(other);
        }
    }
}
