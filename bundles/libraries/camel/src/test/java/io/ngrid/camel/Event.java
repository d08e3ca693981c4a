package io.ngrid.camel;

/** What happens to an application on the first of three nodes, while one of its exchanges is in progress. */
enum Event {
    CAMEL_STOPS,
    NODE_RESTARTS,
    QUORUM_IS_LOST
}
