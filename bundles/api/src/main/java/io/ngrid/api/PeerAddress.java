package io.ngrid.api;

import org.jspecify.annotations.Nullable;

/**
 * The address of a peer. The peer's ID is learned during the handshake; an ID given here is only verified against it.
 *
 * @param id the expected node ID, or {@code null} to accept any
 * @param host a host name or IP address, without brackets for IPv6
 * @param port the TCP port, 1 to 65535
 */
public record PeerAddress(@Nullable NodeId id, String host, int port) {
    /**
     * Creates and validates an address.
     *
     * @throws ConfigurationException if the host is malformed or the port is out of range
     */
    public PeerAddress {
        if (!Names.isHost(host)) {
            throw new ConfigurationException(
                    "peer host '" + Printable.value(host) + "' is not allowed; expected host:port or id@host:port");
        }
        if (port < 1 || port > 65_535) {
            throw new ConfigurationException("peer " + host + " has port " + port + "; allowed: 1 to 65535");
        }
    }

    /**
     * Parses {@code host:port} or {@code [ipv6]:port}, optionally prefixed with {@code id@}.
     *
     * @param text the text to parse
     * @return the address
     * @throws ConfigurationException if the text is malformed
     */
    public static PeerAddress parse(String text) {
        int at = text.indexOf('@');
        NodeId id = at < 0 ? null : new NodeId(text.substring(0, at));
        int colon = text.lastIndexOf(':');
        if (colon <= at + 1) {
            throw new ConfigurationException(
                    "peer '" + Printable.value(text) + "' has no port; expected host:port or id@host:port");
        }
        String host = text.substring(at + 1, colon);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        try {
            return new PeerAddress(id, host, Integer.parseInt(text.substring(colon + 1)));
        } catch (NumberFormatException e) {
            throw new ConfigurationException(
                    "peer '" + Printable.value(text) + "' has no valid port; expected host:port", e);
        }
    }

    /** Returns the format that {@link #parse} accepts. */
    @Override
    public String toString() {
        return (id == null ? "" : id + "@") + (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
