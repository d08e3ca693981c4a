package io.ngrid.services;

import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.SingletonRegistration;
import io.ngrid.runtime.BundleAware;
import io.ngrid.spi.settings.SingletonSettings;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;

/** A singleton service and its registration with the current node. Thread-safe. */
final class SingletonService {
    final Bundle bundle;
    final ClusterSingleton singleton;
    final String bundleName;
    private final Supplier<@Nullable NGridNode> currentNode;

    // Guarded by this.
    private @Nullable SingletonSettings settings;
    private @Nullable Registered registered;
    private boolean closed;

    private record Registered(NGridNode node, SingletonSettings settings, SingletonRegistration registration) {}

    SingletonService(Bundle bundle, ClusterSingleton singleton, Supplier<@Nullable NGridNode> currentNode) {
        this.bundle = bundle;
        this.bundleName = ClientBundle.of(bundle).bundle();
        this.singleton = singleton;
        this.currentNode = currentNode;
    }

    synchronized boolean isConfigured() {
        return settings != null;
    }

    void configure(SingletonSettings value) {
        synchronized (this) {
            settings = value;
        }
        update();
    }

    void close() {
        synchronized (this) {
            closed = true;
        }
        update();
    }

    /**
     * Brings the registration in line with the node and the settings. No lock is held while it closes, because the
     * singleton that it waits for may modify or unregister its own service.
     */
    void update() {
        Registered outdated = replace(null);
        while (outdated != null) {
            outdated.registration.close();
            outdated = replace(outdated);
        }
    }

    /** Returns the registration that has to be closed first, if any. */
    private synchronized @Nullable Registered replace(@Nullable Registered justClosed) {
        NGridNode node = closed ? null : currentNode.get();
        if (registered != null && !registered.equals(justClosed)) {
            return registered.node == node && registered.settings.equals(settings) ? null : registered;
        }
        registered = null;
        if (node != null && settings != null) {
            NGridNode view = node instanceof BundleAware aware ? aware.forBundle(bundleName) : node;
            try {
                registered = new Registered(
                        node,
                        settings,
                        view.singleton(settings.name(), settings.lease(), settings.shutdownGrace(), singleton));
            } catch (NodeClosedException e) {
                // It is registered with the next node.
            }
        }
        return null;
    }
}
