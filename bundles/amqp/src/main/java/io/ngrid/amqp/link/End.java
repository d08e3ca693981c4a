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
    /** The client had no part in it: the socket broke or fell silent, or the server ended the link or connection. */
    LOST
}
