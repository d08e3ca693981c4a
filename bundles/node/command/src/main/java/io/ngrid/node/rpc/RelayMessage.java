package io.ngrid.node.rpc;

import io.ngrid.spi.Member;

/**
 * A message between a relay and the leader [K3]. A route stands for one connection of a client, for as long as the relay's link to the leader
 * lasts. The relay numbers its routes, and never reuses a number.
 */
public sealed interface RelayMessage {
    /** From a relay to the leader. */
    sealed interface ToLeader extends RelayMessage {}

    /** From the leader to a relay. */
    sealed interface ToRelay extends RelayMessage {
        long route();
    }

    /** Ends all routes of the relay, which may have dropped messages. */
    record Reset() implements ToLeader {}

    /**
     * Begins a route.
     *
     * @param connection the client's count of its connections
     * @param level the highest feature level of the client's release
     */
    record Attach(long route, Member client, long connection, int level) implements ToLeader {}

    /** Carries requests that the relay has checked, as a body of {@link ClientCodec}. */
    record Requests(long route, byte[] body) implements ToLeader {}

    /** Reports further bytes of {@link Responses} that the client's socket has taken. */
    record Taken(long route, long bytes) implements ToLeader {}

    /** Ends a route. */
    record Detach(long route) implements ToLeader {}

    /** Carries a body of {@link ClientCodec}. */
    record Responses(long route, byte[] body) implements ToRelay {}

    /**
     * Reports the leader's work for a client.
     *
     * @param finished the number of the route's operations that the leader no longer holds
     * @param heldBytes the size of the others
     */
    record Progress(long route, long finished, long heldBytes) implements ToRelay {}

    /** Ends a route, and makes the relay close the connection. */
    record Dismiss(long route, String reason) implements ToRelay {}
}
