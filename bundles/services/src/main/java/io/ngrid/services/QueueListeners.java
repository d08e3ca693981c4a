package io.ngrid.services;

import io.ngrid.api.BatchListener;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.runtime.worker.BatchLimits;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.ListenerSettings;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.util.tracker.ServiceTracker;
import org.osgi.util.tracker.ServiceTrackerCustomizer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a consumer for every {@link QueueListener}, {@link DeliveryListener} or {@link BatchListener} service that has the property
 * {@code ngrid.queue} or {@code ngrid.topic}. Unregistering such a service blocks until {@link QueueConsumer#close} returns, so the listener
 * is never called afterwards.
 *
 * <p>Uses a service tracker instead of a Declarative Services reference, because closing can take a whole grace period and
 * must not block other components.
 */
@Component(
        service = {},
        immediate = true)
public final class QueueListeners implements ServiceTrackerCustomizer<QueueListener<Object>, QueueListeners.Running> {
    private static final Logger LOG = LoggerFactory.getLogger(QueueListeners.class);
    private static final String FILTER = Stream.of(QueueListener.class, DeliveryListener.class, BatchListener.class)
                    .map(type -> "(" + Constants.OBJECTCLASS + "=" + type.getName() + ")")
                    .collect(Collectors.joining("", "(&(|", ")"))
            + Stream.of(
                            ListenerSettings.QUEUE,
                            ListenerSettings.TOPIC,
                            ListenerSettings.SUBSCRIPTION,
                            ListenerSettings.FILTER)
                    .map(key -> "(" + key + "=*)")
                    .collect(Collectors.joining("", "(|", "))"));

    /** A tracked listener and its consumer. */
    static final class Running {
        private final QueueListener<Object> listener;
        private volatile @Nullable ListenerSettings settings;
        private volatile @Nullable QueueConsumer consumer;
        private final ListenerReport properties;
        private final ListenerReport queue;
        private volatile String source = "";
        private volatile String declarer = "";
        private boolean removed;

        /** Starts the consumer of a listener whose queue does not exist yet. Changed only under this object's lock. */
        private volatile @Nullable Supplier<QueueConsumer> pending;

        Running(QueueListener<Object> listener, GridServices grid) {
            this.listener = listener;
            this.properties = grid.newReport();
            this.queue = grid.newReport();
        }
    }

    private final GridServices grid;
    private final BundleContext context;
    private final ServiceTracker<QueueListener<Object>, Running> listeners;

    private final Set<Running> all = ConcurrentHashMap.newKeySet();

    /** False while the listeners that were registered before this component are being added. */
    private volatile boolean opened;

    @Activate
    public QueueListeners(BundleContext context, @Reference GridServices grid) throws InvalidSyntaxException {
        this.context = context;
        this.grid = grid;
        this.listeners = new ServiceTracker<>(context, FrameworkUtil.createFilter(FILTER), this);
        listeners.open();
        opened = true;
        grid.trackListeners(() -> all.forEach(this::checkQueue));
    }

    @Deactivate
    void deactivate() {
        grid.trackListeners(null);
        listeners.close();
    }

    @Override
    public @Nullable Running addingService(ServiceReference<QueueListener<Object>> reference) {
        QueueListener<Object> listener = context.getService(reference);
        if (listener == null) {
            return null; // its component failed to activate, which its bundle logs
        }
        Running running = new Running(listener, grid);
        all.add(running);
        start(reference, running, !opened);
        return running;
    }

    @Override
    public void modifiedService(ServiceReference<QueueListener<Object>> reference, Running running) {
        start(reference, running, true);
    }

    @Override
    public void removedService(ServiceReference<QueueListener<Object>> reference, Running running) {
        synchronized (running.queue) {
            all.remove(running);
            grid.problems().listeners().remove(running);
        }
        running.properties.close();
        running.queue.close();
        stop(running);
        context.ungetService(reference);
    }

    /** @param late whether the listener has been registered for some time, so that a new subscription lacks publications */
    private void start(ServiceReference<QueueListener<Object>> reference, Running running, boolean late) {
        Bundle bundle = reference.getBundle();
        if (bundle == null) {
            return; // already unregistered
        }
        try {
            ClientBundle client = ClientBundle.of(bundle);
            String source = running.listener.getClass().getName() + " of bundle " + client.bundle();
            Map<String, Object> properties = FrameworkUtil.asMap(reference.getProperties());
            ListenerSettings settings = ListenerSettings.of(properties, source);
            var _ = BatchLimits.of(settings.consumer(), running.listener, source); // the consumer may start only later
            running.source = source;
            running.properties.set(null);
            if (settings.equals(running.settings) || changeConsumer(running, settings)) {
                return;
            }
            ListenerSettings.Topic topic = settings.topic();
            if (topic == null) {
                consume(running, settings, client);
                return;
            }
            TopicConsumer consumer = new TopicConsumer(
                    grid,
                    client,
                    topic,
                    settings.consumer(),
                    running.listener,
                    source,
                    declarer(properties, topic, running),
                    late);
            if (replace(running, settings, consumer::start)) {
                consumer.awaitSubscription();
            }
        } catch (ConfigurationException e) {
            String problem = e.getMessage()
                    + (running.settings == null
                            ? "; the listener gets no elements"
                            : "; its previous settings remain in effect");
            LOG.error(problem);
            running.properties.set(problem);
        } finally {
            checkQueue(running);
        }
    }

    /**
     * Returns a name that a listener keeps across restarts. Listeners that differ in neither their class, their component nor their PID are
     * numbered, so that one's filter is not taken for an edit of another's.
     */
    private synchronized String declarer(
            Map<String, Object> properties, ListenerSettings.Topic topic, Running running) {
        String name = String.join(
                " ",
                "listener",
                topic.name() + "." + topic.subscription(),
                running.listener.getClass().getName().replaceFirst("\\$\\$.*", ""), // a lambda's address changes
                ConfigFile.text(properties.getOrDefault("component.name", "")),
                ConfigFile.text(properties.getOrDefault(Constants.SERVICE_PID, "")));
        Set<String> taken = all.stream()
                .filter(other -> other != running)
                .map(other -> other.declarer)
                .collect(Collectors.toSet());
        int number = 1;
        while (taken.contains(name + " " + number)) {
            number++;
        }
        running.declarer = name + " " + number;
        return running.declarer;
    }

    /** Starts a listener whose queue has appeared, and reports one that still waits. */
    private void checkQueue(Running running) {
        boolean waits = !startIfDeclared(running);
        synchronized (running.queue) {
            ListenerSettings settings = running.settings;
            String name = settings == null ? null : settings.queue();
            boolean isTopic =
                    name != null && !grid.queues().exists(name) && grid.topics().exists(name);
            if (settings != null && all.contains(running)) {
                ListenerSettings.Topic topic = settings.topic();
                grid.problems()
                        .listeners()
                        .put(
                                running,
                                topic == null
                                        ? new SetupProblems.Listener(
                                                "queue",
                                                Objects.requireNonNull(name),
                                                running.source,
                                                waits && !isTopic)
                                        : new SetupProblems.Listener("topic", topic.name(), running.source, false));
            }
            running.queue.set(
                    isTopic
                            ? running.source + ": " + name + " is a topic, and there is no queue of that name; replace "
                                    + ListenerSettings.QUEUE + " with " + ListenerSettings.TOPIC
                            : null);
        }
    }

    /** Returns false if the listener still waits for its queue. */
    private boolean startIfDeclared(Running running) {
        if (running.pending == null) {
            return true; // without the lock, which a topic's consumer may hold for longer
        }
        synchronized (running) {
            ListenerSettings settings = running.settings;
            Supplier<QueueConsumer> start = running.pending;
            if (start != null && settings != null && grid.queues().exists(Objects.requireNonNull(settings.queue()))) {
                running.pending = null;
                running.consumer = start.get();
            }
            return running.pending == null;
        }
    }

    private void consume(Running running, ListenerSettings settings, ClientBundle client) {
        String queue = Objects.requireNonNull(settings.queue());
        var _ = replace(running, settings, () -> {
            running.pending = () -> {
                LOG.info(
                        "queue={} listener={} bundle=\"{}\" concurrency={}",
                        queue,
                        running.listener.getClass().getName(),
                        client.bundle(),
                        settings.consumer().concurrency());
                return grid.queue(queue, client).consume(settings.consumer(), running.listener);
            };
            return null;
        });
    }

    /** Keeps a subscription, and its elements, if only the consumer settings have changed. Returns false otherwise. */
    private static boolean changeConsumer(Running running, ListenerSettings settings) {
        synchronized (running) {
            ListenerSettings previous = running.settings;
            if (previous != null
                    && running.consumer instanceof TopicConsumer consumer
                    && Objects.equals(previous.topic(), settings.topic())) {
                consumer.change(settings.consumer());
                running.settings = settings;
                return true;
            }
            return false;
        }
    }

    /**
     * Replaces the consumer. Returns false if the service has been removed. No lock is held while a consumer closes,
     * because the listener that it waits for may modify or unregister its own service.
     */
    private static boolean replace(
            Running running, ListenerSettings settings, Supplier<@Nullable QueueConsumer> start) {
        while (true) {
            QueueConsumer previous = running.consumer;
            if (previous != null) {
                previous.close();
            }
            synchronized (running) {
                if (running.removed) {
                    return false;
                }
                if (running.consumer == previous) {
                    running.pending = null;
                    running.consumer = start.get();
                    running.settings = settings;
                    return true;
                }
            }
        }
    }

    private static void stop(Running running) {
        QueueConsumer consumer;
        synchronized (running) {
            running.removed = true;
            running.pending = null;
            consumer = running.consumer;
        }
        if (consumer != null) {
            consumer.close();
        }
    }
}
