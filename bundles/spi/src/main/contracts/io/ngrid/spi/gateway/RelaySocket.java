package io.ngrid.spi.gateway;

/** The socket of a client that has logged in, as its relay uses it [K3]. The node's event loop calls it, so no method may block or throw. */
public interface RelaySocket {
    /** The most bytes that one {@link #read} may yield. */
    int MAX_CHUNK = 32 << 10;

    /** Asks for one call of {@link RelayConnection#received}, once bytes have arrived. The socket is not read otherwise. */
    void read();

    /**
     * Sends bytes after the earlier ones.
     *
     * @param bytes which the socket must not change
     * @param written runs on any thread when the operating system has taken them
     */
    void write(byte[] bytes, Runnable written);

    /**
     * Closes the socket soon, even if it cannot take the remaining bytes.
     *
     * @param reason for the log
     */
    void close(String reason);
}
