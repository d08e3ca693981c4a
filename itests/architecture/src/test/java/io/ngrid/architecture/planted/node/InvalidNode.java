package io.ngrid.architecture.planted.node;

import io.ngrid.architecture.planted.transport.InvalidTransport;

/** Has a dependency that is forbidden for node. */
public class InvalidNode {
    public InvalidTransport transport;
}
