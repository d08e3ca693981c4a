package io.ngrid.amqp.link;

/** How a link or connection has ended. */
public enum End {
    /** The client detached the link without closing it, which keeps a durable subscription. */
    DETACHED,
    /** The client closed the link, which ends a subscription. */
    CLOSED,
    /** The client ended the link's session. */
    SESSION_ENDED,
    /** The client closed the connection. */
    CONNECTION_CLOSED,
    /** The socket broke or fell silent, the client closed the connection with an error, or the server ended the link or connection. */
    LOST
}
