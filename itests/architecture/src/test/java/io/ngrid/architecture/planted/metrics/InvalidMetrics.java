package io.ngrid.architecture.planted.metrics;

import io.ngrid.architecture.planted.node.InvalidNode;

/** Has a dependency that is forbidden for metrics. */
public class InvalidMetrics {
    public InvalidNode node;
}
