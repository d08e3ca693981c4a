package io.ngrid.services;

import io.ngrid.api.ClusterReady;
import io.ngrid.api.NGridNode;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;

/**
 * Registers {@link ClusterReady} when a node can first serve calls, and keeps it registered until this bundle stops.
 *
 * <p>It first waits a limited time for the subscriptions that this container declares. Otherwise, what a component publishes
 * as it activates would not reach them.
 */
final class Readiness {
    private final BundleContext context;
    private final Runnable refresh;
    private final ProposalExecutor timer;
    private final AtomicBoolean recheckPending = new AtomicBoolean();
    private @Nullable ServiceRegistration<?> registration;
    private boolean closed;
    private @Nullable Long servingSinceNanos;

    /** Creates an instance that schedules calls of {@link #update} through {@code refresh}. */
    Readiness(BundleContext context, Runnable refresh, ProposalExecutor timer) {
        this.context = context;
        this.refresh = refresh;
        this.timer = timer;
    }

    /** Always called on the same thread, which also activates the components that are waiting for the service. */
    void update(@Nullable NGridNode node, BooleanSupplier subscribing, long maxWaitNanos) {
        if (node == null || !isPending()) {
            return;
        }
        if (node.canServe() && (hasServedFor(maxWaitNanos) || !subscribing.getAsBoolean())) {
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

    private boolean hasServedFor(long nanos) {
        if (servingSinceNanos == null) {
            servingSinceNanos = System.nanoTime();
        }
        return System.nanoTime() - servingSinceNanos >= nanos;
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
