package io.ngrid.services;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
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
 * Starts a consumer for every {@link QueueListener} or {@link DeliveryListener} service that has the property
 * {@code ngrid.queue}. Unregistering such a service blocks until {@link QueueConsumer#close} returns, so the listener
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
    private static final String FILTER = "(&(|(" + Constants.OBJECTCLASS + "=" + QueueListener.class.getName() + ")("
            + Constants.OBJECTCLASS + "=" + DeliveryListener.class.getName() + "))(" + ListenerSettings.QUEUE + "=*))";

    /** A tracked listener and its consumer. */
    static final class Running {
        private final QueueListener<Object> listener;
        private volatile @Nullable ListenerSettings settings;
        private volatile @Nullable QueueConsumer consumer;
        private boolean removed;

        Running(QueueListener<Object> listener) {
            this.listener = listener;
        }
    }

    private final GridServices grid;
    private final BundleContext context;
    private final ServiceTracker<QueueListener<Object>, Running> listeners;

    @Activate
    public QueueListeners(BundleContext context, @Reference GridServices grid) throws InvalidSyntaxException {
        this.context = context;
        this.grid = grid;
        this.listeners = new ServiceTracker<>(context, FrameworkUtil.createFilter(FILTER), this);
        listeners.open();
    }

    @Deactivate
    void deactivate() {
        listeners.close();
    }

    @Override
    public @Nullable Running addingService(ServiceReference<QueueListener<Object>> reference) {
        QueueListener<Object> listener = context.getService(reference);
        if (listener == null) {
            return null; // its component failed to activate, which its bundle logs
        }
        Running running = new Running(listener);
        start(reference, running);
        return running;
    }

    @Override
    public void modifiedService(ServiceReference<QueueListener<Object>> reference, Running running) {
        start(reference, running);
    }

    @Override
    public void removedService(ServiceReference<QueueListener<Object>> reference, Running running) {
        stop(running);
        context.ungetService(reference);
    }

    private void start(ServiceReference<QueueListener<Object>> reference, Running running) {
        Bundle bundle = reference.getBundle();
        if (bundle == null) {
            return; // already unregistered
        }
        try {
            ClientBundle client = ClientBundle.of(bundle);
            ListenerSettings settings = ListenerSettings.of(
                    FrameworkUtil.asMap(reference.getProperties()),
                    running.listener.getClass().getName() + " of bundle " + client.bundle());
            if (settings.equals(running.settings)) {
                return;
            }
            DistributedQueue<Object> queue = grid.queue(settings.queue(), client);
            if (!replace(running, queue, settings)) {
                return;
            }
            LOG.info(
                    "queue={} listener={} bundle=\"{}\" concurrency={}",
                    settings.queue(),
                    running.listener.getClass().getName(),
                    client.bundle(),
                    settings.consumer().concurrency());
        } catch (ConfigurationException e) {
            LOG.error(
                    "{}; {}",
                    e.getMessage(),
                    running.consumer == null
                            ? "the listener gets no elements"
                            : "its previous settings remain in effect");
        }
    }

    /**
     * Replaces the consumer. Returns false if the service has been removed. No lock is held while a consumer closes,
     * because the listener that it waits for may modify or unregister its own service.
     */
    private static boolean replace(Running running, DistributedQueue<Object> queue, ListenerSettings settings) {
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
                    running.consumer = QueueConsumer.start(queue, settings.consumer(), running.listener);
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
            consumer = running.consumer;
        }
        if (consumer != null) {
            consumer.close();
        }
    }
}
