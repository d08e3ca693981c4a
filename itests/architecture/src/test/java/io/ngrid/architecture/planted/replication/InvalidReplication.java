package io.ngrid.architecture.planted.replication;

import io.ngrid.architecture.planted.storage.InvalidStorage;

/** Has a dependency that is forbidden for replication. */
public class InvalidReplication {
    public InvalidStorage storage;
}
