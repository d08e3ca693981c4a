package io.ngrid.api;

import org.osgi.annotation.versioning.ProviderType;

/**
 * A connection to a cluster from a process that holds no data and is not a member. Its calls have the guarantees of a node's calls.
 *
 * <p>All methods are thread-safe.
 *
 * @since 1.13
 */
@ProviderType
public interface NGridClient extends Grid, AutoCloseable {
    /**
     * Returns the name under which operators see this client. Does not block.
     *
     * @return the name
     */
    String name();

    /**
     * Closes this client. Its workers, singletons, locks and pending calls end as in {@link NGridNode#close}. Closing a closed client has no
     * effect.
     */
    @Override
    void close();
}
