package io.ngrid.api;

import org.osgi.annotation.versioning.ProviderType;

/**
 * A {@link ClusterSingleton} that is running or waiting to run.
 *
 * @since 1.4
 */
@ProviderType
public interface SingletonRegistration extends AutoCloseable {
    /**
     * Stops the instance if it is running, and then lets another one take over. The instance is not started again.
     *
     * <p>Waits ten seconds for {@link ClusterSingleton#stop}, then interrupts it and waits one more. An instance that
     * still has not stopped keeps its lock until it does, or until the node closes and the lease expires. If the
     * instance calls this method from {@code start} or {@code stop}, it returns immediately.
     */
    @Override
    void close();
}
