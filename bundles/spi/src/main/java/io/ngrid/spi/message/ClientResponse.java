package io.ngrid.spi.message;

/**
 * CLIENT_RESPONSE: a response or wake-up from the leader to a client proxy. The node bundle defines the body's layout.
 *
 * @param body the response
 */
public record ClientResponse(byte[] body) implements Message {}
