package io.ngrid.spi.message;

/**
 * CLIENT_RESPONSE: a response or wake-up from the leader to a client proxy. The node bundle defines the body's layout.
 *
 * @param body the response
 */
public record ClientResponse(byte[] body) implements CallMessage {
    /** A send buffer accepts a large response only while it holds less than this of others, because they delay all later messages [R8]. */
    public static final int MAX_BUFFERED_BYTES = 256 << 10;

    /**
     * Whether a message is a large response, or a large message of clients.
     *
     * @param message any message
     * @return whether {@link #MAX_BUFFERED_BYTES} applies
     */
    public static boolean isLarge(Message message) {
        return (message instanceof ClientResponse response && response.body.length >= ClientRequest.LARGE_BYTES)
                || (message instanceof Relayed relayed && relayed.body().length >= ClientRequest.LARGE_BYTES);
    }
}
