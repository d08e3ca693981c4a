package io.ngrid.architecture.planted.outbox;

import io.ngrid.architecture.planted.spi.InvalidSpi;

/** Has a dependency that is forbidden for outbox. */
public class InvalidOutbox {
    public InvalidSpi spi;
}
