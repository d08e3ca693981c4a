package io.ngrid.spi.replication;

import java.util.List;

/**
 * The cluster bootstrap state machine: forms a new cluster, or distributes the formation entry of an existing one [M1].
 * Deterministic and not thread-safe.
 */
public interface Formation {
    /**
     * Handles an event.
     *
     * @param event the event
     * @param nowNanos monotonic time
     * @return the effects to perform, in order
     */
    List<FormationEffect> handle(FormationEvent event, long nowNanos);

    /**
     * When the next {@link FormationEvent.Tick} is due; {@link Long#MAX_VALUE} for never.
     *
     * @return monotonic time
     */
    long nextTickNanos();

    /**
     * Explains what formation is waiting for: missing nodes, or peer lists that differ.
     *
     * @return one sentence; empty once the cluster has formed
     */
    String reason();

    /**
     * Whether a cluster has formed without this member and excludes it. Resets when the node that reported this
     * disconnects.
     *
     * @return true if excluded
     */
    boolean isExcluded();

    /**
     * Whether a listed address may stand for several nodes, so that the nodes that have answered may not be all. It is also known after the
     * cluster has formed.
     *
     * @return true if such an address would prevent formation
     */
    boolean hasAmbiguousAddress();
}
