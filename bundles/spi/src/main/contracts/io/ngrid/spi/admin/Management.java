package io.ngrid.spi.admin;

import io.ngrid.spi.view.Actor;

/**
 * The management service of a running node. The shell, JMX and HTTP only translate between it and their protocols.
 *
 * <p>Every operation works on any node. Failures are an {@link io.ngrid.api.NGridException}, a {@link io.ngrid.spi.storage.StorageException}, an {@link IllegalArgumentException} or an {@link IllegalStateException}, with a message for the operator. Callers check roles and escape text; the service audits every change.
 */
public interface Management {
    /** Observations of the whole cluster, which are available without a quorum. */
    Monitoring monitoring();
    /** Operations on the node and the cluster. */
    ClusterOperations cluster(Actor actor);
    /** Operations on queues and their elements. */
    QueueOperations queues(Actor actor);
    /**
     * Operations on topics.
     *
     * @since 1.5
     */
    TopicOperations topics(Actor actor);
    /**
     * Operations on the connections of clients to this node.
     *
     * @since 1.5
     */
    ConnectionOperations connections(Actor actor);

    /**
     * Operations on the policies of this node's AMQP server.
     *
     * @since 1.6
     */
    PolicyOperations policies(Actor actor);
    /** Operations on maps. */
    MapOperations maps(Actor actor);
    /** The JSON form of the results. */
    Json json();

    /**
     * Searches of elements, and changes to their matches.
     *
     * @since 1.5
     */
    SearchOperations searches(Actor actor);

    /**
     * Operations on schedules.
     *
     * @since 1.9
     */
    ScheduleOperations schedules(Actor actor);
}
