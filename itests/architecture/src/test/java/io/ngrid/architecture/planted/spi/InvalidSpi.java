package io.ngrid.architecture.planted.spi;

import io.ngrid.architecture.planted.node.InvalidNode;

/** Has a dependency that is forbidden for spi. */
public class InvalidSpi {
    public InvalidNode node;
}
