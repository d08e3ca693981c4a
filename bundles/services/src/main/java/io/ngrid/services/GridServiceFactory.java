package io.ngrid.services;

import java.lang.reflect.Proxy;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.ServiceFactory;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.SynchronousBundleListener;

/**
 * Gives each bundle its own service object, with codecs for that bundle's classes. Keeps no reference to the service
 * objects.
 */
final class GridServiceFactory implements ServiceFactory<Object> {
    private final GridObject<?> object;
    private final CurrentNode nodes;

    GridServiceFactory(GridObject<?> object, CurrentNode nodes) {
        this.object = object;
        this.nodes = nodes;
    }

    @Override
    public Object getService(Bundle bundle, ServiceRegistration<Object> registration) {
        return serviceFor(ClientBundle.of(bundle));
    }

    Object serviceFor(ClientBundle client) {
        Class<?> type = object.kind().service();
        OpenObject<?> target = new OpenObject<>(object, client, nodes.codecs());
        nodes.register(target);
        return Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, new RetryingInvocationHandler(target, nodes));
    }

    @Override
    public void ungetService(Bundle bundle, ServiceRegistration<Object> registration, Object service) {
        RetryingInvocationHandler handler = (RetryingInvocationHandler) Proxy.getInvocationHandler(service);
        // Deleting a map or topic unregisters its service, but its listeners must still receive the deletion.
        boolean deleted = !object.exists();
        if (!deleted || !handler.hasListeners() || !releaseAtStop(bundle, handler)) {
            handler.release();
        }
    }

    /** Returns false if the bundle is already stopping. */
    private static boolean releaseAtStop(Bundle bundle, RetryingInvocationHandler handler) {
        BundleContext context = bundle.getBundleContext();
        if (context == null) {
            return false;
        }
        try {
            context.addBundleListener((SynchronousBundleListener) event -> {
                if (event.getType() == BundleEvent.STOPPING && event.getBundle().equals(bundle)) {
                    handler.release();
                }
            });
        } catch (IllegalStateException stopped) {
            return false;
        }
        return bundle.getState() == Bundle.ACTIVE;
    }
}
