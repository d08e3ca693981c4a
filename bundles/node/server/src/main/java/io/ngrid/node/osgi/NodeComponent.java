package io.ngrid.node.osgi;

import io.ngrid.spi.callback.Threads;
import java.util.Collections;
import java.util.Dictionary;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.service.cm.ManagedService;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Receives the configuration of the container's node.
 *
 * <p>Uses Configuration Admin directly, because Declarative Services would prefer a copy such as io.ngrid.node-old.cfg,
 * which {@link NodeCopies} ignores.
 */
@Component(
        service = ManagedService.class,
        immediate = true,
        name = NodeComponent.PID,
        property = "service.pid=" + NodeComponent.PID,
        configurationPolicy = ConfigurationPolicy.IGNORE)
public final class NodeComponent implements ManagedService {
    static final String PID = "io.ngrid.node";

    /** Starting a node is slow, and Configuration Admin delivers to all bundles on a single thread. */
    private final ThreadPoolExecutor executor = new ThreadPoolExecutor(
            1,
            1,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            task -> Threads.daemon("ngrid-configuration", task));

    private final NodeRunner node;

    @Activate
    public NodeComponent(@Reference NodeRunner node) {
        this.node = node;
        executor.allowCoreThreadTimeOut(true);
        executor.setRejectedExecutionHandler((task, pool) -> {}); // discard tasks after deactivation
    }

    @Override
    public void updated(@Nullable Dictionary<String, ?> properties) {
        if (properties == null) {
            executor.execute(node::unconfigure);
        } else {
            Map<String, Object> settings = toMap(properties);
            executor.execute(() -> node.configure(settings));
        }
    }

    @Deactivate
    void deactivate() {
        executor.getQueue().clear();
        executor.execute(node::unconfigure);
        executor.shutdown();
    }

    static Map<String, Object> toMap(Dictionary<String, ?> properties) {
        Map<String, Object> map = new TreeMap<>();
        Collections.list(properties.keys()).forEach(key -> map.put(key, properties.get(key)));
        return map;
    }
}
