package io.ngrid.spi.view;

/**
 * The initiator of an administrative change.
 *
 * @param user the login name; the bundle for {@link Channel#JAVA}; empty for {@link Channel#CLUSTER}
 */
public record Actor(String user, Channel channel) {
    /** The cluster itself, as in an election. */
    public static final Actor CLUSTER = new Actor("", Channel.CLUSTER);
    /** How a change was requested. */
    public enum Channel {
        SHELL,
        JMX,
        HTTP,
        JAVA,
        CLUSTER,
        /** A client of the AMQP server. */
        AMQP
    }
}
