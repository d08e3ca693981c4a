package io.ngrid.architecture.planted.storage;

import io.ngrid.architecture.planted.transport.InvalidTransport;

/** Has a dependency that is forbidden for storage. */
public class InvalidStorage {
    public InvalidTransport transport;
}
