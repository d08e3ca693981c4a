package io.ngrid.services;

import io.ngrid.api.ClusterReady;
import io.ngrid.api.NGridNode;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;

/**
 * Registers {@link ClusterReady} when a node can first serve calls, and keeps it registered until this bundle stops.
 */
final class Readiness {
    private final BundleContext context;
    private final Runnable refresh;
    private final ProposalExecutor timer;
    private final AtomicBoolean recheckPending = new AtomicBoolean();
    private @Nullable ServiceRegistration<?> registration;
    private boolean closed;

    /** Creates an instance that schedules calls of {@link #update} through {@code refresh}. */
    Readiness(BundleContext context, Runnable refresh, ProposalExecutor timer) {
        this.context = context;
        this.refresh = refresh;
        this.timer = timer;
    }

    /** Always called on the same thread, which also activates the components that are waiting for the service. */
    void update(@Nullable NGridNode node) {
        if (node == null || !isPending()) {
            return;
        }
        if (node.canServe()) {
            ServiceRegistration<?> added = context.registerService(ClusterReady.class, new ClusterReady() {}, null);
            if (!keep(added)) {
                added.unregister();
            }
        } else if (node.leader().isPresent() && recheckPending.compareAndSet(false, true)) {
            timer.scheduleRetry(
                    () -> { // a node does not notify its listeners when the leader begins to accept writes
                        recheckPending.set(false);
                        refresh.run();
                    });
        }
    }

    private synchronized boolean isPending() {
        return registration == null && !closed;
    }

    private synchronized boolean keep(ServiceRegistration<?> added) {
        if (!closed) {
            registration = added;
        }
        return !closed;
    }

    void close() {
        ServiceRegistration<?> current;
        synchronized (this) {
            closed = true;
            current = registration;
            registration = null;
        }
        if (current != null) {
            current.unregister();
        }
    }
}
