package io.ngrid.architecture.planted.demo;

import io.ngrid.architecture.planted.api.InvalidApi;

/** Has a dependency that is forbidden for the demo. */
public class InvalidDemo {
    public InvalidApi api;
}
