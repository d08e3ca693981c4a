package io.ngrid.architecture.planted.client;

import io.ngrid.architecture.planted.node.InvalidNode;

/** Has a dependency that is forbidden for client. */
public class InvalidClient {
    public InvalidNode node;
}
