package io.ngrid.architecture.planted.examples;

import io.ngrid.architecture.planted.spi.InvalidSpi;

/** Has a dependency that is forbidden for examples. */
public class InvalidExamples {
    public InvalidSpi spi;
}
