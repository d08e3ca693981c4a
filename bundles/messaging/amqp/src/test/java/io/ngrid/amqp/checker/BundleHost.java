package io.ngrid.amqp.checker;

import io.ngrid.testkit.Timeouts;
import jakarta.jms.ConnectionFactory;
import java.lang.reflect.Method;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceFactory;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.wiring.BundleWiring;
import org.osgi.service.cm.ManagedService;

/** Runs the component of the JMS bundle without a container, and gets its service as an application's bundle does. */
final class BundleHost {
    private static final ClassLoader LOADER = new ModuleLoader("ngrid.checker.karaf");

    private BundleHost() {}

    /** Returns a factory that is also {@link AutoCloseable}, which stops the component. */
    static ConnectionFactory factory(URI login, Map<String, String> file) {
        CompletableFuture<ServiceFactory<?>> service = new CompletableFuture<>();
        try {
            Object component = LOADER.loadClass("io.ngrid.jms.JmsComponent")
                    .getConstructor(BundleContext.class)
                    .newInstance(context(service));
            Function<Set<String>, URI> logins = roles -> login;
            method(component, "activate").invoke(component);
            method(component, "bindLogins", Function.class).invoke(component, logins);
            ((ManagedService) component).updated(FrameworkUtil.asDictionary(file));
            Object factory =
                    service.get(Timeouts.HANG.toSeconds(), TimeUnit.SECONDS).getService(application(), null);
            return (ConnectionFactory) Reflection.proxy(
                    List.of(ConnectionFactory.class, AutoCloseable.class),
                    (method, arguments) -> method.getName().equals("close")
                            ? Reflection.call(component, method(component, "deactivate"))
                            : Reflection.call(factory, method, arguments));
        } catch (Exception e) {
            throw new IllegalStateException("The JMS bundle has not registered its factory", e);
        }
    }

    private static Method method(Object component, String name, Class<?>... parameters) throws NoSuchMethodException {
        Method method = component.getClass().getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }

    private static BundleContext context(CompletableFuture<ServiceFactory<?>> service) {
        return Reflection.proxy(BundleContext.class, (method, arguments) -> {
            if (!method.getName().equals("registerService")) {
                return null;
            }
            if (arguments[1] instanceof ServiceFactory<?> factory) {
                service.complete(factory);
            }
            return Reflection.proxy(ServiceRegistration.class, (unregister, none) -> null);
        });
    }

    private static Bundle application() {
        BundleWiring wiring =
                Reflection.proxy(BundleWiring.class, (getClassLoader, none) -> BundleHost.class.getClassLoader());
        Map<String, Object> results = Map.of("adapt", wiring, "getSymbolicName", "checker", "getBundleId", 1L);
        return Reflection.proxy(Bundle.class, (method, arguments) -> results.get(method.getName()));
    }
}
