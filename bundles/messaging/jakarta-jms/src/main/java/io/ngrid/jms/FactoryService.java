package io.ngrid.jms;

import io.ngrid.api.Printable;
import io.ngrid.runtime.BundleWrites;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.ExceptionListener;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.TopicConnectionFactory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceFactory;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.framework.wiring.BundleWiring;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The registered connection factory. It gives each bundle its own pool, and closes that when the bundle has stopped. */
final class FactoryService implements ServiceFactory<ConnectionFactory>, SynchronousBundleListener {
    private static final Logger LOG = LoggerFactory.getLogger(FactoryService.class);
    private static final String[] TYPES = {
        ConnectionFactory.class.getName(),
        QueueConnectionFactory.class.getName(),
        TopicConnectionFactory.class.getName()
    };

    private final Map<Bundle, ConnectionPool> pools = new ConcurrentHashMap<>();
    private final LocalServer server;
    private final JmsSettings settings;

    FactoryService(LocalServer server, JmsSettings settings) {
        this.server = server;
        this.settings = settings;
    }

    /** Registers the service, and returns what withdraws it and closes its connections. */
    Runnable register(BundleContext context) {
        context.addBundleListener(this);
        Map<String, String> properties =
                Map.of("name", settings.name(), "osgi.jndi.service.name", "jms/" + settings.name());
        ServiceRegistration<?> registration =
                context.registerService(TYPES, this, FrameworkUtil.asDictionary(properties));
        return () -> {
            try {
                registration.unregister();
                context.removeBundleListener(this);
            } finally {
                pools.values().forEach(pool -> pool.close(FactoryService::tell));
                pools.clear();
            }
        };
    }

    /** Listener containers such as Spring's reconnect when they learn that their connection is gone. */
    static void tell(ExceptionListener listener) {
        try {
            listener.onException(ConnectionPool.withdrawn());
        } catch (RuntimeException e) {
            LOG.warn("An application's exception listener failed", Printable.trace(e));
        }
    }

    @Override
    public ConnectionFactory getService(Bundle bundle, ServiceRegistration<ConnectionFactory> registration) {
        return new BundleFactory(pools.computeIfAbsent(bundle, this::newPool), Login.NONE, null);
    }

    private ConnectionPool newPool(Bundle bundle) {
        ClassLoader application = bundle.adapt(BundleWiring.class).getClassLoader();
        String name = bundle.getSymbolicName() == null ? "bundle-" + bundle.getBundleId() : bundle.getSymbolicName();
        BundleWrites writes = BundleWrites.of(bundle.getSymbolicName() + " [" + bundle.getBundleId() + "]");
        return new ConnectionPool(new Connector(server, settings, name, application, writes), settings.idleMax());
    }

    /** Karaf's commands, among others, release the service and continue to use its connections. */
    @Override
    public void ungetService(
            Bundle bundle, ServiceRegistration<ConnectionFactory> registration, ConnectionFactory factory) {}

    @Override
    public void bundleChanged(BundleEvent event) {
        ConnectionPool pool = event.getType() == BundleEvent.STOPPED ? pools.remove(event.getBundle()) : null;
        if (pool != null) {
            pool.close(listener -> {});
        }
    }
}
