package io.ngrid.benchmarks.processes.node;

/** What the benchmark asks of a process. A command with arguments takes the queue's name first. */
public enum Command {
    /** NGrid: replies with the leader's ID, or with the reason why the node is not healthy. */
    LEADER,
    /** NGrid: replies with the applied index and the state hash. etcd, Hazelcast and Kafka: with their version and health. */
    STATE,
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
    /** NGrid: replies with the number of connections to its AMQP server. */
    CONNECTIONS,
    /** NGrid: collects the garbage, and replies with its {@link Memory}. */
    MEMORY,
    /** Artemis: replies whether the backup is in sync. */
    REPLICATED,
    /** Artemis and ActiveMQ: replies with the server's version. */
    VERSION,
    /** Karaf with JMS: replies with an ID that changes when the connection factory is replaced. */
    FACTORY_ID,
    /** Karaf with JMS: measures one round, and replies with its result. Arguments: the pattern, milliseconds, the backlog. */
    JMS_ROUND,
    /** Empties the queue. */
    CLEAR,
    /** Fails unless the queue holds what was offered and not consumed. */
    VERIFY,
    /** Produces as fast as a worker consumes, and replies with an {@link Outcome}. Argument: milliseconds. */
    END_TO_END,
    /** Produces on a schedule, and replies with an {@link Outcome}. Arguments: milliseconds, elements per second. */
    AT_RATE
}
