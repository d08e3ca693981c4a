package io.ngrid.services;

import io.ngrid.api.DistributedQueue;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridListener;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.runtime.BundleAware;
import io.ngrid.spi.callback.Threads;
import io.ngrid.spi.settings.RefusedFiles;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/**
 * Registers {@link io.ngrid.api.ClusterReady} and a service for each queue, topic and map, and keeps them registered across
 * node restarts.
 *
 * <p>Services are registered on a dedicated thread. A registration can activate a component that waits for the cluster,
 * and that must block neither the node's callback thread nor its startup.
 */
@Component(service = GridServices.class, immediate = true)
public final class GridServices {
    /** A node service property: the node's {@code operation.timeout} in milliseconds. */
    static final String OPERATION_TIMEOUT = "ngrid.operation.timeout";

    /**
     * A node service property that is set when the node is about to close. The node stays open until the service event
     * has been handled.
     */
    static final String DRAINING = "ngrid.draining";

    /** A stopping container does not wait longer for deletions, because the leases expire anyway. */
    private static final long UNSUBSCRIBE_MILLIS = 1_000;

    private final CurrentNode nodes = new CurrentNode();
    private final ProposalExecutor proposals = new ProposalExecutor();
    private final AtomicBoolean refreshPending = new AtomicBoolean();
    private final AtomicBoolean nodeChanged = new AtomicBoolean();
    private final NGridListener listener = new NGridListener() {
        @Override
        public void changed(NGridNode node) {
            refreshAll();
        }

        @Override
        public void catalogChanged(NGridNode node, Set<String> names) {
            for (String name : names) {
                if (Names.isTopic(name)) {
                    topics.invalidate(Names.unqualified(name));
                } else {
                    queues.invalidate(name);
                    maps.invalidate(name);
                }
            }
            refresh();
        }
    };
    private final GridObjects<QueueSettings> queues;
    private final Set<TopicConsumer> subscribers = ConcurrentHashMap.newKeySet();
    private final GridObjects<TopicSettings> topics;
    private final GridObjects<MapSettings> maps;
    private final Readiness readiness;
    private final BundleContext context;
    private final ThreadPoolExecutor registrar;
    private final ServiceRegistration<?> hook;
    private final RefusedFiles refused;
    private final SetupProblems problems;
    private volatile @Nullable Runnable listenerCheck;

    @Activate
    public GridServices(BundleContext context) {
        this.context = context;
        refused = new RefusedFiles(context);
        queues = new GridObjects<>(ObjectKind.QUEUE, proposals, this::refresh, refused);
        topics = new GridObjects<>(ObjectKind.TOPIC, proposals, this::refresh, refused);
        queues.distinguishFrom(topics);
        topics.distinguishFrom(queues);
        maps = new GridObjects<>(ObjectKind.MAP, proposals, this::refresh, refused);
        problems = new SetupProblems(List.of(queues, topics, maps), nodes.codecs());
        readiness = new Readiness(context, this::refresh, proposals);
        registrar = new ThreadPoolExecutor(
                1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> Threads.daemon("ngrid-services", task));
        registrar.setRejectedExecutionHandler((task, pool) -> {}); // discard tasks after shutdown
        hook = BundleStopHook.register(
                context,
                nodes.workers()::closeAll,
                this::beforeShutdown,
                bundle -> nodes.workers().close(queue -> queue instanceof OpenObject<?> open && open.isUsedBy(bundle)));
    }

    /** The node may stop before the applications, and could then no longer delete their subscriptions and held entries. */
    private void beforeShutdown() {
        Thread thread =
                Threads.daemon("ngrid-services-shutdown", () -> subscribers.forEach(TopicConsumer::unsubscribe));
        thread.start();
        nodes.heldEntries().close();
        try {
            thread.join(UNSUBSCRIBE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Records that all listener services that were registered earlier have been started. {@code ClusterReady} waits for that.
     *
     * @param check runs at each refresh; null when listener services are no longer tracked
     */
    void trackListeners(@Nullable Runnable check) {
        listenerCheck = check;
        refresh();
    }

    SetupProblems problems() {
        return problems;
    }

    ListenerReport newReport() {
        return new ListenerReport(refused);
    }

    GridObjects<QueueSettings> queues() {
        return queues;
    }

    GridObjects<TopicSettings> topics() {
        return topics;
    }

    /** The running listener services that name a topic. They are notified of the changes that concern them. */
    Set<TopicConsumer> subscribers() {
        return subscribers;
    }

    CurrentNode nodes() {
        return nodes;
    }

    CodecRegistry codecs() {
        return nodes.codecs();
    }

    GridObjects<MapSettings> maps() {
        return maps;
    }

    /**
     * Returns the same proxy that a bundle gets from the service. The queue does not have to exist yet; calls fail
     * until it does.
     */
    @SuppressWarnings("unchecked")
    <E> DistributedQueue<E> queue(String name, ClientBundle client) {
        return (DistributedQueue<E>) new GridServiceFactory(queues.object(name), nodes).serviceFor(client);
    }

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY,
            updated = "updatedNode")
    void bindNode(NGridNode node, Map<String, ?> properties) {
        nodes.bind(node, operationTimeout(properties));
        if (!properties.containsKey(DRAINING)) {
            nodes.workers().resume();
        }
        node.addListener(listener);
        if (node instanceof BundleAware aware) {
            aware.reportProblems(() -> problems.check(System.nanoTime()));
        }
        refreshAll();
    }

    void updatedNode(NGridNode node, Map<String, ?> properties) {
        if (properties.containsKey(DRAINING)) {
            drain(node);
        }
    }

    private void drain(NGridNode closing) {
        if (closing == nodes.get()) {
            nodes.workers().drain();
        }
    }

    void unbindNode(NGridNode node) {
        drain(node);
        nodes.unbind(node);
        node.removeListener(listener);
        if (node instanceof BundleAware aware) {
            aware.reportProblems(List::of);
        }
        refreshAll();
    }

    private static @Nullable Duration operationTimeout(Map<String, ?> properties) {
        return properties.get(OPERATION_TIMEOUT) instanceof Long millis ? Duration.ofMillis(millis) : null;
    }

    private void refreshAll() {
        topics.invalidateAll();
        queues.invalidateAll();
        maps.invalidateAll();
        nodeChanged.set(true);
        refresh();
    }

    /** Visits the outdated objects. Coalesces notifications, so that at most one refresh is pending. */
    void refresh() {
        if (refreshPending.compareAndSet(false, true)) {
            registrar.execute(() -> {
                refreshPending.set(false);
                boolean wakesAll = nodeChanged.getAndSet(false);
                // First, so that a topic's codec prevails over a subscription's.
                Set<String> visitedTopics = topics.refresh(context, nodes);
                visitedTopics.forEach(queues::invalidateSubscribers);
                Set<String> visitedQueues = queues.refresh(context, nodes);
                var _ = maps.refresh(context, nodes);
                subscribers.stream()
                        .filter(subscriber -> wakesAll || subscriber.dependsOn(visitedTopics, visitedQueues))
                        .forEach(TopicConsumer::wakeUp);
                Runnable check = listenerCheck;
                if (check != null) {
                    check.run();
                }
                readiness.update(nodes.get(), this::isSubscribing, nodes.operationTimeoutNanos());
            });
        }
    }

    private boolean isSubscribing() {
        return listenerCheck == null
                || queues.awaitsTopic()
                || subscribers.stream().anyMatch(TopicConsumer::isPending);
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        nodes.workers().closeAll();
        hook.unregister();
        readiness.close(); // while the node is bound, so that components can use their queues as they deactivate
        nodes.close(); // also unblocks a component that is waiting during its activation
        proposals.close();
        registrar.shutdownNow();
        try {
            registrar.awaitTermination(5, TimeUnit.SECONDS);
        } finally {
            topics.close();
            queues.close();
            maps.close();
        }
    }
}
