package io.ngrid.architecture.planted.management;

import io.ngrid.architecture.planted.node.InvalidNode;

/** Has a dependency that is forbidden for management. */
public class InvalidManagement {
    public InvalidNode node;
}
