package io.ngrid.spi.message;

/** A message that carries calls or their results. It is lost only with its connection, and waits while the send buffer is half full. */
public sealed interface CallMessage extends Message permits ClientRequest, ClientResponse, Relayed {
    /**
     * Returns the content, whose layout the node bundle defines.
     *
     * @return the bytes
     */
    byte[] body();
}
