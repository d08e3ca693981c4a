package io.ngrid.spi.message;

/**
 * CLIENT_REQUEST: a request from a client proxy to the leader. The node bundle defines the body's layout.
 *
 * @param body the request
 */
public record ClientRequest(byte[] body) implements Message {}
