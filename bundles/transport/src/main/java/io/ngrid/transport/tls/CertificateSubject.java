package io.ngrid.transport.tls;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeId;
import io.ngrid.api.PeerAddress;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The subject of a certificate to issue.
 *
 * @param name the node ID, or the first host
 * @param hosts host names and addresses
 * @param address the first host, with its port or the default one
 */
record CertificateSubject(String name, List<String> hosts, PeerAddress address) {
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._-]+|[0-9A-Fa-f:.]+");
    private static final Pattern WITH_PORT = Pattern.compile("\\[(.*)](?::\\d+)?|([^:]*):\\d+");
    private static final Pattern PORT = Pattern.compile("(?:\\[.*]|[^:]*):(\\d+)");
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    static CertificateSubject parse(String text) {
        String[] parts = text.trim().split("@", 2);
        List<String> hosts = Arrays.stream(parts[parts.length - 1].split(","))
                .map(CertificateSubject::host)
                .toList();
        if (hosts.isEmpty()
                || !hosts.stream().allMatch(host -> HOST.matcher(host).matches())) {
            throw new ConfigurationException(
                    "'" + text
                            + "' is not a valid node; allowed: id@host, id@host:port, id@host,host or host, as in node-1@10.0.0.1");
        }
        NodeId id = parts.length == 2 ? new NodeId(parts[0]) : null;
        Matcher given = PORT.matcher(parts[parts.length - 1].split(",", 2)[0].trim());
        String port = given.matches()
                ? given.group(1)
                : String.valueOf(NGridConfig.builder().build().port());
        PeerAddress address = PeerAddress.parse((id == null ? "" : id + "@") + hosts.getFirst() + ":" + port);
        return new CertificateSubject(id == null ? hosts.getFirst() : id.value(), hosts, address);
    }

    private static String host(String text) {
        Matcher withPort = WITH_PORT.matcher(text.trim());
        if (!withPort.matches()) {
            return text.trim();
        }
        return withPort.group(1) == null ? withPort.group(2) : withPort.group(1);
    }

    String directory() {
        return name.replace(':', '_');
    }

    /** The subject alternative names in keytool's syntax. */
    String alternatives() {
        return String.join(
                ",",
                hosts.stream()
                        .map(host -> (ADDRESS.matcher(host).matches() ? "ip:" : "dns:") + host)
                        .toList());
    }
}
