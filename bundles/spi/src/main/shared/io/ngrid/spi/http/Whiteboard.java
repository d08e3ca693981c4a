package io.ngrid.spi.http;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.Version;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleWire;
import org.osgi.framework.wiring.BundleWiring;

/**
 * Registers servlets with the HTTP whiteboard that a bundle is wired to. Version 1 of the whiteboard uses {@code javax.servlet}, and
 * version 2 {@code jakarta.servlet}. The wire selects exactly one of them, also where a server implements both.
 *
 * <p>The servlet types come from the server's bundle, through proxies. Imports of both APIs would have to be optional, and could be
 * wired to another copy than the server's, or refresh the importer when an application installs the other API.
 */
public final class Whiteboard {
    private Whiteboard() {}

    /**
     * Registers one servlet.
     *
     * @param context belongs to a bundle that requires the capability {@code osgi.implementation=osgi.http}
     * @param name is unique among the servlets of the server
     * @param pattern the paths to serve, such as {@code /ngrid/*}
     * @return the registration, which the caller must end
     */
    public static ServiceRegistration<?> register(
            BundleContext context, String name, String pattern, HttpHandler handler) {
        BundleCapability whiteboard = wiredWhiteboard(context.getBundle());
        boolean isJakarta =
                whiteboard.getAttributes().get("version") instanceof Version version && version.getMajor() > 1;
        String api = isJakarta ? "jakarta.servlet" : "javax.servlet";
        Bundle server = whiteboard.getRevision().getBundle();
        try {
            Class<?> type = server.loadClass(api + ".Servlet");
            Servlet servlet = new Servlet(
                    name,
                    handler,
                    new View<>(HttpRequest.class, server.loadClass(api + ".http.HttpServletRequest")),
                    new View<>(HttpResponse.class, server.loadClass(api + ".http.HttpServletResponse")));
            return context.registerService(
                    type.getName(),
                    proxy(type, servlet),
                    FrameworkUtil.asDictionary(Map.of(
                            "osgi.http.whiteboard.servlet.name",
                            name,
                            "osgi.http.whiteboard.servlet.pattern",
                            pattern)));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the HTTP whiteboard " + server + " does not provide " + api, e);
        }
    }

    private static BundleCapability wiredWhiteboard(Bundle bundle) {
        return bundle.adapt(BundleWiring.class).getRequiredWires("osgi.implementation").stream()
                .map(BundleWire::getCapability)
                .filter(capability ->
                        "osgi.http".equals(capability.getAttributes().get("osgi.implementation")))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(bundle + " does not require an HTTP whiteboard"));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** Implements the interface {@code Servlet} of either API. */
    private static final class Servlet implements InvocationHandler {
        private final String name;
        private final HttpHandler handler;
        private final View<HttpRequest> requests;
        private final View<HttpResponse> responses;
        private volatile @Nullable Object config;

        Servlet(String name, HttpHandler handler, View<HttpRequest> requests, View<HttpResponse> responses) {
            this.name = name;
            this.handler = handler;
            this.requests = requests;
            this.responses = responses;
        }

        @Override
        public @Nullable Object invoke(Object self, Method method, Object[] arguments) throws Throwable {
            return switch (method.getName()) {
                case "service" -> {
                    handler.service(requests.of(arguments[0]), responses.of(arguments[1]));
                    yield null;
                }
                case "init" -> {
                    config = arguments[0];
                    yield null;
                }
                case "destroy" -> null;
                case "getServletConfig" -> config;
                case "getServletInfo", "toString" -> name;
                case "equals" -> self == arguments[0];
                case "hashCode" -> System.identityHashCode(self);
                default -> throw new UnsupportedOperationException(method.toString());
            };
        }
    }

    /** Presents the objects of a servlet interface as an interface that repeats some of its methods. */
    private static final class View<T> {
        private final Class<T> part;
        private final Map<Method, Method> targets = new HashMap<>();

        View(Class<T> part, Class<?> whole) throws NoSuchMethodException {
            this.part = part;
            for (Method method : part.getMethods()) {
                targets.put(method, whole.getMethod(method.getName(), method.getParameterTypes()));
            }
        }

        T of(Object target) {
            return proxy(part, (_, method, arguments) -> {
                try {
                    return targets.getOrDefault(method, method).invoke(target, arguments);
                } catch (InvocationTargetException e) {
                    throw e.getTargetException();
                }
            });
        }
    }
}
