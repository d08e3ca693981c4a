package io.ngrid.spi.transport;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.Message;
import java.io.IOException;
import java.util.List;

/**
 * Connections to all peers: a full mesh that builds and heals itself. Safe for any thread.
 */
public interface Transport extends AutoCloseable {
    /**
     * Listens, and starts to connect to the peers. Returns when the port is bound.
     *
     * @throws IOException if the port cannot be bound; the message names host, port and what to do
     */
    void start() throws IOException;

    /**
     * Starts without a thread for sockets: the calling thread does their work from now on, so that a message costs no change of
     * thread. It also has to call {@link #close}.
     *
     * @return what that thread has to call again and again
     * @throws IOException as {@link #start}
     * @throws UnsupportedOperationException if this transport cannot do that
     */
    default Sockets startHere() throws IOException {
        throw new UnsupportedOperationException("this transport needs a thread of its own");
    }

    /** The work of a transport without a thread. */
    interface Sockets {
        /**
         * Does what there is to do, or else waits for it. The transport's thread only.
         *
         * @param nanos how long to wait at most; not at all if it is not above 0
         */
        void run(long nanos);

        /** Ends the present wait, or the next one. Any thread. */
        void wake();
    }

    /**
     * The port on which it listens.
     *
     * @return the port, after {@link #start}
     */
    int port();

    /**
     * Sends a message, in order with others to that peer, without waiting.
     *
     * @param to the peer
     * @param message the message; not changed afterwards
     * @return false if the peer is not connected or its outbound buffer is full: nothing was sent
     * @throws IllegalArgumentException if the message is longer than {@link TransportOptions#maxFrameBytes}
     */
    boolean send(NodeId to, Message message);

    /**
     * Known peers, connected or not.
     *
     * @return their status, in the order of their IDs
     */
    List<PeerStatus> peers();

    /**
     * Callers that have not proved who they are.
     *
     * @return the number of their TLS handshakes since start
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
     * Drops every connection, so that handshakes run anew with what {@link TransportOptions#identity} says now. Resolved
     * addresses and refusals are told anew, too.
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

    /** Closes all connections and the port, and waits until the transport's threads have ended. */
    @Override
    void close();
}
