package io.ngrid.client;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The AMQP port of a node, or of a load balancer.
 *
 * @param host a name or an IP address, without brackets
 */
record Address(boolean tls, String host, int port) {
    private static final int PLAIN_PORT = 5672;
    private static final int TLS_PORT = 5671;
    private static final Pattern SYNTAX = Pattern.compile(
            "(?:(?<plain>amqp://)|amqps://)?(?:(?<name>[\\w.-]+)|\\[(?<ipv6>[\\p{XDigit}:.]+(?:%[\\w.-]+)?)])(?::(?<port>\\d{1,5}))?");

    static Address parse(String text) {
        Matcher parts = SYNTAX.matcher(text);
        if (parts.matches()) {
            boolean tls = parts.group("plain") == null;
            String given = parts.group("port");
            int port = given != null ? Integer.parseInt(given) : tls ? TLS_PORT : PLAIN_PORT;
            if (port >= 1 && port <= 65_535) {
                return new Address(tls, Objects.requireNonNullElse(parts.group("name"), parts.group("ipv6")), port);
            }
        }
        throw new ConfigurationException(
                "The address '" + Printable.value(text)
                        + "' is not allowed: write HOST:PORT for TLS, or amqp://HOST:PORT for plain text, with a port from 1 to 65535, and an IPv6 address in brackets");
    }

    /** Returns the shortest form that {@link #parse} accepts with a port. */
    @Override
    public String toString() {
        return (tls ? "" : "amqp://") + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
