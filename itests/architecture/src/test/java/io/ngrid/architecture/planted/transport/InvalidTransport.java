package io.ngrid.architecture.planted.transport;

import io.ngrid.architecture.planted.election.InvalidElection;

/** Has a dependency that is forbidden for transport. */
public class InvalidTransport {
    public InvalidElection election;
}
