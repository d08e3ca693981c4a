package io.ngrid.api.provider;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import java.util.Optional;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * The implementation of workers. A class path provides it through {@link ServiceLoader}. In OSGi, {@code ngrid-runtime}
 * installs it, because an import of that bundle would restart all applications with each of its updates.
 */
public abstract class WorkerProvider {
    private static volatile @Nullable WorkerProvider installed;

    /** Creates a provider that is not installed yet. */
    protected WorkerProvider() {}

    /** Replaces the installed provider with this one. Running workers keep theirs. */
    protected final void install() {
        installed = this;
    }

    /**
     * Returns the provider.
     *
     * @return empty if {@code ngrid-runtime} is absent, or if OSGi has started no node yet
     */
    public static Optional<WorkerProvider> find() {
        if (installed == null) {
            ServiceLoader.load(WorkerProvider.class, WorkerProvider.class.getClassLoader())
                    .findFirst()
                    .ifPresent(WorkerProvider::install);
        }
        return Optional.ofNullable(installed);
    }

    /**
     * Implements {@link QueueConsumer#start}.
     *
     * @param queue the queue to consume
     * @param settings the settings of the consumer
     * @param listener the listener
     * @param <E> the type of the elements
     * @return the running consumer
     */
    public abstract <E> QueueConsumer start(
            DistributedQueue<E> queue, ConsumerSettings settings, QueueListener<? super E> listener);

    /**
     * Implements {@link Delivery#current}.
     *
     * @return the delivery that the current thread's listener handles
     */
    public abstract Optional<Delivery<?>> currentDelivery();
}
