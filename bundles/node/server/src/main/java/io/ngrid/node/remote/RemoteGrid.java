package io.ngrid.node.remote;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.Codec;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridClient;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.OperationId;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.SharedMap;
import io.ngrid.api.SharedTopic;
import io.ngrid.api.SingletonRegistration;
import io.ngrid.api.TopicSettings;
import io.ngrid.node.client.Application;
import io.ngrid.node.client.AtomicSteps;
import io.ngrid.node.client.CatalogClient;
import io.ngrid.node.client.lock.LockScope;
import io.ngrid.node.client.map.RemoteMaps;
import io.ngrid.node.client.queue.ClusterQueue;
import io.ngrid.node.client.remote.Dialer;
import io.ngrid.node.client.topic.TopicHandle;
import io.ngrid.node.state.queue.QueueProfile;
import io.ngrid.runtime.Outboxes;
import io.ngrid.runtime.worker.Workers;
import io.ngrid.spi.view.LatencyHistogram;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A client as its application sees it. It opens the same handles as a node. */
public final class RemoteGrid implements NGridClient, Outboxes.Destinations {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteGrid.class);

    private final ClientParts parts;
    private final CatalogClient catalog;
    private final AtomicSteps steps;
    private final RemoteMaps maps;
    private final LockScope locks;
    private final AtomicBoolean closed = new AtomicBoolean();

    private final Application application;

    private RemoteGrid(ClientParts parts) {
        this.parts = parts;
        // The relay audits the calls of a client, because only it can be trusted with the user's name.
        application = new Application(
                Application.UNTRACKED.audit(), queue -> parts.consumers.of(queue, "", System::nanoTime));
        catalog = new CatalogClient(parts.client, parts.timeoutNanos);
        steps = new AtomicSteps(parts.client, parts.timeoutNanos);
        maps = new RemoteMaps(parts.client, parts.timeoutNanos, application.audit(), System::nanoTime);
        locks = parts.locks.scope("");
    }

    /**
     * Starts a client, and blocks until a node serves it.
     *
     * @param user the user as which the dialer logs in
     * @throws ConfigurationException if all addresses refuse the client
     * @throws NoQuorumException if no node serves it in time, or the thread is interrupted
     */
    public static NGridClient connect(String user, Dialer dialer, Duration operationTimeout, Duration connectTimeout) {
        RemoteGrid grid = open(user, dialer, operationTimeout);
        if (!grid.awaitService(connectTimeout)) {
            String reason = grid.reason();
            grid.close();
            throw new NoQuorumException("not executed: no node has served the client within "
                    + Printable.duration(connectTimeout) + "; " + reason);
        }
        return grid;
    }

    /** Like {@link #connect}, but after the timeout it returns a client that keeps trying. */
    public static NGridClient start(String user, Dialer dialer, Duration operationTimeout, Duration connectTimeout) {
        RemoteGrid grid = open(user, dialer, operationTimeout);
        if (!grid.awaitService(connectTimeout)) {
            String name = grid.name();
            LOG.warn("event=client_disconnected client={}: calls wait until a node serves it. {}", name, grid.reason());
            var _ = grid.parts.engine.connected().whenComplete((_, refusal) -> {
                if (refusal == null) {
                    LOG.info("event=client_connected client={}", name);
                } else {
                    LOG.error("event=client_disconnected client={}: {}", name, refusal.getMessage());
                }
            });
        }
        return grid;
    }

    private static RemoteGrid open(String user, Dialer dialer, Duration operationTimeout) {
        ClientParts parts = new ClientParts(user, dialer, operationTimeout);
        parts.start();
        return new RemoteGrid(parts);
    }

    /** Returns false after the timeout. It closes the client before it throws. */
    private boolean awaitService(Duration timeout) {
        try {
            parts.engine.connected().get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException _) {
            return false;
        } catch (ExecutionException e) {
            close();
            throw new ConfigurationException(
                    String.valueOf(Objects.requireNonNull(e.getCause()).getMessage()));
        } catch (InterruptedException e) {
            String reason = reason();
            close();
            Thread.currentThread().interrupt();
            throw new NoQuorumException("not executed: interrupted while connecting; " + reason, e);
        }
    }

    @Override
    public String name() {
        return parts.client.node();
    }

    @Override
    public Optional<UUID> clusterId() {
        return parts.engine.clusterId();
    }

    @Override
    public boolean canServe() {
        return parts.engine.canServe();
    }

    @Override
    public String reason() {
        return parts.engine.reason();
    }

    @Override
    public <E> DistributedQueue<E> queue(String name, Codec<E> codec) {
        return queue(QueueSettings.of(name, codec.name()), codec);
    }

    @Override
    public <E> DistributedQueue<E> queue(QueueSettings settings, Codec<E> codec) {
        return new ClusterQueue<>(settings, codec, parts.client, parts.timeoutNanos, parts.workers::add, application);
    }

    @Override
    public <K, V> SharedMap<K, V> map(String name, Codec<K> keys, Codec<V> values) {
        return map(MapSettings.of(name, keys.name(), values.name()), keys, values);
    }

    @Override
    public <K, V> SharedMap<K, V> map(MapSettings settings, Codec<K> keys, Codec<V> values) {
        return maps.open(settings, keys, values);
    }

    @Override
    public <E> SharedTopic<E> topic(String name, Codec<E> codec) {
        return topic(TopicSettings.of(name, codec.name()), codec);
    }

    @Override
    public <E> SharedTopic<E> topic(TopicSettings settings, Codec<E> codec) {
        return new TopicHandle<>(settings, codec, this, "", catalog);
    }

    @Override
    public Optional<QueueSettings> queueSettings(String name) {
        return Optional.ofNullable(parts.client.catalog().queue(name)).map(QueueProfile::settings);
    }

    @Override
    public List<QueueSettings> receiversOf(String destination) {
        return catalog.receiversOf(destination);
    }

    @Override
    public AtomicResult atomically(List<? extends AtomicPart> all) {
        return steps.run(null, all);
    }

    @Override
    public CompletableFuture<AtomicResult> atomicallyAsync(List<? extends AtomicPart> all) {
        return steps.runAsync(all);
    }

    @Override
    public AtomicResult atomically(OperationId id, List<? extends AtomicPart> all) {
        return steps.run(Objects.requireNonNull(id, "id"), all);
    }

    @Override
    public DistributedLock lock(String name, Duration lease) {
        return locks.lock(name, lease);
    }

    @Override
    public SingletonRegistration singleton(
            String name, Duration lease, Duration shutdownGrace, ClusterSingleton singleton) {
        return locks.singleton(name, lease, shutdownGrace, singleton);
    }

    /** The times that this client's consumers have taken to settle their deliveries, by queue. */
    public List<LatencyHistogram> handlingTimes() {
        return parts.consumers.histograms();
    }

    /** The workers on this client's queues, each owned by the class of its listener. */
    public Workers<Class<?>> workers() {
        return parts.workers;
    }

    /** Stops all singletons and waits for them. */
    public void stopSingletons() {
        parts.locks.stopSingletons();
    }

    public boolean isClosed() {
        return closed.get();
    }

    /** Whether only a new client can be served, because the cluster has been restored or replaced. */
    public boolean needsRestart() {
        return parts.engine.needsRestart();
    }

    @Override
    public void close() {
        closed.set(true);
        parts.close(); // a second caller waits for the workers too
    }

    @Override
    public String toString() {
        return "NGridClient[" + name() + "]";
    }
}
