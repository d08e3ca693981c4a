package io.ngrid.spi.message;

/**
 * RELAYED: the traffic of clients between their relay and the leader, in either direction [K3]. The node bundle defines the body's layout.
 *
 * @param body one or more messages
 */
public record Relayed(byte[] body) implements CallMessage {}
