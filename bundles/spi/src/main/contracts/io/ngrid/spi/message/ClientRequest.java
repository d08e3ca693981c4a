package io.ngrid.spi.message;

/**
 * CLIENT_REQUEST: a request from a client proxy to the leader. The node bundle defines the body's layout.
 *
 * @param body the request
 */
public record ClientRequest(byte[] body) implements CallMessage {
    /** From this size, it pays to use a body as the payload of an entry without copying it or sending it back. */
    public static final int LARGE_BYTES = 4 << 10;
}
