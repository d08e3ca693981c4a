package io.ngrid.architecture.planted.runtime;

import io.ngrid.architecture.planted.spi.InvalidSpi;

/** Has a dependency that is forbidden for runtime. */
public class InvalidRuntime {
    public InvalidSpi spi;
}
