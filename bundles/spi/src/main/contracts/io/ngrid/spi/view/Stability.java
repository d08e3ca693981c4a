package io.ngrid.spi.view;

import java.util.Map;
import java.util.Objects;

/**
 * The disruptions that a node has observed since it started.
 *
 * @param unplannedElections how often its epoch has risen other than by a transfer of leadership, with or without a new leader
 * @param stalledMillis by node ID, including its own, the total length of the gaps in which a connected node missed heartbeats
 * @param replaying whether its state may be older than one that it has shown before, as after a restart from a checkpoint
 * @param impairments the current effects of broken or slow links
 */
public record Stability(
        long unplannedElections, Map<String, Long> stalledMillis, boolean replaying, Impairments impairments) {
    /** No disruptions. */
    public static final Stability UNDISTURBED = new Stability(0, Map.of(), false, Impairments.NONE);

    /** Supplies the defaults of the components that the stored values of release 1.9.0 lack. */
    public Stability {
        impairments = Objects.requireNonNullElse(impairments, Impairments.NONE);
    }
}
