package io.ngrid.spi.gateway;

import io.ngrid.api.ClientLink;
import java.util.List;

/** A client's connection to its relay, as the owner of the {@link RelaySocket} uses it. Thread-safe; no method blocks. */
public interface RelayConnection {
    /**
     * Passes on the bytes that {@link RelaySocket#read} has asked for.
     *
     * @param chunk 1 to {@link RelaySocket#MAX_CHUNK} bytes, which now belong to the relay
     */
    void received(byte[] chunk);

    /**
     * Applies changed permissions to the following requests.
     *
     * @param rights the new permissions
     */
    void setRights(ClientRights rights);

    /**
     * Tells the client a reason, and closes the socket. It also reports a socket that has closed. Idempotent.
     *
     * @param reason a sentence
     */
    void close(String reason);

    /**
     * Returns the name under which the client holds locks and elements.
     *
     * @return the name, or an empty string until the client has introduced itself
     */
    String name();

    /**
     * Returns the client's minor release.
     *
     * @return a text such as {@code 1.13}, or an empty string until the client has introduced itself
     */
    String release();

    /**
     * Returns the queues and topics that the client has used on this connection.
     *
     * @return a producer or consumer for each, without its numbers of messages
     */
    List<ClientLink> links();
}
