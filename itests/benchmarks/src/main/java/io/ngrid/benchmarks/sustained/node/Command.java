package io.ngrid.benchmarks.sustained.node;

/** What the benchmark asks of a process. A command with arguments takes the queue's name first. */
public enum Command {
    /** Replies with the JIT compiler's total time in milliseconds. */
    COMPILED,
    /** NGrid: replies with the leader's ID, or with the reason why the node is not healthy. */
    LEADER,
    /** NGrid: replies with the applied index and the state hash. etcd, Hazelcast and Kafka: with their version and health. */
    STATE,
    /** NGrid: replies with the number of checkpoints so far. */
    CHECKPOINTS,
    /** NGrid: replies with the {@link LogCounts} since its start. */
    LOG_COUNTS,
    /** NGrid: starts a worker for stamped elements. */
    START_WORKER,
    /** NGrid: adds a listener for stamped map values. */
    START_LISTENER,
    /** NGrid: stops the worker or the listener. */
    STOP_RECEIVER,
    /** NGrid: offers an element that is stamped with the time. */
    OFFER_STAMPED,
    /** NGrid: puts a value that is stamped with the time. */
    PUT_STAMPED,
    /** NGrid: waits until the worker or the listener has been called, and replies with the age of its stamp in microseconds. */
    AWAIT_STAMPED,
    /** NGrid: starts an AMQP server, and replies with its port. */
    SERVE_AMQP,
    /** Artemis: replies whether the backup is in sync. */
    REPLICATED,
    /** RabbitMQ, Artemis and ActiveMQ: replies with the server's version. */
    VERSION,
    /** Karaf: restarts NGrid's bundles and the application with new class loaders. */
    UPGRADE,
    /** Karaf with JMS: replies with an ID that changes when the connection factory is replaced. */
    FACTORY_ID,
    /** Karaf with JMS: measures one round, and replies with its result. Arguments: the pattern, milliseconds, the backlog. */
    JMS_ROUND,
    /** Empties the queue. */
    CLEAR,
    /** Fills the queue. Argument: the size. */
    FILL,
    /** Fails unless the queue holds what was offered and not consumed. */
    VERIFY,
    /** Starts a slow worker. Arguments: milliseconds per element, {@link Prefetch}. */
    START_SLOW,
    /** Replies with the number of elements that it has handled. */
    COUNT_SLOW,
    /** Stops it. */
    STOP_SLOW,
    /** Replies with an {@link Outcome}, like all the following. Arguments: milliseconds, those of the lead-in. */
    OFFER_SMALL,
    /** Arguments: milliseconds, those of the lead-in. */
    OFFER_LARGE,
    /** Arguments: milliseconds, those of the lead-in, {@link Prefetch}. */
    END_TO_END,
    /** Arguments: milliseconds, those of the lead-in, elements per second. */
    AT_RATE,
    /** Arguments: milliseconds, maximum number of elements, {@link Drain}. */
    DRAIN
}
