package io.ngrid.jms;

import io.ngrid.api.Printable;
import io.ngrid.runtime.BundleWrites;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSRuntimeException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.framework.wiring.BundleWiring;
import org.osgi.util.tracker.BundleTracker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Offers a factory to each installed pax-jms, as the type {@code ngrid.NAME}, and the main one also as {@code ngrid}. The
 * service is a proxy, because with an optional import, installing pax-jms would refresh this bundle.
 */
final class PaxProvider extends BundleTracker<Runnable> {
    private static final Logger LOG = LoggerFactory.getLogger(PaxProvider.class);
    private static final String PACKAGE = "org.ops4j.pax.jms.service";
    private static final String CREATE = "createConnectionFactory";

    private final LocalServer server;
    private final JmsSettings settings;
    private final List<String> types;

    PaxProvider(BundleContext context, LocalServer server, JmsSettings settings, boolean main) {
        super(context, Bundle.RESOLVED | Bundle.STARTING | Bundle.ACTIVE | Bundle.STOPPING, null);
        this.server = server;
        this.settings = settings;
        String type = "ngrid." + settings.name();
        types = main ? List.of("ngrid", type) : List.of(type);
    }

    /** Returns what withdraws the provider and closes its connections. */
    @Override
    public @Nullable Runnable addingBundle(Bundle bundle, @Nullable BundleEvent event) {
        Class<?> api = providerInterface(bundle);
        if (api == null) {
            return null;
        }
        // Without idle connections: they would keep the context class loader of their first user, and pax-jms has
        // pools.
        ConnectionPool pool =
                new ConnectionPool(new Connector(server, settings, "pax-jms", null, BundleWrites.UNATTRIBUTED), 0);
        Object provider = Proxy.newProxyInstance(api.getClassLoader(), new Class<?>[] {api}, handler(pool));
        ServiceRegistration<?> registration =
                context.registerService(api.getName(), provider, FrameworkUtil.asDictionary(Map.of("type", types)));
        return () -> {
            try {
                registration.unregister();
            } finally {
                pool.close(FactoryService::tell);
            }
        };
    }

    @Override
    public void removedBundle(Bundle bundle, @Nullable BundleEvent event, Runnable withdraw) {
        withdraw.run();
    }

    /** Returns null unless the bundle exports pax-jms for this bundle's JMS API. */
    private static @Nullable Class<?> providerInterface(Bundle bundle) {
        BundleWiring wiring = bundle.adapt(BundleWiring.class);
        String namespace = BundleRevision.PACKAGE_NAMESPACE;
        if (wiring == null
                || Objects.requireNonNullElse(wiring.getCapabilities(namespace), List.<BundleCapability>of()).stream()
                        .noneMatch(
                                export -> PACKAGE.equals(export.getAttributes().get(namespace)))) {
            return null;
        }
        try {
            Class<?> api = bundle.loadClass(PACKAGE + ".ConnectionFactoryFactory");
            Class<?> product = api.getMethod(CREATE, Map.class).getReturnType();
            if (product != ConnectionFactory.class && product.getName().equals(ConnectionFactory.class.getName())) {
                LOG.warn(
                        "pax-jms cannot use the type ngrid, because {} and NGrid use different bundles of the JMS API."
                                + " Uninstall one of those, and run bundle:refresh.",
                        bundle);
            }
            return product == ConnectionFactory.class ? api : null;
        } catch (ReflectiveOperationException e) {
            LOG.warn("pax-jms cannot use the type ngrid, because {} has an unknown API. Install pax-jms 1.", bundle, e);
            return null;
        }
    }

    private InvocationHandler handler(ConnectionPool pool) {
        return (proxy, method, arguments) -> switch (method.getName()) {
            case CREATE -> create(pool, Objects.requireNonNullElse((Map<?, ?>) arguments[0], Map.of()));
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "toString" -> "NGrid " + types;
            default ->
                throw new JMSRuntimeException(
                        "NGrid has no XA. In the etc/org.ops4j.connectionfactory-*.cfg with type = "
                                + types.getFirst()
                                + ", remove xa and connectionFactoryType. Use a transacted session, and commit it"
                                + " after the database.");
        };
    }

    private ConnectionFactory create(ConnectionPool pool, Map<?, ?> file) {
        Map<String, String> keys = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        file.forEach((key, value) -> keys.put(key.toString().replaceFirst("^factory\\.", ""), value.toString()));
        Login login = Login.of(take(keys, "user", "userName"), take(keys, "password"));
        String clientId = take(keys, "clientID");
        keys.keySet().removeAll(List.of("name", "type"));
        if (!keys.isEmpty()) {
            // Without the values, because an address may contain a password.
            LOG.warn(
                    "A file etc/org.ops4j.connectionfactory-*.cfg with type = {} connects to this node, and these keys"
                            + " are ignored: {}. Remove them, and set options in the file of NGrid's factory {}.",
                    types.getFirst(),
                    Printable.message(String.join(", ", keys.keySet())),
                    settings.name());
        }
        return new BundleFactory(pool, login, clientId);
    }

    /** Removes all spellings of a key, and returns the first value that is not empty. */
    private static @Nullable String take(Map<String, String> keys, String... spellings) {
        return Stream.of(spellings)
                .map(keys::remove)
                .filter(value -> value != null && !value.isEmpty())
                .reduce((first, other) -> first)
                .orElse(null);
    }
}
