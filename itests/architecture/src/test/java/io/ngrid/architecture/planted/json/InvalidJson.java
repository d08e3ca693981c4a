package io.ngrid.architecture.planted.json;

import io.ngrid.architecture.planted.spi.InvalidSpi;

/** Has a dependency that is forbidden for json. */
public class InvalidJson {
    public InvalidSpi spi;
}
