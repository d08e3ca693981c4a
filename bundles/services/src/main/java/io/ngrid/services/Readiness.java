package io.ngrid.services;

import io.ngrid.api.ClusterReady;
import io.ngrid.api.NGridNode;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;

/** Registers {@link ClusterReady} when a node can serve for the first time, and keeps it until this bundle stops. */
final class Readiness {
    private final BundleContext context;
    private final Runnable refresh;
    private final Proposals timer;
    private final AtomicBoolean recheckPending = new AtomicBoolean();
    private @Nullable ServiceRegistration<?> registration;
    private boolean closed;

    /** @param refresh causes a call of {@link #update} */
    Readiness(BundleContext context, Runnable refresh, Proposals timer) {
        this.context = context;
        this.refresh = refresh;
        this.timer = timer;
    }

    /** Called by one thread, which also activates the components that wait for the service. */
    void update(@Nullable NGridNode node) {
        if (node == null || !isAwaited()) {
            return;
        }
        if (node.canServe()) {
            ServiceRegistration<?> added = context.registerService(ClusterReady.class, new ClusterReady() {}, null);
            if (!keep(added)) {
                added.unregister();
            }
        } else if (node.leader().isPresent() && recheckPending.compareAndSet(false, true)) {
            timer.later(
                    () -> { // a node does not notify its listeners when the leader begins to accept writes
                        recheckPending.set(false);
                        refresh.run();
                    });
        }
    }

    private synchronized boolean isAwaited() {
        return registration == null && !closed;
    }

    private synchronized boolean keep(ServiceRegistration<?> added) {
        if (!closed) {
            registration = added;
        }
        return !closed;
    }

    void close() {
        ServiceRegistration<?> present;
        synchronized (this) {
            closed = true;
            present = registration;
            registration = null;
        }
        if (present != null) {
            present.unregister();
        }
    }
}
