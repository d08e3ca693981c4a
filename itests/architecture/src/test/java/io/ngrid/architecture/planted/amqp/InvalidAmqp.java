package io.ngrid.architecture.planted.amqp;

import io.ngrid.architecture.planted.node.InvalidNode;

/** Has a dependency that is forbidden for amqp. */
public class InvalidAmqp {
    public InvalidNode node;
}
