package io.ngrid.spi.transport;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.Message;
import java.io.IOException;
import java.util.List;

/** A full mesh of connections to all peers, established and repaired automatically. Thread-safe. */
public interface Transport extends AutoCloseable {
    /**
     * Binds the port and starts connecting to the peers. Returns once the port is bound.
     *
     * @throws IOException if the port cannot be bound; the message includes the host, the port and the remedy
     */
    void start() throws IOException;

    /**
     * Starts without a dedicated I/O thread. The calling thread performs the I/O from now on, which saves a thread
     * switch per message, and must also be the one to call {@link #close}.
     *
     * @return the I/O loop, which that thread must run repeatedly
     * @throws IOException as {@link #start}
     * @throws UnsupportedOperationException if this transport does not support it
     */
    IoLoop startOnCurrentThread() throws IOException;

    /** The I/O loop of a transport without a dedicated thread. */
    interface IoLoop {
        /**
         * Performs pending I/O, or waits for some. Transport thread only.
         *
         * @param nanos the maximum wait; 0 or less does not wait
         */
        void run(long nanos);

        /** Wakes up the current wait, or the next one. Thread-safe. */
        void wake();
    }

    /**
     * The port on which it listens.
     *
     * @return the port, after {@link #start}
     */
    int port();

    /**
     * Sends a message without blocking. Messages to one peer keep their order.
     *
     * @param to the peer
     * @param message the message; must not be modified afterwards
     * @return false if the peer is not connected or its outbound buffer is full: nothing was sent
     * @throws IllegalArgumentException if the message is longer than {@link TransportOptions#maxFrameBytes}
     */
    boolean send(NodeId to, Message message);

    /**
     * Known peers, connected or not.
     *
     * @return their status, sorted by node ID
     */
    List<PeerStatus> peers();

    /**
     * Counts the inbound connections that failed to authenticate.
     *
     * @return the number of failed TLS handshakes since start
     */
    default long failedHandshakes() {
        return 0;
    }

    /**
     * Why the TLS files on disk were not reloaded. The next start would use them.
     *
     * @return the reason, or an empty string
     */
    default String refusedCredentials() {
        return "";
    }

    /**
     * The earliest expiry in the certificate chain that this node presents.
     *
     * @return epoch milliseconds, or 0 without TLS
     */
    default long certificateExpiryMillis() {
        return 0;
    }

    /**
     * Closes every connection, so that new handshakes use the current {@link TransportOptions#identity}. Resolved
     * addresses and refusals are reported again too.
     */
    void reconnect();

    /**
     * Closes the connection to a member, if there is one, so that it has to pass a new handshake. The default closes all connections.
     *
     * @param peer the member
     */
    default void disconnect(Member peer) {
        reconnect();
    }

    /**
     * Adds addresses as if a peer had reported them [M6].
     *
     * @param nodes the nodes and their addresses
     */
    default void learn(List<NodeInfo> nodes) {}

    /**
     * Stops listing and dialing a peer, unless it is connected. It is known again once it connects or a peer reports it.
     *
     * @param node the peer
     */
    default void forget(NodeId node) {}

    /**
     * Like {@link #close}, after an {@link OutOfMemoryError} that may have left the transport half changed or half
     * started. May be repeated if it runs out of memory too.
     */
    default void abort() {
        close();
    }

    /** Closes all connections and the port, and waits until the transport's threads have ended. */
    @Override
    void close();
}
