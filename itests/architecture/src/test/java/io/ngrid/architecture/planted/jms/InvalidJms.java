package io.ngrid.architecture.planted.jms;

import io.ngrid.architecture.planted.spi.InvalidSpi;

/** Has a dependency that is forbidden for jms. */
public class InvalidJms {
    public InvalidSpi spi;
}
