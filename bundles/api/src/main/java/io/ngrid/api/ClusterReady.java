package io.ngrid.api;

import org.osgi.annotation.versioning.ProviderType;

/**
 * A marker OSGi service that is registered once the container's node {@linkplain NGridNode#canServe can serve calls}. A
 * component that references it can use queues and maps during activation, including those that are created on first
 * use. The registration also waits, for at most {@code operation.timeout}, for the topic subscriptions that the
 * container has declared so far.
 *
 * <p>This is a start condition, not a health check. The service stays registered across elections, quorum loss, node
 * restarts and updates of any NGrid bundle except {@code api} and {@code services}, so none of these events deactivates
 * a component.
 *
 * @since 1.3
 */
@ProviderType
public interface ClusterReady {}
