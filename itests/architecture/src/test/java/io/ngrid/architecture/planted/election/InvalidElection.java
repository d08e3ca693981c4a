package io.ngrid.architecture.planted.election;

import io.ngrid.architecture.planted.replication.InvalidReplication;

/** Has a dependency that is forbidden for election. */
public class InvalidElection {
    public InvalidReplication replication;
}
