package io.ngrid.architecture.planted.services;

import io.ngrid.architecture.planted.spi.InvalidSpi;

/** Has a dependency that is forbidden for services. */
public class InvalidServices {
    public InvalidSpi spi;
}
