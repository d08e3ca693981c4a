package io.ngrid.runtime.worker;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.api.provider.WorkerProvider;
import java.util.Optional;

/** Provides the workers of this bundle to the API. */
public final class RuntimeProvider extends WorkerProvider {
    /** For {@link java.util.ServiceLoader}. */
    public RuntimeProvider() {}

    /** An activator would be too late, because OSGi can start this bundle after the node and the applications. */
    static void register() {
        new RuntimeProvider().install();
    }

    @Override
    public <E> QueueConsumer start(
            DistributedQueue<E> queue, ConsumerSettings settings, QueueListener<? super E> listener) {
        return Consumption.start(queue, settings, listener, Consumption.CloseTimeouts.of(settings));
    }

    @Override
    public Optional<Delivery<?>> currentDelivery() {
        return Optional.ofNullable(TrackingDelivery.current());
    }
}
