package io.ngrid.architecture.planted.api;

import io.ngrid.architecture.planted.spi.InvalidSpi;

/** Has a dependency that is forbidden for api. */
public class InvalidApi {
    public InvalidSpi spi;
}
