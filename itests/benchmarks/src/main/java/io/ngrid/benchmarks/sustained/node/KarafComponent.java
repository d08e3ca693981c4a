package io.ngrid.benchmarks.sustained.node;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.QueueListener;
import io.ngrid.benchmarks.cluster.CommandLoop;
import io.ngrid.spi.view.NodeView;
import java.util.Map;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;

/** The application in Karaf. Its queue is injected, and its workers are {@link QueueListener} services. */
public final class KarafComponent {
    /** Called by Declarative Services. Executes commands until the container's input closes, and then stops it. */
    public KarafComponent(BundleContext context, DistributedQueue<byte[]> queue, NodeView node) {
        Endpoint endpoint =
                new NGridEndpoint(queue, (settings, listener) -> register(context, queue, settings, listener));
        Commands commands = new Commands(name -> endpoint, new NodeMonitor(node));
        new Thread(() -> run(commands), "bench").start();
    }

    private static AutoCloseable register(
            BundleContext context, DistributedQueue<?> queue, ConsumerSettings settings, QueueListener<?> listener) {
        Map<String, Object> properties = Map.of("ngrid.queue", queue.name(), "ngrid.prefetch", settings.prefetch());
        return context.registerService(QueueListener.class.getName(), listener, FrameworkUtil.asDictionary(properties))
                ::unregister;
    }

    private static void run(Commands commands) {
        try {
            new CommandLoop().run(commands);
        } catch (Exception e) {
            throw new IllegalStateException(e); // CommandLoop prints it and exits
        }
        System.exit(0);
    }
}
