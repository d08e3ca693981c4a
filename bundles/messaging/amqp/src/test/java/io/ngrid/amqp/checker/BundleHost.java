package io.ngrid.amqp.checker;

import io.ngrid.testkit.Timeouts;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.TopicConnectionFactory;
import java.lang.reflect.Method;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceFactory;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.framework.wiring.BundleWiring;
import org.osgi.service.cm.ConfigurationAdmin;

/**
 * Runs the component of a JMS bundle without a container, and gets its service as an application's bundle does. Each factory is also
 * {@link AutoCloseable}, which stops its component.
 */
public final class BundleHost {
    private static final ClassLoader JAKARTA =
            new ModuleLoader("ngrid.checker.karaf", BundleHost.class.getClassLoader());
    private static final ClassLoader JAVAX = new ModuleLoader("ngrid.checker.karaf.javax", JavaxBridge.LOADER);

    /** Stands for the provider interface of pax-jms. */
    public interface PaxApi {
        ConnectionFactory createConnectionFactory(Map<String, Object> file);
    }

    private final CompletableFuture<ServiceFactory<?>> service = new CompletableFuture<>();
    private final CompletableFuture<PaxApi> paxProvider = new CompletableFuture<>();
    private final Object component;

    private BundleHost(ClassLoader loader, URI login, Map<String, String> file) {
        try {
            component = loader.loadClass("io.ngrid.jms.JmsComponent")
                    .getConstructor(BundleContext.class, ConfigurationAdmin.class)
                    .newInstance(context(), stub(ConfigurationAdmin.class, Map.of()));
            Function<Set<String>, URI> logins = roles -> login;
            method("bindLogins", Function.class).invoke(component, logins);
            Map<String, String> properties = new HashMap<>(file);
            properties.put("service.pid", "io.ngrid.jms");
            component.getClass().getMethod("update", Map.class).invoke(component, Map.of("io.ngrid.jms", properties));
        } catch (Exception e) {
            throw new IllegalStateException("The JMS bundle has not started", e);
        }
    }

    public static ConnectionFactory factory(URI login, Map<String, String> file) {
        BundleHost host = new BundleHost(JAKARTA, login, file);
        return host.closeable(registered(host.service).getService(application(), null));
    }

    public static ConnectionFactory javaxFactory(URI login) {
        BundleHost host = new BundleHost(JAVAX, login, Map.of());
        return host.closeable(JavaxBridge.convert(registered(host.service).getService(application(), null)));
    }

    public static ConnectionFactory paxFactory(URI login) {
        BundleHost host = new BundleHost(JAKARTA, login, Map.of());
        return host.closeable(registered(host.paxProvider).createConnectionFactory(Map.of()));
    }

    private static <T> T registered(CompletableFuture<T> service) {
        return service.orTimeout(Timeouts.HANG.toSeconds(), TimeUnit.SECONDS).join();
    }

    private ConnectionFactory closeable(Object factory) {
        return (ConnectionFactory) Reflection.proxy(
                List.of(QueueConnectionFactory.class, TopicConnectionFactory.class, AutoCloseable.class),
                (method, arguments) -> method.getName().equals("close")
                        ? Reflection.call(component, method("deactivate"))
                        : Reflection.call(factory, method, arguments));
    }

    private Method method(String name, Class<?>... parameters) throws NoSuchMethodException {
        Method method = component.getClass().getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }

    private BundleContext context() {
        return Reflection.proxy(BundleContext.class, (method, arguments) -> switch (method.getName()) {
            case "getBundles" -> new Bundle[] {paxJms()};
            case "registerService" -> register(arguments[1]);
            default -> null;
        });
    }

    private ServiceRegistration<?> register(Object offered) {
        if (offered instanceof ServiceFactory<?> factory) {
            service.complete(factory);
        } else if (offered instanceof PaxApi provider) {
            paxProvider.complete(provider);
        }
        return stub(ServiceRegistration.class, Map.of());
    }

    private static Bundle application() {
        BundleWiring wiring = stub(BundleWiring.class, Map.of("getClassLoader", BundleHost.class.getClassLoader()));
        return stub(Bundle.class, Map.of("adapt", wiring, "getSymbolicName", "checker", "getBundleId", 1L));
    }

    private static Bundle paxJms() {
        Map<String, String> attributes = Map.of(BundleRevision.PACKAGE_NAMESPACE, "org.ops4j.pax.jms.service");
        BundleCapability export = stub(BundleCapability.class, Map.of("getAttributes", attributes));
        BundleWiring wiring = stub(BundleWiring.class, Map.of("getCapabilities", List.of(export)));
        return stub(Bundle.class, Map.of("adapt", wiring, "getState", Bundle.ACTIVE, "loadClass", PaxApi.class));
    }

    private static <T> T stub(Class<T> type, Map<String, Object> results) {
        return Reflection.proxy(type, (method, arguments) -> results.get(method.getName()));
    }
}
