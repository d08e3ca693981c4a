package io.ngrid.architecture.planted.amqp;

import io.ngrid.architecture.planted.spi.InvalidSpi;

/** Has a dependency that is forbidden for amqp. */
public class InvalidAmqp {
    public InvalidSpi spi;
}
