package io.ngrid.architecture.planted.replication;

import io.ngrid.architecture.planted.replication.core.Stray;
import io.ngrid.architecture.planted.storage.InvalidStorage;

/** Has a dependency that is forbidden for replication. */
public class InvalidReplication {
    public InvalidStorage storage;

    /** Closes a cycle with the package {@code core}. */
    public Stray core;
}
