package io.ngrid.spi.election;

import java.util.random.RandomGenerator;

/** Creates election cores. Registered as an OSGi service, and found by ServiceLoader in plain Java. */
public interface ElectionFactory {
    /**
     * Creates a core.
     *
     * @param options the initial state and settings
     * @param random the source of randomness; used only within {@link Election#handle}
     * @param nowNanos monotonic time
     * @return the core
     */
    Election create(ElectionOptions options, RandomGenerator random, long nowNanos);
}
