package io.ngrid.transport.wire;

/**
 * READY completes the handshake. The node with the lower ID sends it to request a connection that it opened. The node
 * with the higher ID, which selects the connection to keep, sends it to confirm one.
 *
 * @param decision from the higher ID, its decision number, which increases within an instance. From the lower ID, the
 *     highest decision seen from that instance, whose connection has closed; 0 for none
 */
public record Ready(long decision) implements Frame {}
