package io.ngrid.services;

import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.hooks.bundle.EventHook;
import org.osgi.framework.wiring.BundleWiring;

/**
 * Closes the consumers or singletons of a bundle when it starts stopping, and all of them if that bundle is the framework,
 * Declarative Services or this bundle.
 *
 * <p>This is an event hook so that it runs before bundle listeners. The listeners of Declarative Services and Blueprint
 * deactivate components one at a time, so grace periods would add up, and a running listener could lose a service that
 * it needs.
 */
final class BundleStopHook implements EventHook {
    private final Bundle services;
    private final Runnable closeAll;
    private final Runnable onShutdown;
    private final Consumer<Bundle> closeBundle;

    private BundleStopHook(Bundle services, Runnable closeAll, Runnable onShutdown, Consumer<Bundle> closeBundle) {
        this.services = services;
        this.closeAll = closeAll;
        this.onShutdown = onShutdown;
        this.closeBundle = closeBundle;
    }

    static ServiceRegistration<EventHook> register(
            BundleContext context, Runnable closeAll, Consumer<Bundle> closeBundle) {
        return register(context, closeAll, () -> {}, closeBundle);
    }

    /** Also runs {@code onShutdown} when the framework begins to stop, while the node is still running. */
    static ServiceRegistration<EventHook> register(
            BundleContext context, Runnable closeAll, Runnable onShutdown, Consumer<Bundle> closeBundle) {
        return context.registerService(
                EventHook.class,
                new BundleStopHook(context.getBundle(), closeAll, onShutdown, closeBundle),
                FrameworkUtil.asDictionary(
                        Map.of(Constants.SERVICE_RANKING, Integer.MAX_VALUE))); // extenders use hooks too
    }

    @Override
    public void event(BundleEvent event, Collection<BundleContext> listeners) {
        if (event.getType() != BundleEvent.STOPPING) {
            return;
        }
        Bundle bundle = event.getBundle();
        if (stopsServices(bundle)) {
            closeAll.run();
            if (bundle.getBundleId() == Constants.SYSTEM_BUNDLE_ID) {
                onShutdown.run();
            }
        } else {
            closeBundle.accept(bundle);
        }
    }

    private boolean stopsServices(Bundle bundle) {
        return bundle.getBundleId() == Constants.SYSTEM_BUNDLE_ID
                || bundle.equals(services)
                || services.adapt(BundleWiring.class).getRequiredWires("osgi.extender").stream()
                        .anyMatch(wire -> bundle.equals(wire.getProvider().getBundle()));
    }
}
