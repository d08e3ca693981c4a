package io.ngrid.spi.transport;

import io.ngrid.api.PeerAddress;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.Message;

/**
 * Receives messages and connection events. Called on the transport's I/O thread, so it must not block or throw. For
 * each peer the order is: connected, any number of messages, disconnected.
 */
public interface TransportListener {
    /**
     * A peer is connected: its handshake was accepted, and messages may be sent to it.
     *
     * @param peer the peer
     */
    void connected(Peer peer);

    /**
     * A peer has disconnected. Messages in either direction may have been lost.
     *
     * @param peer the member that was connected
     */
    void disconnected(Member peer);

    /**
     * A message was received.
     *
     * @param from the member at the other end of the connection
     * @param message the message
     */
    void received(Member from, Message message);

    /**
     * A part of a message was received, and the rest has yet to arrive [E8]. Not called for management messages or snapshot connections.
     *
     * @param from the member at the other end of the connection
     */
    default void receiving(Member from) {}

    /**
     * A node has responded at a configured address. Also called for this node's own address.
     *
     * @param address the address, as configured
     * @param member the member at that address
     * @param kind whether the address always leads to that member
     */
    void resolved(PeerAddress address, Member member, AddressKind kind);

    /**
     * Either end has rejected a handshake. An identical refusal is reported at most once a minute.
     *
     * @param refusal the reason
     */
    void refused(Refusal refusal);

    /**
     * The transport has run out of memory, and may have lost messages or events. It must be
     * {@linkplain Transport#abort aborted} and replaced [D5]. This method must not allocate.
     *
     * @param error the error
     */
    default void outOfMemory(Error error) {}
}
