package io.ngrid.api;

import org.osgi.annotation.versioning.ProviderType;

/**
 * An OSGi service that is registered once the container's node {@linkplain NGridNode#canServe can serve calls}. A component that
 * references it can use queues and maps while it is activated, including those that its first call creates.
 *
 * <p>It is a start condition, not a health check. It stays registered through elections, the loss of the quorum, restarts of the node, and
 * updates of every NGrid bundle except {@code api} and {@code services}, so none of these deactivates a component.
 *
 * @since 1.3
 */
@ProviderType
public interface ClusterReady {}
