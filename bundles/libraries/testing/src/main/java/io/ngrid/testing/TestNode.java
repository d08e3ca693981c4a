package io.ngrid.testing;

import io.ngrid.api.Codec;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.node.schedule.Definition;
import io.ngrid.node.schedule.ScheduleFile;
import io.ngrid.node.settings.NodeSettings;
import io.ngrid.runtime.BundleAware;
import io.ngrid.runtime.EntryLeases;
import io.ngrid.runtime.Outboxes;
import io.ngrid.runtime.worker.Consumption;
import io.ngrid.spi.callback.CallbackExecutor;
import io.ngrid.spi.held.EntryOwner;
import io.ngrid.spi.held.HeldEntries;
import io.ngrid.spi.settings.MergedDeclarations;
import java.lang.reflect.Constructor;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A single-node cluster for tests. It runs the production log, storage format, state machine and workers, but keeps its
 * files in the heap and opens no port, except for {@link #connectionFactory}.
 *
 * <p>The cluster's time stands still until {@link #advance} or {@link #runUntilEmpty} moves it. It governs delays,
 * retries, TTLs, leases and deduplication windows. Waits, such as that of {@code poll(timeout)}, take real time.
 *
 * <p>Any thread may use the node and its queues, topics and maps. Call the methods that advance time, restart or run a
 * listener from one thread at a time.
 */
public final class TestNode implements AutoCloseable {
    private final NGridConfig config;
    private final HeapDisk disk = new HeapDisk();
    private final ManualTime time = new ManualTime();
    private final CallbackExecutor callbacks = new CallbackExecutor("ngrid-test-callback");
    /** Its clock stands still, so that a lease ends only when the log says so. */
    private final HeldEntries held = new HeldEntries("ngrid-test-held-entries", this::entryLeases, () -> 0, callbacks);

    private final NGridNode node;

    /** JUnit can close the node while the thread of a test that has timed out still restarts it. */
    private final Object lifecycle = new Object();

    private final UUID cluster;
    private volatile Incarnation current;
    private volatile Duration runTimeout = Duration.ofMinutes(1);
    private volatile boolean closed;

    private final List<Runnable> scheduleFiles = new ArrayList<>(); // guarded by lifecycle
    private @Nullable LocalServer server; // guarded by lifecycle

    private TestNode(NGridConfig config) {
        this.config = config;
        try {
            current = new Incarnation(config, disk, time, held);
        } catch (RuntimeException | Error e) {
            callbacks.close();
            throw e;
        }
        node = Reopening.node(() -> current.node(), new EntryOwner(held, ""));
        // No lease would expire in the grace period after the election [Q8].
        current.advance(current.state().expiry().leaseGrace().end(), runTimeout, () -> {});
        cluster = node.clusterId().orElseThrow();
        Outboxes.setTestCluster(cluster, true);
    }

    /** Starts a node with the default configuration, and returns when it serves. */
    public static TestNode start() {
        return start(config -> {});
    }

    /**
     * Starts a node, and returns when it serves.
     *
     * @param configuration changes settings such as {@code mapsMemoryMax}. The address, TLS and the data directory have no effect
     * @throws ConfigurationException if a setting is invalid, or requires more than one node
     */
    public static TestNode start(Consumer<NGridConfig.Builder> configuration) {
        NGridConfig.Builder builder = NGridConfig.builder().nodeId("test").dataDirectory(Path.of("memory"));
        configuration.accept(builder);
        NGridConfig config = builder.build();
        if (!config.peers().isEmpty() || config.replicationQuorum() > 1) {
            throw new ConfigurationException(
                    "a test node is alone, so it allows no peers and no replication.quorum above 1;"
                            + " for a cluster, start several nodes with NGridNodes.start");
        }
        NodeSettings.checkOptions(config);
        return new TestNode(config);
    }

    /** The node. It stays usable after a {@link #restart}, and so do the queues, topics and maps that it returns. */
    public NGridNode node() {
        return node;
    }

    /** Opens a queue, and creates it with the default settings if it does not exist. */
    public <E> DistributedQueue<E> queue(String name, Codec<E> codec) {
        return created(node.queue(name, codec));
    }

    /** Opens a queue, and creates it with the given settings if it does not exist. */
    public <E> DistributedQueue<E> queue(QueueSettings settings, Codec<E> codec) {
        return created(node.queue(settings, codec));
    }

    /**
     * Opens the queue that an {@code io.ngrid.queue-*.cfg} file declares, so that a test has the deployed settings.
     *
     * @throws ConfigurationException if the file is invalid, contains a variable, or names another codec or other classes
     */
    public <E> DistributedQueue<E> queue(Path file, Codec<E> codec) {
        return created(ConfigFiles.queue(node, file, codec));
    }

    /** Opens a topic, and creates it if it does not exist. */
    public <E> DistributedTopic<E> topic(String name, Codec<E> codec) {
        return created(node.topic(name, codec));
    }

    /** Like {@link #queue(Path, Codec)}, for an {@code io.ngrid.topic-*.cfg} file. */
    public <E> DistributedTopic<E> topic(Path file, Codec<E> codec) {
        return created(ConfigFiles.topic(node, file, codec));
    }

    /** Opens a map, and creates it if it does not exist. */
    public <K, V> DistributedMap<K, V> map(String name, Codec<K> keys, Codec<V> values) {
        return created(node.map(name, keys, values));
    }

    /** Like {@link #queue(Path, Codec)}, for an {@code io.ngrid.map-*.cfg} file. */
    public <K, V> DistributedMap<K, V> map(Path file, Codec<K> keys, Codec<V> values) {
        return created(ConfigFiles.map(node, file, keys, values));
    }

    /**
     * Starts the schedule that an {@code io.ngrid.schedule-*.cfg} file declares. {@link #advance} offers its occurrences, also after a restart.
     *
     * @throws ConfigurationException if the file is invalid, or its name is in use
     * @since 1.9
     */
    public void schedule(Path file) {
        synchronized (lifecycle) {
            MergedDeclarations.in(file).ifPresent(problem -> {
                throw new ConfigurationException(problem + ". Give each its own file");
            });
            Definition definition = ScheduleFile.read(ConfigFiles.read(file));
            Runnable declare = () -> open().scheduler().register(definition, file.toString(), false);
            declare.run();
            scheduleFiles.add(declare);
        }
    }

    /** Otherwise the first call on any handle would create the queue, with the settings of that handle. */
    private static <E> DistributedQueue<E> created(DistributedQueue<E> queue) {
        var _ = queue.size();
        return queue;
    }

    private static <E> DistributedTopic<E> created(DistributedTopic<E> topic) {
        // No reading call creates a topic.
        topic.subscribeTemporarily(HeaderFilter.ALL, TemporaryQueue.DEFAULT_CAPACITY_BYTES)
                .close();
        return topic;
    }

    private static <K, V> DistributedMap<K, V> created(DistributedMap<K, V> map) {
        var _ = map.size();
        return map;
    }

    /**
     * Returns a JMS connection factory for this node. The first call starts an AMQP server on a free loopback port, which accepts
     * every user, permits everything, and stops with this node. The test needs {@code io.ngrid:ngrid-amqp}, and the client library for
     * the type.
     *
     * @param type {@code ConnectionFactory.class} of {@code jakarta.jms} or {@code javax.jms}
     * @throws IllegalStateException if a dependency is missing
     * @since 1.6
     */
    public <T> T connectionFactory(Class<T> type) {
        synchronized (lifecycle) {
            var _ = open();
            try {
                Constructor<? extends T> factory = Class.forName(
                                "io.ngrid.jms.client.NGridConnectionFactory", true, type.getClassLoader())
                        .asSubclass(type)
                        .getConstructor(String.class, String.class, String.class);
                if (server == null) {
                    server = new LocalServer(current.node());
                }
                return factory.newInstance(server.address(), "test", "test");
            } catch (ReflectiveOperationException | ClassCastException | NoClassDefFoundError e) {
                throw new IllegalStateException(
                        "a " + type.getName() + " needs the dependencies io.ngrid:ngrid-amqp and io.ngrid:ngrid-"
                                + (type.getName().startsWith("javax.") ? "" : "jakarta-") + "jms-client",
                        e);
            }
        }
    }

    /** A clock in UTC that moves with the cluster's time, for application code that reads the time. */
    public Clock clock() {
        return time.withZone(ZoneOffset.UTC);
    }

    /**
     * Advances the cluster's time, and returns when every delay, TTL and lease that has ended has taken effect. Each occurrence of a schedule is offered at its due time.
     *
     * <p>Running workers first get their {@code shutdownGrace} to finish their current elements, and handle no others
     * until this method returns, except in a queue that has a {@code delivery.rate}, or whose elements would expire meanwhile.
     * Locks, singletons, held entries, temporary queues and the
     * messages that JMS clients hold stay with their owners. This method does not wait for JMS clients. The lease of a delivery
     * is not renewed if the test holds it, or if a listener calls this method.
     *
     * @throws IllegalArgumentException if the duration is negative, or the total would exceed 100 years
     * @throws AssertionError if an interrupt of the thread ends the advance early, or the workers of such a queue exceed the
     *     {@linkplain #setRunTimeout timeout}
     */
    public void advance(Duration duration) {
        if (duration.isNegative() || duration.compareTo(time.remaining()) > 0) {
            throw new IllegalArgumentException(
                    "cannot advance by " + duration + ": time moves only forward, and by at most 100 years in total");
        }
        open().advance(duration.toNanos(), runTimeout, () -> {
            if (Thread.currentThread().isInterrupted()) {
                throw new AssertionError("the test was interrupted while advancing by " + duration);
            }
        });
    }

    /**
     * Stops the node as {@link NGridNode#close} does, and starts a new one from its files. The cluster's time does not move.
     *
     * <p>Workers, listeners, singletons, held locks, temporary queues and registrations of schedules end with the old node. Its unsettled deliveries
     * return when their leases expire. As in production, no lease or deduplication window ends in the next five seconds.
     * Held entries survive. JMS connections stay open, and keep their transactions, subscriptions and temporary destinations.
     */
    public void restart() {
        requireOutsideListener("restart");
        synchronized (lifecycle) {
            NGridNode old = open().node();
            if (server != null) {
                server.unbind();
            }
            old.close();
            disk.deleteSavedClock(); // it follows real time, so the node would warn that its clocks disagree
            current = new Incarnation(config, disk, time, held);
            scheduleFiles.forEach(Runnable::run);
            if (server != null) {
                server.bind(current.node());
                current.awaitOwnersOfTemporaries();
            }
        }
    }

    /** Like {@link #runUntilIdle(DistributedQueue, ConsumerSettings, QueueListener)}, with the default settings. */
    public <E> void runUntilIdle(DistributedQueue<E> queue, QueueListener<? super E> listener) {
        runUntilIdle(queue, ConsumerSettings.DEFAULT, listener);
    }

    /**
     * Runs a worker until the queue has nothing to deliver and all handlers have returned. Time does not move, so delayed
     * elements and retries stay in the queue. An exception of the listener is a failed attempt, as in production.
     * A batch does not wait for further elements.
     *
     * @throws AssertionError if the listener throws one, if an element needs more than 1,000 deliveries, if the worker
     *     pauses because it can decode nothing, or after the {@linkplain #setRunTimeout timeout}
     */
    public <E> void runUntilIdle(
            DistributedQueue<E> queue, ConsumerSettings settings, QueueListener<? super E> listener) {
        run(queue, settings, listener).untilIdle();
    }

    /** Like {@link #runUntilEmpty(DistributedQueue, ConsumerSettings, QueueListener)}, with the default settings. */
    public <E> Duration runUntilEmpty(DistributedQueue<E> queue, QueueListener<? super E> listener) {
        return runUntilEmpty(queue, ConsumerSettings.DEFAULT, listener);
    }

    /**
     * Runs a worker until every element is acknowledged, expired or a dead letter. Whenever the queue is idle, time
     * advances to its next deadline.
     *
     * @return the time that has passed in the cluster
     * @throws AssertionError in the cases of {@link #runUntilIdle(DistributedQueue, ConsumerSettings, QueueListener)}, and if
     *     the queue is paused with elements in it, or is not empty when time reaches its limit of 100 years
     */
    public <E> Duration runUntilEmpty(
            DistributedQueue<E> queue, ConsumerSettings settings, QueueListener<? super E> listener) {
        long start = time.nanos();
        run(queue, settings, listener).untilEmpty(time);
        return Duration.ofNanos(time.nanos() - start);
    }

    /** Sets the real time after which {@code runUntilIdle} and {@code runUntilEmpty} fail. The default is one minute. */
    public void setRunTimeout(Duration timeout) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("the timeout must be positive, but is " + timeout);
        }
        runTimeout = timeout;
    }

    private <E> ListenerRun<E> run(
            DistributedQueue<E> queue, ConsumerSettings settings, QueueListener<? super E> listener) {
        if (Reopening.isFromAnotherNode(queue, node)) {
            throw new IllegalArgumentException(
                    "queue " + queue.name() + " belongs to another test node; open it on this one");
        }
        return new ListenerRun<>(open(), queue, settings, listener, runTimeout);
    }

    private static void requireOutsideListener(String method) {
        if (Consumption.isInListener()) { // an exception would only count as a failed attempt
            throw new AssertionError("a listener cannot call " + method
                    + "; to simulate a crash, receive the element in the test, and restart without settling it");
        }
    }

    private EntryLeases entryLeases() {
        return ((BundleAware) current.node()).entryLeases();
    }

    private Incarnation open() {
        if (closed) {
            throw new NodeClosedException("this test node is closed");
        }
        return current;
    }

    /** Stops the node and discards its data. Idempotent. */
    @Override
    public void close() {
        synchronized (lifecycle) {
            closed = true;
            if (server != null) {
                server.close();
                server = null;
            }
        }
        held.close();
        current.node().close();
        callbacks.close();
        disk.erase();
        Outboxes.setTestCluster(cluster, false);
    }
}
