package io.ngrid.management.jmx;

import io.ngrid.management.ClusterMXBean;
import io.ngrid.management.MapMXBean;
import io.ngrid.management.NodeMXBean;
import io.ngrid.management.PeerMXBean;
import io.ngrid.management.QueueMXBean;
import io.ngrid.spi.admin.Management;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.view.NodeStatus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The MXBeans of one node. Polls its status every second, and registers or unregisters peers, queues and maps. */
final class NodeBeans implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeBeans.class);
    private static final long PERIOD_MILLIS = 1000;
    private static final long STOP_MILLIS = 5000;

    @FunctionalInterface
    interface Registry {
        /** Registers a bean and returns the action that unregisters it. */
        Runnable register(String objectName, Class<?> type, Object bean);
    }

    private final Management management;
    private final Monitoring monitoring;
    private final Readings readings;
    private final Registry registry;
    private final NotificationListeners listeners;
    private final NodeNotifications notifications;
    private final Map<String, Runnable> registered = new HashMap<>();
    private final ScheduledThreadPoolExecutor thread;
    private volatile @Nullable Thread worker;
    private boolean closed;

    NodeBeans(Management management, Registry registry) {
        this.management = management;
        this.monitoring = management.monitoring();
        this.readings = new Readings(monitoring);
        this.registry = registry;
        this.listeners =
                new NotificationListeners("ngrid-" + monitoring.status().node() + "-jmx");
        this.notifications = new NodeNotifications(
                "io.ngrid:type=Node,node=" + monitoring.status().node(), listeners::send);
        thread = new ScheduledThreadPoolExecutor(1, task -> {
            Thread created = new Thread(task, "ngrid-" + monitoring.status().node() + "-management");
            created.setDaemon(true);
            worker = created;
            return created;
        });
    }

    void start() {
        thread.scheduleWithFixedDelay(this::refreshSafely, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void refreshSafely() {
        try {
            refresh();
        } catch (RuntimeException e) { // an exception would cancel the periodic task
            LOG.warn("failed to refresh the MBeans", e);
        }
    }

    synchronized void refresh() {
        if (closed) {
            return;
        }
        NodeStatus status = monitoring.status();
        String node = "node=" + status.node();
        Set<String> current = new HashSet<>();
        ensureRegistered(current, "type=Node," + node, NodeMXBean.class, () -> new NodeBean(management, listeners));
        ensureRegistered(current, "type=Cluster," + node, ClusterMXBean.class, () -> new ClusterBean(management));
        notifications.update(status);
        for (NodeStatus.PeerView peer : status.peers()) {
            String name = "type=Peer," + node + ",peer=" + peer.node();
            ensureRegistered(current, name, PeerMXBean.class, () -> new PeerBean(monitoring, peer.node()));
        }
        for (NodeStatus.QueueView queue : status.queues()) {
            String name = "type=Queue," + node + ",name=" + queue.name();
            ensureRegistered(current, name, QueueMXBean.class, () -> new QueueBean(management, readings, queue.name()));
        }
        for (NodeStatus.MapView map : status.maps()) {
            String name = "type=Map," + node + ",name=" + map.name();
            ensureRegistered(current, name, MapMXBean.class, () -> new MapBean(management, readings, map.name()));
        }
        Set<String> obsolete = new HashSet<>(registered.keySet());
        obsolete.removeAll(current);
        obsolete.forEach(this::remove);
    }

    private void ensureRegistered(Set<String> current, String name, Class<?> type, Supplier<Object> bean) {
        current.add(name);
        if (!registered.containsKey(name)) {
            registered.put(name, registry.register("io.ngrid:" + name, type, bean.get()));
        }
    }

    private void remove(String name) {
        Runnable removal = registered.remove(name);
        if (removal != null) {
            removal.run();
        }
    }

    @Override
    public void close() throws InterruptedException {
        thread.shutdownNow();
        try {
            Thread running = worker;
            if (running != null) {
                running.join(STOP_MILLIS); // the executor reports termination just before its thread ends
            }
        } finally { // even when interrupted, or the beans would stay registered
            synchronized (this) {
                closed = true;
                Set.copyOf(registered.keySet()).forEach(this::remove);
            }
            listeners.close();
        }
    }
}
