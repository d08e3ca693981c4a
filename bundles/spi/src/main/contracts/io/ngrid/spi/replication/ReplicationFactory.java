package io.ngrid.spi.replication;

import io.ngrid.spi.LogReader;
import java.util.random.RandomGenerator;

/** Creates replication and formation cores. Registered as an OSGi service, and found by ServiceLoader in plain Java. */
public interface ReplicationFactory {
    /**
     * Creates a replication core.
     *
     * @param options the initial state and settings
     * @param log the log; read only within {@link Replication#handle}
     * @param nowNanos monotonic time
     * @return the core
     */
    Replication create(ReplicationOptions options, LogReader log, long nowNanos);

    /**
     * Creates a formation core.
     *
     * @param options the initial state and settings
     * @param random generates the cluster ID
     * @param nowNanos monotonic time
     * @return the core
     */
    Formation createFormation(FormationOptions options, RandomGenerator random, long nowNanos);
}
