package io.ngrid.api;

/**
 * A node and the address on which it listens. The address may change between restarts, but the ID may not.
 *
 * @param id the ID of the node
 * @param host a host name or IP address, without brackets for IPv6
 * @param port the TCP port, 1 to 65535
 */
public record NodeInfo(NodeId id, String host, int port) {
    /**
     * Creates an instance and validates the address.
     *
     * @throws ConfigurationException if the host is malformed or the port is out of range
     */
    public NodeInfo {
        if (!Names.isHost(host)) {
            throw new ConfigurationException(
                    "node " + id + " has the host '" + Printable.value(host) + "'; allowed: a host name or an address");
        }
        if (port < 1 || port > 65_535) {
            throw new ConfigurationException("node " + id + " has port " + port + "; allowed: 1 to 65535");
        }
    }

    /**
     * Parses {@code id@host:port}, for example {@code node-1@127.0.0.1:7401} or {@code node-1@[::1]:7401}.
     *
     * @param text the text to parse
     * @return the node and its address
     * @throws ConfigurationException if the text is malformed
     */
    public static NodeInfo parse(String text) {
        int at = text.indexOf('@');
        int colon = text.lastIndexOf(':');
        if (at < 1 || colon < at + 2) {
            throw new ConfigurationException("'" + Printable.value(text) + "' is not a node; expected id@host:port");
        }
        String host = text.substring(at + 1, colon);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        int port;
        try {
            port = Integer.parseInt(text.substring(colon + 1));
        } catch (NumberFormatException e) {
            throw new ConfigurationException(
                    "'" + Printable.value(text) + "' has no valid port; expected id@host:port", e);
        }
        return new NodeInfo(new NodeId(text.substring(0, at)), host, port);
    }

    /** Returns the format that {@link #parse} accepts. */
    @Override
    public String toString() {
        return id + "@" + (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
